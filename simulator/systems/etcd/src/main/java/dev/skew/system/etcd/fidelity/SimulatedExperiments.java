package dev.skew.system.etcd.fidelity;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.NodeSettings.Profile;
import dev.skew.system.etcd.fidelity.Experiment.Block;
import dev.skew.system.etcd.fidelity.Experiment.Cluster;
import dev.skew.system.etcd.fidelity.Experiment.Failover;
import dev.skew.system.etcd.fidelity.Experiment.Latency;
import dev.skew.system.etcd.fidelity.Experiment.Leases;
import dev.skew.system.etcd.fidelity.Experiment.MoveLeader;
import dev.skew.system.etcd.fidelity.Experiment.Partition;
import dev.skew.system.etcd.fidelity.Experiment.SlowMember;
import dev.skew.system.etcd.fidelity.Experiment.WriterTimeline;
import dev.skew.system.etcd.fidelity.ExperimentScenario.SlowLinks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs experiments on simulated clusters of etcd members. */
public record SimulatedExperiments(Profile machines) {

  /**
   * Consecutive faults on one cluster, as in the recordings. Election times spread over a second,
   * so a stable median needs hundreds of them.
   */
  private static final int TRIALS = 30;

  public Observations run(Experiment experiment, Seed seed) {
    if (experiment instanceof Failover failover) {
      return runTrial(
          failover.cluster(), seed, bench -> new FailoverTrial(bench, failover.mode(), TRIALS));
    }
    if (experiment instanceof Latency latency) {
      return runBlocks(latency.cluster(), latency.blocks(), Optional.empty(), false, seed);
    }
    if (experiment instanceof SlowMember slow) {
      int member = seed.fork("slow-member", "choice").random().nextInt(slow.cluster().nodes());
      Optional<SlowLinks> links = Optional.of(new SlowLinks(member, slow.reorder()));
      return runBlocks(slow.cluster(), slow.blocks(), links, slow.slowLeader(), seed);
    }
    if (experiment instanceof Partition partition) {
      return runTrial(partition.cluster(), seed, bench -> new PartitionTrial(bench, partition));
    }
    if (experiment instanceof Leases leases) {
      return runTrial(leases.cluster(), seed, bench -> new LeaseTrial(bench, leases));
    }
    if (experiment instanceof MoveLeader move) {
      return runTrial(move.cluster(), seed, MoveLeaderTrial::new);
    }
    if (experiment instanceof WriterTimeline writer) {
      return runTrial(writer.cluster(), seed, bench -> new WriterTrial(bench, writer));
    }
    throw new AssertionError("unknown experiment " + experiment);
  }

  /** Each block is a run of its own, because the load of the host differed between blocks. */
  private Observations runBlocks(
      Cluster cluster, List<Block> blocks, Optional<SlowLinks> slow, boolean slowLeads, Seed seed) {
    int slowMember = slow.map(SlowLinks::member).orElse(-1);
    List<Observations> observed = new ArrayList<>();
    for (Block block : blocks) {
      observed.add(
          runTrial(
              new ExperimentScenario(cluster, machines, block.loadAverage(), slow),
              seed.fork("block", block.metric()),
              bench -> new LatencyTrial(bench, block, slowMember, slowLeads)));
    }
    return Observations.pooled(observed);
  }

  private Observations runTrial(Cluster cluster, Seed seed, Function<Bench, Trial> trial) {
    return runTrial(ExperimentScenario.of(cluster, machines), seed, trial);
  }

  private static Observations runTrial(
      ExperimentScenario scenario, Seed seed, Function<Bench, Trial> trial) {

    try (Bench bench = new Bench(scenario.read(), seed)) {
      return trial.apply(bench).observe();
    }
  }

  /** Creates a study that uses simulated clusters. */
  public static FidelityStudy study(
      Profile machines, int seeds, int jobs, Consumer<String> progress) {
    return new FidelityStudy(new SimulatedExperiments(machines)::run, seeds, jobs, progress);
  }
}
