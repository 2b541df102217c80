package dev.skew.rehearse.run;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.Trace;
import dev.skew.kernel.pekko.VirtualActorSystem;
import dev.skew.rehearse.measure.Observers;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.monitor.AutoRemediator;
import dev.skew.rehearse.monitor.MonitoringPool;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.RetentionSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.SystemSeeds;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SampleWarnings;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.timeline.LastEvents;
import dev.skew.rehearse.timeline.TimelineWriter;
import dev.skew.world.check.CheckKind;
import dev.skew.world.check.CheckOptions;
import dev.skew.world.check.CheckReport;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.check.StoreView;
import dev.skew.world.check.Violation;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Nemesis;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.NodeActor;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a scenario, from the first boot to the report. The caller advances it and may issue
 * commands at any point. The result depends only on the request and the timed commands, not on step
 * sizes or observers.
 *
 * <p>Not thread-safe.
 */
public final class Run implements AutoCloseable {

  /** The number of violations that a report lists; the rest are only counted. */
  private static final int MAX_VIOLATIONS = 50;

  private static final String COMMAND_PREFIX = "command-";

  private final RunRequest request;
  private final List<TimedCommand> commands;
  private final Scenario scenario;
  private final Cluster cluster;
  private final RunListener listener;
  private final Verdicts verdicts = new Verdicts();
  private final Observers observers;
  private final StopSchedule stops;
  private final Nemesis nemesis;
  private final TimelineWriter timeline = new TimelineWriter();
  private final Set<Invariant> tolerated = EnumSet.noneOf(Invariant.class);
  private final List<ViolationReport> violations = new ArrayList<>();
  private final Map<@Nullable String, Optional<String>> checkedByWorkload =
      new HashMap<>(); // never iterated
  private final List<CheckedTarget> checkedTargets = new ArrayList<>();

  /** The targets whose replicas are eventually consistent. */
  private final List<CheckedTarget> converging;

  private long endNanos;
  private long nowNanos;
  private long stopNanos;
  private int performed;
  private long violationCount;
  private boolean violated;
  private boolean disturbed;
  private long healedNanos = -1;

  /**
   * Builds the cluster of a request and starts its nodes at time 0.
   *
   * @param listener observes the run from the start
   */
  public static Run begin(RunRequest request, RunListener listener) {
    EventQueue queue = new EventQueue();
    if (request.scenario().model().reservesFirstHandle()) {
      queue.cancel(queue.schedule(0, nothing -> {}, null));
    }
    Trace trace = new Trace(queue, request.scenario().model().hashing());
    Seed seed = new Seed(request.seed());
    Seed systemSeed = new Seed(SystemSeeds.systemOf(request.scenario(), request.seed()));
    VirtualActorSystem.Options options =
        VirtualActorSystem.Options.named("sandbox").withSeed(systemSeed);
    VirtualActorSystem actors = VirtualActorSystem.create(queue, trace, options);
    try {
      Cluster cluster = ClusterBuilder.build(request.scenario(), seed, queue, trace, actors);

      Run run = new Run(request, cluster, seed, listener);
      run.start();
      return run;
    } catch (RuntimeException | Error failure) {
      actors.close();
      throw failure;
    }
  }

  private Run(RunRequest request, Cluster cluster, Seed seed, RunListener listener) {
    this.request = request;
    this.commands = new ArrayList<>(request.commands());
    this.scenario = request.scenario();
    this.cluster = cluster;
    this.listener = listener;
    this.endNanos = request.untilNanos().orElse(scenario.duration().toNanos());
    this.nemesis =
        new Nemesis(cluster.queue(), cluster.trace(), seed, new ClusterFaultTargets(cluster, seed));
    cluster.readInjectionsFrom(nemesis::active);
    TelemetryMeters telemetry = new TelemetryMeters(request, listener, timeline);
    this.observers = new Observers(cluster, nemesis, scenario, verdicts, telemetry);
    for (Expectation expectation : scenario.expect()) {
      if (expectation.probe() instanceof Probe.OfInvariant probe
          && probe.verdict() != Expectation.Verdict.HOLDS) {
        tolerated.add(probe.invariant());
      }
    }
    for (Deployment system : cluster.deployments()) {
      system.checks().ifPresent(checks -> system.attach(addChecks(system, checks)));
    }
    this.converging =
        checkedTargets.stream()
            .filter(each -> !each.options().includes(CheckKind.LINEARIZABILITY))
            .toList();
    subscribeObservers();
    MonitoringPool monitoring = new MonitoringPool(request, cluster, listener.onlookers(cluster));
    new AutoRemediator(request, cluster, nemesis).attach(monitoring);
    telemetry.attach(monitoring);
    this.stops = new StopSchedule(endNanos, observers.spanBoundaries(), monitoring.observers());
  }

  /**
   * A workload target and its checkers.
   *
   * @param view the stored data, for final and convergence checks
   */
  private record CheckedTarget(
      String target, CheckOptions options, CheckSuite checks, StoreView view) {}

