package dev.skew.rehearse.ledger;

import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.LedgerListener;
import dev.skew.world.check.LostWrite;
import dev.skew.world.check.StaleRead;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A finished run, with what the ledger and the naive checker have found in it. */
record InspectedRun(
    RunRequest request,
    Report report,
    Findings ledger,
    Findings naive,
    long acknowledged,
    long reads) {

  /**
   * The writes and reads of each kind.
   *
   * @param everLost includes the writes that have come back
   */
  record Findings(
      Set<String> lost, Set<String> everLost, Set<String> outOfReach, Set<Long> staleReads) {}

  static InspectedRun of(Store store, String scenario) {
    RunRequest request = RunRequest.of(TestScenarios.read(scenario), 1);
    List<Cluster> clusters = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            clusters.add(cluster);
            return List.of();
          }
        };
    try (Run run = Run.begin(request, listener)) {
      return inspect(request, run, clusters.get(0), store);
    }
  }

  private static InspectedRun inspect(RunRequest request, Run run, Cluster cluster, Store store) {
    Deployment deployment = cluster.deployment(store.role);
    NaiveChecker naive = new NaiveChecker(replicasOf(store, cluster, deployment));
    cluster.history(store.target).observe(naive);
    // One event can stop several machines, one after another.
    cluster.trace().on(MachineChanged.class, (atNanos, changed) -> naive.inspect());
    WriteLedger ledger = cluster.ledgers().judging(deployment).orElseThrow();
    Set<Long> staleReads = new TreeSet<>();
    List<AcknowledgedWrite> everLost = new ArrayList<>();
    ledger.listen(
        new LedgerListener() {
          @Override
          public void onLost(LostWrite loss) {
            everLost.add(loss.write());
          }

          @Override
          public void onRead(Invocation read, Optional<StaleRead> staleness) {
            staleness.ifPresent(stale -> staleReads.add(read.id()));
          }
        });
    while (!run.isFinished()) {
      runOneEvent(run, cluster);
      naive.inspect();
    }
    Report report = run.report();
    return new InspectedRun(
        request,
        report,
        new Findings(
            names(ledger.losses().stream().map(LostWrite::write)),
            names(everLost.stream()),
            names(ledger.outOfReach().stream()),
            staleReads),
        new Findings(
            names(naive.lost()),
            names(naive.everLost()),
            names(naive.outOfReach()),
            naive.staleReads()),
        naive.acknowledgedCount(),
        naive.readCount());
  }

  /** The run itself advances between events, so that it takes its samples as usual. */
  private static void runOneEvent(Run run, Cluster cluster) {
    long dueNanos = cluster.queue().nextDueNanos();
    if (dueNanos - 1 > run.nowNanos()) {
      run.advanceTo(dueNanos - 1);
    }
    if (!run.isFinished() && cluster.queue().nextDueNanos() == dueNanos) {
      cluster.actors().runNext();
    }
  }

  private static Replicas replicasOf(Store store, Cluster cluster, Deployment deployment) {
    return switch (store) {
      case ETCD -> new EtcdReplicas(cluster, deployment.members());
      case LAST_WRITE_WINS, HLC, DB_TIMESTAMP, VECTOR_CLOCK, CRDT ->
          new StoreReplicas(cluster, deployment.members());
      case MYSQL -> new MysqlReplicas(cluster, deployment.members());
      case POSTGRES, PATRONI -> new PostgresReplicas(cluster, deployment.members());
    };
  }

  private static Set<String> names(List<NaiveKey.Write> writes) {
    return names(
        writes.stream()
            .map(
                each ->
                    new AcknowledgedWrite(
                        each.key,
                        each.invocation.client(),
                        each.invocation.invokedNanos(),
                        each.endedNanos)));
  }

  private static Set<String> names(Stream<AcknowledgedWrite> writes) {
    return writes
        .map(
            each ->
                "%s by %s from %d to %d ns"
                    .formatted(
                        each.key(),
                        each.client().name(),
                        each.startNanos(),
                        each.acknowledgedNanos()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
