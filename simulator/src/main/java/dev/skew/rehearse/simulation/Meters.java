package dev.skew.rehearse.simulation;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.world.check.CausalityInspector.Issue;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.LinkCounters;
import dev.skew.world.node.EtcdLogged;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** Makes the meter for each measure. */
final class Meters {

  private static final Meter NOTHING = atNanos -> 0;

  private final Cluster cluster;
  private final Watches watches;
  private final Verdicts verdicts;
  private final TelemetryWatch telemetry;
  private final int exactSamples;

  /** What is followed anyway, whoever measures. */
  record Watches(
      LeadershipWatch leadership,
      SidesWatch sides,
      RecoveryWatch recovery,
      StormWatch storm,
      LieWatch lies) {}

  Meters(
      Cluster cluster,
      Watches watches,
      Verdicts verdicts,
      TelemetryWatch telemetry,
      int exactSamples) {
    this.exactSamples = exactSamples;
    this.cluster = cluster;
    this.watches = watches;
    this.verdicts = verdicts;
    this.telemetry = telemetry;
  }

  /** A meter that counts only the service events caused by the operations in scope. */
  Meter of(Measure measure, WorkloadScope scope) {
    ServiceObservation services = cluster.services();
    boolean countsEvents = measure == Measure.RETRY_AMPLIFICATION || measure == Measure.WASTED_WORK;
    return services != null && countsEvents
        ? new ServiceMeters(services, exactSamples, scope.trackRequests(cluster)).of(measure)
        : of(measure);
  }

  Meter of(Measure measure) {
    return switch (measure) {
      case ACKNOWLEDGED_WRITES_LOST -> lostWrites();
      case DATA_LOSS -> lowerBound(verdicts::dataLoss, verdicts::dataLossBeyondRetention);
      case PHANTOM_WRITES -> violations("phantom-writes");
      case DUPLICATE_WRITES -> violations("duplicate-writes");
      case GHOST_WRITES -> new GhostMeter(cluster);
      case CAUSALITY_VIOLATIONS -> violations("causality");
      case STALE_READS -> violations("read-your-writes");
      case BACKWARD_READS -> violations("monotonic-reads");
      case MINORITY_WRITES_SUCCEEDED -> minorityWritesSucceeded(watches.sides());
      case LEADERS_AT_ONCE -> ConsensusMeters.leadersAtOnce(watches.leadership());
      case SPLIT_BRAIN_TIME -> ConsensusMeters.splitBrainTime(watches.leadership());
      case LEADERS -> ConsensusMeters.leaders(watches.leadership());
      case LEADER_CHANGES -> ConsensusMeters.leaderChanges();
      case ELECTIONS -> ConsensusMeters.events(EtcdLogged.class, Meters::isCampaign);
      case FORK_LENGTH -> ConsensusMeters.forkLength(cluster.consensus());
      case LEADERLESS_TIME -> ConsensusMeters.leaderlessTime(watches.leadership());
      case RECOVERY_TIME -> judged(watches.recovery()::recoverySeconds);
      case CONVERGENCE_TIME -> judged(watches.recovery()::convergenceSeconds);
      case WRITE_AVAILABILITY -> availability(OperationMeters::isWrite);
      case WRITE_AVAILABILITY_MAJORITY -> majorityWriteAvailability(watches.sides());
      case READ_AVAILABILITY -> availability(asked -> !OperationMeters.isWrite(asked));
      case MINORITY_READ_AVAILABILITY -> minorityReadAvailability(watches.sides());
      case OPERATIONS -> OperationMeters.asked();
      case OPERATIONS_FAILED -> ended(Outcome.FAILED);
      case OPERATIONS_UNKNOWN -> ended(Outcome.UNKNOWN);
      case FAILED_TIME -> degradation(DegradationMeter::failedSeconds);
      case DEGRADED_TIME -> degradation(DegradationMeter::degradedSeconds);
      case LONGEST_OUTAGE -> degradation(meter -> meter.longestUnpagedSeconds(List.of()));
      case LONGEST_UNPAGED_OUTAGE -> longestUnpagedOutage();
      case LONGEST_WRITE_GAP -> OperationMeters.longestWriteGap();
      case WRITE_P50 -> latency(true, 0.5);
      case WRITE_P99 -> latency(true, 0.99);
      case READ_P50 -> latency(false, 0.5);
      case READ_P99 -> latency(false, 0.99);
      case RETRANSMISSIONS -> since(this::retransmissions);
      case CONFLICTS -> notices(StoreEvent.ConflictDetected.class);
      case UNRESOLVED_CONFLICTS -> ofStore(store -> StoreMeters.unresolved(store));
      case WRITES_FROZEN ->
          OperationMeters.ended((asked, end) -> end.error().equals(WriteGate.FROZEN));
      case CONFLICTS_RESOLVED -> storeMeter(StoreMeters::resolved);
      case DIVERGENT_KEYS -> ofStore(store -> StoreMeters.divergentKeys(store));
      case COMMIT_WAIT_P99 -> StoreMeters.commitWait(0.99, exactSamples);
      case COMMIT_WAIT_GROWTH -> StoreMeters.commitWait(0.99, exactSamples);
      case CLOCK_SKEW -> atNanos -> StoreMeters.skew(cluster, atNanos);
      case CLOCK_UNCERTAINTY -> storeMeter(StoreMeters::uncertainty);
      case UNCERTAINTY_BROKEN ->
          storeMeter(store -> StoreMeters.uncertaintyBroken(store, cluster.clocks()));
      case LOGICAL_CLOCK_REGRESSIONS -> storeMeter(StoreMeters::logicalRegressions);
      case NODES_UP -> atNanos -> nodesUp();
      case STORM_TIME -> judged(watches.storm()::seconds);
      default -> ofNodes(measure);
    };
  }

