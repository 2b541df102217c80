package dev.skew.rehearse.measure;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.monitor.TelemetryWatch;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.world.fault.nemesis.Nemesis;
import dev.skew.world.node.StepObserver;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All who look on during a run and measure: one judge an expectation, one meter a measure. */
public final class Observers implements StepObserver, HistoryObserver {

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

  private final Cluster cluster;
  private final Nemesis nemesis;
  private final RecoveryWatch recovery;
  private final Verdicts verdicts;
  private final TelemetryWatch telemetry;
  private final List<ExpectationJudge> judges = new ArrayList<>();
  private final Map<MeasureType, Meter> reported = new LinkedHashMap<>();
  private final List<Meter> meters;
  private final DegradationMeter degradation;
  private final AuditTrail audit = new AuditTrail();

  private final List<Meter> invocationMeters = new ArrayList<>();
  private final List<Meter> completionMeters = new ArrayList<>();
  private final List<ExpectationJudge> invocationJudges = new ArrayList<>();
  private final List<ExpectationJudge> completionJudges = new ArrayList<>();
  private final List<ExpectationJudge> steppingJudges = new ArrayList<>();

  public Observers(
      Cluster cluster,
      Nemesis nemesis,
      Scenario scenario,
      Verdicts verdicts,
      TelemetryWatch telemetry) {
    this.telemetry = telemetry;
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.verdicts = verdicts;
    this.recovery = new RecoveryWatch(cluster, nemesis::isFaultInForce);
    Meters makes =
        new Meters(
            cluster,
            recovery,
            verdicts,
            telemetry,
            scenario.machinery().retention().quantileSamples());
    for (Expectation expectation : scenario.expect()) {
      judges.add(judge(expectation, makes, telemetry, verdicts, scenario));
    }
    List<MeasureType> measures = new ArrayList<>(REPORTED);
    cluster.deployments().forEach(system -> measures.addAll(system.reportedMeasures()));
    measures.forEach(measure -> reported.put(measure, makes.of(measure, WorkloadScope.ALL)));
    degradation =
        new DegradationMeter(DegradationMeter.byRole(cluster), DegradationMeter::degradedSeconds);
    reported.put(Measure.DEGRADED_TIME, degradation);
    meters = List.copyOf(reported.values());
    subscribe();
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
      if (judge.meter().followsInvocations()) {
        invocationJudges.add(judge);
      }
      if (judge.meter().followsCompletions()) {
        completionJudges.add(judge);
      }
      if (judge.meter().followsSteps()) {
        steppingJudges.add(judge);
      }
    }
  }

  /** Watches are told before the meters that ask them. */
  public void listenTo(Trace trace) {

    recovery.listenTo(trace);
    audit.listenTo(trace);

    for (Meter meter : meters) {
      trace.listen(meter::onTrace, meter.subjects());
    }
    for (ExpectationJudge judge : judges) {
      trace.listen(
          (atNanos, event) -> judge.meterAt(atNanos).onTrace(atNanos, event),
          judge.meter().subjects());
    }
  }

  public RecoveryWatch recovery() {
    return recovery;
  }

  /** The instants at which a span begins or ends, so that the run stops there for a moment. */
  public List<Long> edges() {
    List<Long> edges = new ArrayList<>();
    for (ExpectationJudge judge : judges) {
      edges.add(judge.startNanos());
      edges.add(judge.endNanos());
    }
    return edges;
  }

  /** Everything due at this instant has happened. */
  public void onEdge(long atNanos) {
    for (ExpectationJudge judge : judges) {
      if (judge.endNanos() <= atNanos) {
        judge.end(atNanos);
      } else if (judge.startNanos() == atNanos) {
        judge.begin();
      }
    }
  }

  /** A virtual second has passed. */
  public void onSample(long atNanos) {
    recovery.onSample(atNanos);
    recovery.storm().onSample(atNanos);
    for (Meter meter : meters) {
      meter.onSample(atNanos);
    }
    for (ExpectationJudge judge : judges) {
      judge.meterAt(atNanos).onSample(atNanos);
      judge.sample(atNanos);
    }
  }

  public List<Report.ExpectationResult> judge(boolean stopped, long atNanos) {
    telemetry.releaseAudit();
    List<Report.ExpectationResult> results =
        judges.stream().map(judge -> judge.judge(stopped, atNanos, telemetry)).toList();
    telemetry.releaseAudit();
    return results;
  }

  /** What every report holds, by name; without what has no number. */
  public Map<String, Number> measures(long atNanos) {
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
  public List<Criterion> criteria(boolean isFinal, long atNanos, List<String> asked) {
    return List.of(
        Criteria.dataLoss(
            Criteria.Loss.of(verdicts, isFinal), verdicts.dataLossBeyondRetention() > 0),
        Criteria.conflicts(
            (long) value(Measure.CONFLICTS, atNanos), value(Measure.CONFLICTS_RESOLVED, atNanos)),
        Criteria.degradation(
            degradation.askedSeconds(), degradation.degradedSeconds(), degradation.failedSeconds()),
        Criteria.recovery(recovery.recovery(atNanos)),
        Criteria.audit(audit.compare(nemesis.deeds(), asked)));
  }

  /** What there is not to be measured is none. */
  private double value(Measure measure, long atNanos) {
    Meter meter = reported.get(measure);
    return meter == null ? 0 : meter.value(atNanos);
  }

  /** Whether {@link #onStepped} wants to be told. */
  public boolean followSteps() {
    return !steppingJudges.isEmpty();
  }

  @Override
  public void onStepped(NodeId node) {
    for (int i = 0; i < steppingJudges.size(); i++) {
      steppingJudges.get(i).meterAt(cluster.queue().nowNanos()).onStepped(node);
    }
  }

  @Override
  public void onInvoked(Invocation invocation) {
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

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    recovery.onCompleted(invocation, completion);
    recovery.storm().onCompleted(invocation, completion);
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
      meter = meters.of(probe.type(), WorkloadScope.of(scenario, expectation.workload()));
    } else if (expectation.probe() instanceof Probe.OfEvent probe) {
      meter = Meter.events(TraceEvent.class, new EventFilter(probe.kind(), probe.where()));
    } else if (expectation.probe() instanceof Probe.OfAlert probe) {
      meter = telemetry.incidents(probe.alert());
    } else if (expectation.probe() instanceof Probe.OfMetric probe) {
      meter = telemetry.query(probe.expression(), probe.condition());
    }
    ExpectationJudge judge = new ExpectationJudge(expectation, meter, verdicts, scenario);
    if (expectation.probe() instanceof Probe.OfMeasure probe
        && probe.type() == Measure.COMMIT_WAIT_GROWTH) {
      judge.compareWith(meters.of(probe.type(), WorkloadScope.ALL));
    }
    return judge;
  }

  /** Estimated heap of all meters. */
  public long estimatedBytes() {
    return meters.stream().mapToLong(Meter::estimatedBytes).sum()
        + judges.stream().mapToLong(ExpectationJudge::estimatedBytes).sum();
  }
}