  private CheckSuite addChecks(Deployment system, Deployment.Checks spec) {
    String target = system.system().target().orElseThrow().name();
    RetentionSettings retention = scenario.machinery().retention();
    CheckSuite checks =
        new CheckSuite(
            spec.options(),
            retention.writeDigests(),
            retention.acknowledgedWrites(),
            violation -> onViolation(target, violation));
    verdicts.add(target, checks);
    checkedTargets.add(new CheckedTarget(target, spec.options(), checks, spec.data()));
    return checks;
  }

  private void start() {

    List<TimelineEntry> entries = new ArrayList<>(scenario.timeline());
    if (scenario.hasNoise()) {
      cluster.deployments().forEach(each -> entries.addAll(each.routineEvents()));
    }
    nemesis.schedule(entries);
    cluster.clocks().start();
    for (Cluster.Host host : cluster.hosts()) {
      if (!cluster.isOutside(host.id())) {
        host.actor().tell(new NodeActor.Start());
      }
    }
    observers.onSpanBoundary(0);
    stops.notifyObservers(0);
    performDue(0);
  }

  /** The current virtual time; all events due by then have run. */
  public long nowNanos() {
    return nowNanos;
  }

  /** The end time, unless an invariant is violated or the listener ends the run earlier. */
  public long endNanos() {
    return endNanos;
  }

  /** Whether the run has reached its end or stopped at an invariant violation. */
  public boolean isFinished() {
    return violated || nowNanos >= endNanos;
  }

  /**
   * Advances to a time, or to the end of the run if that is earlier.
   *
   * @param nanos not before {@link #nowNanos}
   */
  public void advanceTo(long nanos) {
    while (nowNanos < nanos && !isFinished()) {
      long stop = stops.after(stopNanos);
      long next = Math.min(Math.min(stop, nanos), nextCommandNanos());
      if (!runUntil(next)) {
        return;
      }
      if (next == stop) {
        stopNanos = stop;
        onStop(stop);
        stops.notifyObservers(stop);
        if (stop % Checkpoint.INTERVAL_NANOS == 0 && listener.endsRun(stop)) {
          endNanos = stop;
        }
      }
      performDue(next);
    }
  }

  /**
   * Executes an operator command at the current time.
   *
   * @return the command's ID in the trace
   * @throws FaultSyntaxException if the line is invalid, in which case it has no effect
   */
  public String perform(String line) throws FaultSyntaxException {
    check(!isFinished(), "the run ended at %d ns and cannot execute %s", nowNanos, line);
    FaultGrammar.parse(line);
    commands.add(performed, new TimedCommand(nowNanos, line));
    return execute(line);
  }

  /** The executed commands followed by the scheduled ones, in time order. */
  public List<TimedCommand> commands() {
    return List.copyOf(commands);
  }

  /** The number of commands executed so far. */
  public int performedCount() {
    return performed;
  }

  private String execute(String line) throws FaultSyntaxException {
    FaultScript script = FaultGrammar.parse(line);
    String id = commandId(performed++);
    cluster.queue().schedule(nowNanos, payload -> nemesis.inject(id, script), null);
    runUntil(nowNanos);
    return id;
  }

  private boolean runUntil(long nanos) {
    if (cluster.actors().runUntil(nanos)) {
      nowNanos = nanos;
      return true;
    }
    nowNanos = cluster.queue().nowNanos();
    checkpoint(nowNanos);
    return false;
  }

  private long nextCommandNanos() {
    return performed < commands.size() ? commands.get(performed).atNanos() : Long.MAX_VALUE;
  }

  private void performDue(long atNanos) {
    while (nextCommandNanos() == atNanos && !isFinished()) {
      String line = commands.get(performed).line();
      try {
        execute(line);
      } catch (FaultSyntaxException e) {
        // callers validate commands and report errors before they create the request
        throw new IllegalArgumentException(line + ": " + e.getMessage(), e);
      }
    }
  }

  private void subscribeObservers() {
    for (CheckedTarget each : checkedTargets) {
      cluster.history(each.target()).observe(each.checks());
    }
    WorkloadTarget.all().forEach(each -> cluster.history(each.name()).observe(observers));
    timeline.listenTo(cluster.trace());
    cluster.deployments().forEach(each -> each.narrate(timeline));
    observers.listenTo(cluster.trace());
    listener.traceListener().ifPresent(cluster.trace()::listen);
    if (observers.observesSteps()) {
      cluster.deployments().forEach(each -> cluster.observe(each.members(), observers));
    }
  }

  private void onStop(long atNanos) {
    boolean isWholeSecond = atNanos % Checkpoint.INTERVAL_NANOS == 0;
    if (isWholeSecond) {
      cluster.operatingSystems().forEach(OperatingSystem::onSecond);
    }
    if (isWholeSecond || atNanos == endNanos) {
      observers.onSample(atNanos);
      trackConvergence(atNanos);
      cluster.deployments().forEach(Deployment::compact);
    }
    observers.onSpanBoundary(atNanos);
    if (isWholeSecond || atNanos == endNanos) {
      checkpoint(atNanos);
    }
  }

