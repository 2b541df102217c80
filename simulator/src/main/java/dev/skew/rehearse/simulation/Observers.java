package dev.skew.rehearse.simulation;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.Nemesis;
import dev.skew.world.node.StepObserver;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** All who look on during a run and measure: one judge an expectation, one meter a measure. */
final class Observers implements StepObserver {

  /** Measures that every report holds, whatever its scenario expects. */
  private static final List<Measure> REPORTED =
      List.of(
          Measure.OPERATIONS,
          Measure.OPERATIONS_FAILED,
          Measure.OPERATIONS_UNKNOWN,
          Measure.WRITE_AVAILABILITY,
          Measure.READ_AVAILABILITY,
          Measure.LONGEST_WRITE_GAP,
          Measure.WRITE_P50,
          Measure.WRITE_P99,
          Measure.READ_P50,
          Measure.READ_P99,
          Measure.ACKNOWLEDGED_WRITES_LOST,
          Measure.DATA_LOSS,
          Measure.RECOVERY_TIME);

  /** And those that it holds where there is a consensus group. */
  private static final List<Measure> REPORTED_OF_CONSENSUS =
      List.of(
          Measure.LEADER_CHANGES,
          Measure.ELECTIONS,
          Measure.LEADERS_AT_ONCE,
          Measure.SPLIT_BRAIN_TIME,
          Measure.FORK_LENGTH);

  /** And those that it holds where there is a quorum store. */
  private static final List<Measure> REPORTED_OF_STORES =
      List.of(Measure.CONFLICTS, Measure.UNRESOLVED_CONFLICTS, Measure.CONFLICTS_RESOLVED);

  /** And those that it holds where there are asynchronous replicas. */
  private static final List<Measure> REPORTED_OF_REPLICAS =
      List.of(
          Measure.REPLICA_LAG_MAX,
          Measure.TRANSACTIONS_LOST,
          Measure.DIVERGED_REPLICAS,
          Measure.REPLICAS_BROKEN);

  /** And those that it holds where there are services. */
  private static final List<Measure> REPORTED_OF_SERVICES =
      List.of(
          Measure.REQUEST_SUCCESS,
          Measure.CRITICAL_SUCCESS,
          Measure.REQUEST_P50,
          Measure.REQUEST_P99,
          Measure.GOODPUT,
          Measure.RETRY_AMPLIFICATION,
          Measure.ATTEMPT_SUCCESS,
          Measure.WASTED_WORK,
          Measure.BREAKER_OPEN_TIME,
          Measure.DUPLICATE_EFFECTS,
          Measure.STORM_TIME);

  private final Cluster cluster;
  private final Nemesis nemesis;
  private final Meters.Watches watches;
  private final Verdicts verdicts;
  private final TelemetryWatch telemetry;
  private final List<ExpectationJudge> judges = new ArrayList<>();
  private final Map<Measure, Meter> reported = new EnumMap<>(Measure.class);
  private final List<Meter> meters;
  private final DegradationMeter degradation;
  private final AuditTrail audit = new AuditTrail();

  private final List<Meter> invocationMeters = new ArrayList<>();
  private final List<Meter> completionMeters = new ArrayList<>();
  private final List<ExpectationJudge> invocationJudges = new ArrayList<>();
  private final List<ExpectationJudge> completionJudges = new ArrayList<>();
  private final List<ExpectationJudge> steppingJudges = new ArrayList<>();

  Observers(
      Cluster cluster,
      Nemesis nemesis,
      Scenario scenario,
      Verdicts verdicts,
      TelemetryWatch telemetry) {
    this.telemetry = telemetry;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.verdicts = verdicts;
    StormWatch storm = new StormWatch(cluster);
    this.watches =
        new Meters.Watches(
            new LeadershipWatch(),
            new SidesWatch(cluster),
            new RecoveryWatch(cluster, nemesis::isFaultInForce, storm),
            storm,
            new LieWatch());
    Meters makes =
        new Meters(
            cluster,
            watches,
            verdicts,
            telemetry,
            scenario.machinery().retention().quantileSamples());
    for (Expectation expectation : scenario.expect()) {
      judges.add(judge(expectation, makes, telemetry, verdicts, scenario));
    }
    for (Measure measure : reported(cluster)) {
      reported.put(measure, makes.of(measure));
    }
    degradation =
        new DegradationMeter(DegradationMeter.byRole(cluster), DegradationMeter::degradedSeconds);
    reported.put(Measure.DEGRADED_TIME, degradation);
    meters = List.copyOf(reported.values());
    subscribe();
    watches.leadership().listen(this::onClaimants);
  }