  /** Of what stores run, and whether they tell the truth. */
  private Meter ofNodes(Measure measure) {
    return switch (measure) {
      case VERSIONS -> ofStore(VersionMeters::versions);
      case VERSION_MISMATCH_TIME -> storeMeter(VersionMeters::mismatchTime);
      case BYZANTINE_ACCUSATIONS -> since(watches.lies()::accusations);
      case FALSE_ACCUSATIONS -> since(watches.lies()::falseAccusations);
      case QUARANTINE_TIME -> judged(watches.lies()::quarantineSeconds);
      case QUARANTINED_NODES -> judged(watches.lies()::quarantined);
      case VERSION_CONVERGENCE_TIME -> storeMeter(VersionMeters::convergenceTime);
      case HASH_MISMATCHES -> notices(StoreEvent.StateHashDiffered.class);
      case REPAIR_ROWS_NEEDLESS -> storeMeter(VersionMeters::needlessRows);
      case DECODE_FAILURES -> notices(StoreEvent.RowsUndecodable.class);
      default -> ofConflicts(measure);
    };
  }

  /** Of versions that clash, and of their order. */
  private Meter ofConflicts(Measure measure) {
    return switch (measure) {
      case CONFLICT_BACKLOG -> ofStore(store -> StoreMeters.backlog(store));
      case CONFLICTS_AUTO ->
          ConsensusMeters.events(StoreEvent.ConflictMerged.class, StoreMeters::isMergedByPolicy);
      case CONFLICTS_MANUAL -> StoreMeters.queued();
      case CAUSALITY_REVERSED -> storeMeter(store -> new CausalityMeter(store, Issue.REVERSED));
      case CAUSALITY_IMPOSSIBLE -> storeMeter(store -> new CausalityMeter(store, Issue.IMPOSSIBLE));
      case CAUSALITY_PARADOX -> violations("causality");
      case VECTOR_CLOCK_GAPS -> storeMeter(VectorClockMeters::gaps);
      case VECTOR_CLOCK_JUMPS -> storeMeter(VectorClockMeters::jumps);
      default ->
          ReplicaMeters.MEASURES.contains(measure) ? ofReplication(measure) : ofServices(measure);
    };
  }

  private static Meter ended(Outcome outcome) {
    return OperationMeters.ended((asked, end) -> end.outcome() == outcome);
  }

  private static Meter availability(Predicate<Invocation> choice) {
    return OperationMeters.availability((asked, end) -> choice.test(asked));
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
    return new DegradationMeter(DegradationMeter.byRole(cluster), value);
  }

  private static Meter minorityWritesSucceeded(SidesWatch sides) {
    return OperationMeters.ended(
        (asked, end) ->
            OperationMeters.isWrite(asked)
                && end.outcome() == Outcome.OK
                && sides.wasInMinoritySince(asked.node(), asked.invokedNanos()));
  }

  private static Meter majorityWriteAvailability(SidesWatch sides) {
    return OperationMeters.availability(
        (asked, end) ->
            OperationMeters.isWrite(asked)
                && sides.wasInMajoritySince(asked.node(), asked.invokedNanos()));
  }

  private static Meter minorityReadAvailability(SidesWatch sides) {
    return OperationMeters.availability(
        (asked, end) ->
            OperationMeters.isSerializableRead(asked)
                && sides.wasInMinoritySince(asked.node(), asked.invokedNanos()));
  }

  private static Meter notices(Class<? extends TraceEvent> subject) {
    return ConsensusMeters.events(subject, notice -> true);
  }

  private static boolean isCampaign(TraceEvent event) {
    return event instanceof EtcdLogged logged
        && logged.notice() instanceof RaftNotice.CampaignStarted;
  }

  private Meter latency(boolean ofWrites, double quantile) {
    return OperationMeters.latency(
        asked -> OperationMeters.isWrite(asked) == ofWrites, quantile, exactSamples);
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

  private static Meter judged(DoubleSupplier value) {
    return atNanos -> value.getAsDouble();
  }

  private Meter ofStore(ToDoubleFunction<StoreObservation> value) {
    StoreObservation store = cluster.store();
    return store == null ? NOTHING : atNanos -> value.applyAsDouble(store);
  }

  private Meter ofServices(Measure measure) {
    ServiceObservation services = cluster.services();
    return services == null
        ? NOTHING
        : new ServiceMeters(services, exactSamples, request -> true).of(measure);
  }

  private Meter ofReplication(Measure measure) {
    ReplicationObservation replication = cluster.replication();
    return replication == null
        ? NOTHING
        : new ReplicaMeters(replication, verdicts, exactSamples).of(measure);
  }

  private Meter storeMeter(java.util.function.Function<StoreObservation, Meter> maker) {
    StoreObservation store = cluster.store();
    return store == null ? NOTHING : maker.apply(store);
  }

  /** What a total has grown by since the span began. */
  private static Meter since(DoubleSupplier total) {
    return new Meter() {
      private double before;

      @Override
      public void begin(long atNanos) {
        before = total.getAsDouble();
      }

      @Override
      public double value(long atNanos) {
        return total.getAsDouble() - before;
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
}