  private void checkpoint(long atNanos) {
    listener.onCheckpoint(
        new Checkpoint(atNanos, cluster.trace().eventCount(), cluster.trace().hash()));
  }

  private void trackConvergence(long atNanos) {
    if (converging.isEmpty()) {
      return;
    }
    long faultNanos = observers.recovery().lastFaultNanos();
    boolean nowDisturbed = nemesis.isDisrupting();
    if (nowDisturbed && !disturbed) {
      converging.forEach(each -> each.checks().onDisturbed(atNanos));
    } else if (!nowDisturbed && faultNanos > healedNanos) {
      // This also covers a one-time fault, or one that ended between two samples.
      healedNanos = faultNanos;
      converging.forEach(each -> each.checks().onHealed(faultNanos));
    }
    disturbed = nowDisturbed;
    for (CheckedTarget each : converging) {
      if (each.checks().awaitsConvergence()) {
        each.checks().lookAt(atNanos, each.view());
      }
    }
  }

  private void onViolation(String target, Violation violation) {
    Invariant invariant = invariant(violation);
    verdicts.onViolation(invariant);
    if (!invariant.isAlwaysJudged() && !isNamed(invariant, target)) {
      return; // an optional invariant that no expectation names is counted but not listed
    }
    boolean fatal = isFatal(invariant);
    timeline.onViolation(violation);
    violationCount++;
    if (violations.size() < MAX_VIOLATIONS) {
      violations.add(
          new ViolationReport(
              violation.atNanos(),
              violation.invariant(),
              violation.evidence().isEmpty()
                  ? violation.detail()
                  : violation.detail() + "\n" + violation.evidence(),
              fatal && !violated ? LastEvents.of(cluster.trace()) : List.of()));
    }
    if (fatal) {
      violated = true;
      cluster.actors().halt();
    }
  }

  /** A violation ends the run, unless the scenario expects or tolerates it. */
  private boolean isFatal(Invariant invariant) {
    return !tolerated.contains(invariant) && invariant.isAlwaysJudged();
  }

  /** Whether an expectation names an invariant for a target. */
  private boolean isNamed(Invariant invariant, String target) {
    for (Expectation expectation : scenario.expect()) {
      if (expectation.probe() instanceof Probe.OfInvariant probe
          && probe.invariant() == invariant
          && checkedTargetOf(expectation).orElse(target).equals(target)) {
        return true;
      }
    }
    return false;
  }

  private Optional<String> checkedTargetOf(Expectation expectation) {
    return checkedByWorkload.computeIfAbsent(
        expectation.workload(), name -> StoreUse.checkedTarget(name, scenario));
  }

  private static Invariant invariant(Violation violation) {
    for (Invariant invariant : Invariant.values()) {
      if (invariant.label().equals(violation.invariant())) {
        return invariant;
      }
    }
    throw new AssertionError("no invariant " + violation.invariant());
  }

  /**
   * Evaluates the run in its current state; call it once, when the run is finished or abandoned.
   */
  public Report report() {
    long atNanos = cluster.queue().nowNanos();
    boolean stopped = violated;
    if (!stopped) {
      checkedTargets.forEach(each -> each.checks().finish(atNanos, each.view()));
    }
    List<Report.ExpectationResult> results = observers.evaluate(stopped, atNanos);
    boolean met = results.stream().noneMatch(Report.ExpectationResult::failsTheRun);
    Map<String, Number> measures = observers.measures(atNanos);
    for (CheckReport report : verdicts.all()) {
      measures.merge(
          report.checker() + "-violations",
          report.violationCount(),
          (one, other) -> one.longValue() + other.longValue());
      long unchecked = (long) verdicts.beyondRetention(report.checker());
      if (unchecked > 0) {
        measures.put(report.checker() + "-" + CheckSuite.BEYOND_RETENTION, unchecked);
      }
    }
    return new Report(
        scenario.name(),
        request.seed(),
        met && !violated ? Report.Verdict.PASSED : Report.Verdict.FAILED,
        cluster.trace().hash(),
        atNanos,
        cluster.trace().eventCount(),
        cluster.queue().ranCount(),
        results,
        violationCount,
        violations,
        observers.criteria(!stopped, atNanos, performedIds()),
        measures,
        timeline.entries(atNanos),
        scenario.model(),
        scenario.assumptions(),
        SampleWarnings.of(cluster));
  }

  /** The trace ID of the operator command with this index. */
  public static String commandId(int number) {
    return COMMAND_PREFIX + number;
  }

  /** Whether an entry of the trace is an operator's command. */
  public static boolean isCommandId(String entry) {
    return entry.matches(COMMAND_PREFIX + "\\d+");
  }

  private List<String> performedIds() {
    return IntStream.range(0, performed).mapToObj(Run::commandId).toList();
  }

  @Override
  public void close() {
    cluster.actors().close();
  }

  /** Estimated heap usage of everything that grows in this run and its observers. */
  public long estimatedBytes() {
    return cluster.estimatedBytes()
        + observers.estimatedBytes()
        + stops.estimatedBytes()
        + checkedTargets.stream().mapToLong(each -> each.checks().estimatedBytes()).sum();
  }
}