  /** What there is not has no measure. */
  private static List<Measure> reported(Cluster cluster) {
    List<Measure> measures = new ArrayList<>(REPORTED);
    if (!cluster.consensus().members().isEmpty()) {
      measures.addAll(REPORTED_OF_CONSENSUS);
    }
    if (cluster.store() != null) {
      measures.addAll(REPORTED_OF_STORES);
    }
    if (cluster.replication() != null) {
      measures.addAll(REPORTED_OF_REPLICAS);
    }
    if (cluster.services() != null) {
      measures.addAll(REPORTED_OF_SERVICES);
    }
    return measures;
  }

  private void subscribe() {
    for (Meter meter : meters) {
      if (meter.followsInvocations()) {
        invocationMeters.add(meter);
      }
      if (meter.followsCompletions()) {
        completionMeters.add(meter);
      }
    }
    for (ExpectationJudge judge : judges) {
      if (judge.followsInvocations()) {
        invocationJudges.add(judge);
      }
      if (judge.followsCompletions()) {
        completionJudges.add(judge);
      }
      if (judge.followsSteps()) {
        steppingJudges.add(judge);
      }
    }
  }

  /** Watches are told before the meters that ask them. */
  void listenTo(Trace trace) {
    watches.leadership().listenTo(trace);
    watches.sides().listenTo(trace);
    watches.recovery().listenTo(trace);
    audit.listenTo(trace);
    watches.lies().listenTo(trace);
    for (Meter meter : meters) {
      trace.listen(meter::onTrace, meter.subjects());
    }
    for (ExpectationJudge judge : judges) {
      trace.listen(
          (atNanos, event) -> judge.meterAt(atNanos).onTrace(atNanos, event), judge.subjects());
    }
  }

  RecoveryWatch recovery() {
    return watches.recovery();
  }

  /** The instants at which a span begins or ends, so that the run stops there for a moment. */
  List<Long> edges() {
    List<Long> edges = new ArrayList<>();
    for (ExpectationJudge judge : judges) {
      edges.add(judge.startNanos());
      edges.add(judge.endNanos());
    }
    return edges;
  }

