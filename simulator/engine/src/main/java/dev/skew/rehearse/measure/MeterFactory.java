package dev.skew.rehearse.measure;

import dev.skew.rehearse.cluster.WriteGate;
import dev.skew.rehearse.meter.IncreaseMeter;
import dev.skew.rehearse.meter.LostWriteMeter;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.MeterContext;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.meter.StaleReadMeter;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Alarm;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Ledgers;
import dev.skew.world.check.CheckKind;
import dev.skew.world.check.WriteLedger;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.LinkCounters;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Creates the meter for each measure, or delegates to the system that provides it. */
record MeterFactory(
    Cluster cluster,
    RecoveryMeter recovery,
    Verdicts verdicts,
    TelemetryMeters telemetry,
    int exactSamples) {

  private static final Meter ZERO = atNanos -> 0;

  /** A measure of a system that the scenario does not have is 0. */
  Meter of(MeasureType type, WorkloadScope scope) {
    MeterContext context = new MeterContext(verdicts, exactSamples, scope);
    Meter meter = type instanceof Measure measure ? fromLedgers(measure, scope) : null;
    meter = meter == null && type instanceof Measure measure ? shared(measure) : meter;
    for (Deployment system : cluster.deployments()) {
      meter = meter == null ? system.meter(type, context) : meter;
    }
    return meter == null ? ZERO : meter;
  }

  /** Frozen models keep their own meaning of the measures that they had. */
  private @Nullable Meter fromLedgers(Measure measure, WorkloadScope scope) {
    if (!ModelFeature.WRITE_LEDGER.isIn(cluster.scenario().model())
        && measure != Measure.STALE_READ_AGE) {
      return null;
    }
    Ledgers ledgers = cluster.ledgers();
    return switch (measure) {
      case ACKNOWLEDGED_WRITES_LOST ->
          new LostWriteMeter(ledgers.judging(), verdicts, scope, LostWriteMeter.Form.COUNT);
      case DATA_LOSS ->
          new LostWriteMeter(ledgers.judging(), verdicts, scope, LostWriteMeter.Form.SHARE);
      case TRANSACTIONS_LOST, COMMITS_LOST -> lostByPrimaries();
      case STALE_READS -> StaleReadMeter.of(ledgers.all(), scope, StaleReadMeter.Form.COUNT);
      case STALE_READ_SHARE -> StaleReadMeter.of(ledgers.all(), scope, StaleReadMeter.Form.SHARE);
      case STALE_READ_AGE ->
          StaleReadMeter.of(ledgers.all(), scope, StaleReadMeter.Form.GREATEST_AGE);
      default -> null;
    };
  }

  /** Null without such a store, so that an extension can supply the measure. */
  private @Nullable Meter lostByPrimaries() {
    List<WriteLedger> ledgers =
        cluster.deployments().stream()
            .filter(MeterFactory::hasPrimary)
            .flatMap(store -> cluster.ledgers().judging(store).stream())
            .toList();
    return ledgers.isEmpty()
        ? null
        : atNanos -> ledgers.stream().mapToLong(WriteLedger::lostCount).sum();
  }

  /** Whether a store has a leader that is not one of a consensus group. */
  private static boolean hasPrimary(Deployment store) {
    return store.system().hasLeader()
        && store
            .checks()
            .filter(checks -> !checks.options().includes(CheckKind.ONE_LEADER_PER_TERM))
            .isPresent();
  }

  private @Nullable Meter shared(Measure measure) {
    return switch (measure) {
      case ACKNOWLEDGED_WRITES_LOST -> lostWrites();
      case DATA_LOSS -> lowerBound(verdicts::dataLoss, verdicts::dataLossBeyondRetention);
      case PHANTOM_WRITES -> violations("phantom-writes");
      case DUPLICATE_WRITES -> violations("duplicate-writes");
      case GHOST_WRITES -> new GhostWriteMeter(cluster);
      case CAUSALITY_VIOLATIONS, CAUSALITY_PARADOX -> violations("causality");
      case STALE_READS -> violations("read-your-writes");
      case BACKWARD_READS -> violations("monotonic-reads");
      case RECOVERY_TIME -> atNanos -> recovery.recoverySeconds();
      case CONVERGENCE_TIME -> atNanos -> recovery.convergenceSeconds();
      case STORM_TIME -> atNanos -> recovery.storm().seconds();
      case WRITE_AVAILABILITY -> availability(OperationMeters::isWrite);
      case READ_AVAILABILITY -> availability(invocation -> !OperationMeters.isWrite(invocation));
      case OPERATIONS -> OperationMeters.invoked();
      case OPERATIONS_FAILED -> completedWith(Outcome.FAILED);
      case OPERATIONS_UNKNOWN -> completedWith(Outcome.UNKNOWN);
      case FAILED_TIME -> degradation(DegradationMeter::failedSeconds);
      case DEGRADED_TIME -> degradation(DegradationMeter::degradedSeconds);
      case LONGEST_OUTAGE -> degradation(meter -> meter.longestUnpagedSeconds(List.of()));
      case LONGEST_UNPAGED_OUTAGE -> longestUnpagedOutage();
      case LONGEST_WRITE_GAP -> OperationMeters.longestWriteGap();
      case WRITE_P50 -> latency(true, 0.5);
      case WRITE_P99 -> latency(true, 0.99);
      case READ_P50 -> latency(false, 0.5);
      case READ_P99 -> latency(false, 0.99);
      case RETRANSMISSIONS -> new IncreaseMeter(this::retransmissions);
      case WRITES_FROZEN ->
          OperationMeters.completed(
              (invocation, completion) -> completion.error().equals(WriteGate.FROZEN), true);
      case CLOCK_SKEW -> this::skew;
      case NODES_UP -> atNanos -> nodesUp();
      case BYZANTINE_ACCUSATIONS -> new IncreaseMeter(cluster.lies()::accusations);
      case FALSE_ACCUSATIONS -> new IncreaseMeter(cluster.lies()::falseAccusations);
      case QUARANTINE_TIME -> atNanos -> cluster.lies().quarantineSeconds();
      case QUARANTINED_NODES -> atNanos -> cluster.lies().quarantined();
      default -> null;
    };
  }

  private static Meter completedWith(Outcome outcome) {
    return OperationMeters.completed((invocation, completion) -> completion.outcome() == outcome);
  }

  private static Meter availability(Predicate<Invocation> filter) {
    return OperationMeters.availability((invocation, completion) -> filter.test(invocation));
  }

  private Meter longestUnpagedOutage() {
    LongFunction<List<Alarm>> pages = telemetry.pages();
    return degradation(
        meter ->
            meter.outages().isEmpty()
                ? 0
                : meter.longestUnpagedSeconds(pages.apply(cluster.queue().nowNanos())));
  }

  private Meter degradation(ToDoubleFunction<DegradationMeter> value) {
    return DegradationMeter.of(cluster, value);
  }

  private Meter latency(boolean ofWrites, double quantile) {
    return OperationMeters.latency(
        invocation -> OperationMeters.isWrite(invocation) == ofWrites, quantile, exactSamples);
  }

  private Meter lostWrites() {
    return lowerBound(
        () -> verdicts.measure("acknowledged-writes", "lost"),
        () -> verdicts.beyondRetention("acknowledged-writes"));
  }

  private Meter violations(String checker) {
    return lowerBound(() -> verdicts.violations(checker), () -> verdicts.beyondRetention(checker));
  }

  private static Meter lowerBound(DoubleSupplier value, DoubleSupplier uncertainty) {
    return new Meter() {
      @Override
      public double value(long atNanos) {
        return value.getAsDouble();
      }

      @Override
      public double uncertainty() {
        return uncertainty.getAsDouble();
      }
    };
  }

  private double retransmissions() {
    long sum = 0;
    List<NodeId> nodes = cluster.members().stream().map(member -> member.id()).toList();
    for (NodeId from : nodes) {
      for (NodeId to : nodes) {
        LinkCounters counters = cluster.network().countersIfUsed(from, to);
        if (counters != null && !from.equals(to)) {
          sum += counters.retransmittedPackets();
        }
      }
    }
    return sum;
  }

  private double nodesUp() {
    int up = 0;
    for (Cluster.Host host : cluster.hosts()) {
      up += host.handle().isUp() ? 1 : 0;
    }
    return up;
  }

  /** The largest difference between two nodes' clocks, in seconds. */
  private double skew(long atNanos) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    for (Cluster.Host host : cluster.hosts()) {
      long offset = cluster.clocks().of(host.id()).offsetNanos(atNanos);
      min = Math.min(min, offset);
      max = Math.max(max, offset);
    }
    return max < min ? 0 : (max - min) * 1e-9;
  }
}
