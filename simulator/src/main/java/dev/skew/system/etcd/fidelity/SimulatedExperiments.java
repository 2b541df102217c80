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
import dev.skew.system.etcd.fidelity.Experiment.SeriesBuilder;
import dev.skew.system.etcd.fidelity.Experiment.SlowMember;
import dev.skew.system.etcd.fidelity.Experiment.WriterTimeline;
import dev.skew.system.etcd.fidelity.ExperimentScenario.SlowLinks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs experiments on simulated clusters of etcd members. */
public final class SimulatedExperiments implements ExperimentRunner {

  /**
   * Consecutive faults on one cluster, as in the recordings. Election times spread over a second,
   * so a stable median needs hundreds of them.
   */
  private static final int TRIALS = 30;

  private static final int MOVES = 4;

  private final Profile machines;

  /**
   * @param machines the {@code nodes.profile} of the experiments' scenarios
   */
  public SimulatedExperiments(Profile machines) {
    this.machines = machines;
  }

  @Override
  public Observations run(Experiment experiment, Seed seed) {
    if (experiment instanceof Failover failover) {
      return runTrial(
          failover.cluster(),
          seed,
          (bench, series) -> new FailoverTrial(bench, failover.mode(), series).run(TRIALS));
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
      return runTrial(
          partition.cluster(),
          seed,
          (bench, series) -> new PartitionTrial(bench, partition, series).run());
    }
    if (experiment instanceof Leases leases) {
      return runTrial(
          leases.cluster(), seed, (bench, series) -> new LeaseTrial(bench, leases, series).run());
    }
    if (experiment instanceof MoveLeader move) {
      return runTrial(
          move.cluster(), seed, (bench, series) -> new MoveLeaderTrial(bench, series).run(MOVES));
    }
    if (experiment instanceof WriterTimeline writer) {
      return runTrial(
          writer.cluster(), seed, (bench, series) -> new WriterTrial(bench, writer, series).run());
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
              (bench, series) ->
                  new LatencyTrial(bench, series, slowMember).run(block, slowLeads)));
    }
    return Observations.pooled(observed);
  }

  /** The steps of an experiment. */
  private interface Trial {
    void run(Bench bench, SeriesBuilder series);
  }

  private Observations runTrial(Cluster cluster, Seed seed, Trial trial) {
    return runTrial(ExperimentScenario.of(cluster, machines), seed, trial);
  }

  private static Observations runTrial(ExperimentScenario scenario, Seed seed, Trial trial) {
    SeriesBuilder series = new SeriesBuilder();
    try (ScenarioBench bench = new ScenarioBench(scenario.read(), seed)) {
      trial.run(bench, series);
      return new Observations(series.build(), bench.events());
    }
  }

  /** Creates a study that uses simulated clusters. */
  public static FidelityStudy study(
      Profile machines, int seeds, int jobs, Consumer<String> progress) {
    return new FidelityStudy(
        new SimulatedExperiments(machines), new FidelityStudy.Options(seeds, jobs, 1, progress));
  }
}