  /** Sees what the clients of a workload's store ask. */
  HistoryObserver history() {
    return new HistoryObserver() {
      @Override
      public void onInvoked(Invocation invocation) {
        Observers.this.onInvoked(invocation);
      }

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        Observers.this.onCompleted(invocation, completion);
      }
    };
  }

  /** Everything due at this instant has happened. */
  void onEdge(long atNanos) {
    for (ExpectationJudge judge : judges) {
      if (judge.endNanos() <= atNanos) {
        judge.end(atNanos);
      } else if (judge.startNanos() == atNanos) {
        judge.begin();
      }
    }
  }

  /** A virtual second has passed. */
  void onSample(long atNanos) {
    watches.recovery().onSample(atNanos);
    watches.storm().onSample(atNanos);
    for (Meter meter : meters) {
      meter.onSample(atNanos);
    }
    for (ExpectationJudge judge : judges) {
      judge.meterAt(atNanos).onSample(atNanos);
      judge.sample(atNanos);
    }
  }

  List<Report.ExpectationResult> judge(boolean stopped, long atNanos) {
    telemetry.releaseAudit();
    List<Report.ExpectationResult> results =
        judges.stream().map(judge -> judge.judge(stopped, atNanos, telemetry)).toList();
    telemetry.releaseAudit();
    return results;
  }

  /** What every report holds, by name; without what has no number. */
  Map<String, Number> measures(long atNanos) {
    Map<String, Number> values = new java.util.LinkedHashMap<>();
    values.put(Measure.FAILED_TIME.label(), degradation.failedSeconds());
    reported.forEach(
        (measure, meter) -> {
          double value = meter.value(atNanos);
          if (Double.isFinite(value)) {
            values.put(measure.label(), value);
          }
        });
    return values;
  }

  /**
   * The five criteria, in the order in which they are always told.
   *
   * @param isFinal whether the run got to its end
   * @param asked ids of the operator's commands that were due
   */
  List<Criterion> criteria(boolean isFinal, long atNanos, List<String> asked) {
    return List.of(
        Criteria.dataLoss(verdicts.loss(isFinal), verdicts.dataLossBeyondRetention() > 0),
        Criteria.conflicts(
            (long) value(Measure.CONFLICTS, atNanos), value(Measure.CONFLICTS_RESOLVED, atNanos)),
        Criteria.degradation(
            degradation.askedSeconds(), degradation.degradedSeconds(), degradation.failedSeconds()),
        Criteria.recovery(watches.recovery().recovery(atNanos)),
        Criteria.audit(audit.compare(nemesis.deeds(), asked)));
  }

  /** What there is not to be measured is none. */
  private double value(Measure measure, long atNanos) {
    Meter meter = reported.get(measure);
    return meter == null ? 0 : meter.value(atNanos);
  }

  /** Whether {@link #onStepped} wants to be told. */
  boolean followSteps() {
    return !steppingJudges.isEmpty();
  }

  @Override
  public void onStepped(NodeId node) {
    for (int i = 0; i < steppingJudges.size(); i++) {
      steppingJudges.get(i).meterAt(cluster.queue().nowNanos()).onStepped(node);
    }
  }

  private void onClaimants(long atNanos, int count) {
    for (Meter meter : meters) {
      meter.onClaimants(atNanos, count);
    }
    for (ExpectationJudge judge : judges) {
      judge.meterAt(atNanos).onClaimants(atNanos, count);
    }
  }

  private void onInvoked(Invocation invocation) {
    if (invocation.operation().isWrite()) {
      cluster.writeAsked(invocation.node());
    }
    for (int i = 0; i < invocationMeters.size(); i++) {
      invocationMeters.get(i).onInvoked(invocation);
    }
    for (int i = 0; i < invocationJudges.size(); i++) {
      ExpectationJudge judge = invocationJudges.get(i);
      if (judge.concerns(invocation)) {
        judge.meterAt(invocation.invokedNanos()).onInvoked(invocation);
      }
    }
  }

  private void onCompleted(Invocation invocation, Completion completion) {
    watches.recovery().onCompleted(invocation, completion);
    watches.storm().onCompleted(invocation, completion);
    for (int i = 0; i < completionMeters.size(); i++) {
      completionMeters.get(i).onCompleted(invocation, completion);
    }
    for (int i = 0; i < completionJudges.size(); i++) {
      ExpectationJudge judge = completionJudges.get(i);
      if (judge.concerns(invocation)) {
        judge.meterAt(completion.atNanos()).onCompleted(invocation, completion);
      }
    }
    verdicts.endCompletion();
  }

  private static ExpectationJudge judge(
      Expectation expectation,
      Meters meters,
      TelemetryWatch telemetry,
      Verdicts verdicts,
      Scenario scenario) {
    Meter meter = atNanos -> 0;
    if (expectation.probe() instanceof Probe.OfMeasure probe) {
      meter = meters.of(probe.measure(), WorkloadScope.of(scenario, expectation.workload()));
    } else if (expectation.probe() instanceof Probe.OfEvent probe) {
      meter =
          ConsensusMeters.events(TraceEvent.class, new EventFilter(probe.kind(), probe.where()));
    } else if (expectation.probe() instanceof Probe.OfAlert probe) {
      meter = telemetry.incidents(probe.alert());
    } else if (expectation.probe() instanceof Probe.OfMetric probe) {
      meter = telemetry.query(probe.expression(), probe.condition());
    }
    ExpectationJudge judge = new ExpectationJudge(expectation, meter, verdicts, scenario);
    if (expectation.probe() instanceof Probe.OfMeasure probe
        && probe.measure() == Measure.COMMIT_WAIT_GROWTH) {
      judge.compareWith(meters.of(probe.measure()));
    }
    return judge;
  }

  /** Estimated heap of all meters. */
  long estimatedBytes() {
    return meters.stream().mapToLong(Meter::estimatedBytes).sum()
        + judges.stream().mapToLong(ExpectationJudge::estimatedBytes).sum();
  }
}
