package dev.skew.rehearse.measure;

import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.monitor.Caveat;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Edge;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.LedgerSource;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Finds the reasons for which a met expectation says less than it seems to, at the end of its
 * window.
 *
 * @param lastWriteNanos when the latest acknowledged write was sent; negative before the first
 */
record WindowDoubts(ExpectationEvaluator evaluator, Cluster cluster, LongSupplier lastWriteNanos) {

  private static final int MAX_LISTED = 3;

  private static final Set<MeasureType> OF_RUNNING_REPLICAS =
      Set.of(Measure.REPLICA_LAG_MAX, Measure.REPLICA_LAG_P99, Measure.CONVERGENCE_TIME);

  private static final Set<MeasureType> NEEDING_WRITES =
      Set.of(
          Measure.REPLICA_LAG_MAX,
          Measure.REPLICA_LAG_P99,
          Measure.STALE_READS,
          Measure.STALE_READ_SHARE,
          Measure.STALE_READ_AGE);

  Optional<Caveat> caveat() {
    return metBeforeFault().or(this::averaged).or(this::withoutWrites).or(this::stoppedReplicas);
  }

  /** The start of the first fault, if that is before the end of the window. */
  private OptionalLong faultNanos() {
    return cluster.faultStarts().firstNanos().stream()
        .filter(nanos -> nanos < evaluator.endNanos())
        .findFirst();
  }

  private Optional<Caveat> metBeforeFault() {
    boolean isEarly = evaluator.shownNanos() < faultNanos().orElse(-1);
    return Optional.of(
            Caveat.inconclusive(
                "it held before the first fault", "start the window after that fault"))
        .filter(any -> expectation().span().edge() == Edge.ANY && isEarly);
  }

  /** A share of all operations so far changes too slowly to show an outage. */
  private Optional<Caveat> averaged() {
    double limit = subject().condition().value();
    MeasureType measure = subject().measure();
    boolean isAverage =
        measure != null
            && measure.unit() == Measure.Unit.SHARE
            && evaluator.meter().followsCompletions();
    return Optional.of(
            Caveat.inconclusive(
                "the share is an average since the start of the window, which can hide an outage",
                "remove continuous and narrow the window, or expect degraded-time"))
        .filter(any -> isAverage && expectation().span().edge() == Edge.ALWAYS)
        .filter(any -> 0 < limit && limit < 1);
  }

  private Optional<Caveat> withoutWrites() {
    return Optional.of(
            Caveat.inconclusive(
                "no write was acknowledged after the first fault",
                "let a workload write during the fault"))
        .filter(any -> isUpperBoundOn(NEEDING_WRITES))
        .filter(any -> lastWriteNanos.getAsLong() < faultNanos().orElse(Long.MIN_VALUE));
  }

  private Optional<Caveat> stoppedReplicas() {
    if (!isUpperBoundOn(OF_RUNNING_REPLICAS)) {
      return Optional.empty();
    }
    WorkloadScope scope = WorkloadScope.of(cluster.scenario(), expectation().workload());
    return MeterFactory.systemsIn(scope, cluster).stream()
        .filter(system -> system instanceof LedgerSource && system.members().size() > 1)
        .flatMap(store -> stoppedAmong(store.members()).stream())
        .findFirst();
  }

  private Optional<Caveat> stoppedAmong(List<NodeId> servers) {
    List<String> stopped =
        servers.stream().filter(each -> !cluster.isUp(each)).map(NodeId::name).toList();
    if (stopped.isEmpty()) {
      return Optional.empty();
    }
    String names = Listing.of(stopped, MAX_LISTED);
    boolean hasReplica = servers.size() - stopped.size() > 1;
    return Optional.of(
        hasReplica
            ? Caveat.note("without " + names + ", which had stopped")
            : Caveat.inconclusive(
                "no replica was left to measure, because " + names + " had stopped",
                "start the server again, or end the window earlier"));
  }

  private boolean isUpperBoundOn(Set<MeasureType> measures) {
    MeasureType measure = subject().measure();
    return measure != null && measures.contains(measure) && evaluator.isUpperBound();
  }

  private Expectation expectation() {
    return evaluator.expectation();
  }

  private ExpectationSubject subject() {
    return new ExpectationSubject(expectation());
  }
}
