package dev.skew.alerts.trial;

import dev.skew.alerts.trial.TrialOutcome.FaultWindow;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.monitor.RunTelemetry;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.sampling.Sampling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a trial, unless it is in the cache, and evaluates rule sets on its telemetry.
 * Thread-safe.
 *
 * @param isLeftOut whether an alert is not evaluated in a trial
 */
public record TrialRunner(
    SimulationRunner runner,
    List<RuleEvaluator> evaluators,
    BiPredicate<Rule.Alerting, TuningTrial> isLeftOut,
    RunCache cache) {

  /** The most by which a routine run is extended for an alert that is still pending. */
  private static final long MAX_EXTENSION_MILLIS = 65 * 60_000;

  private static final long MINUTE_NANOS = 60 * SimTime.SECOND;

  public TrialRunner(SimulationRunner runner, List<RuleEvaluator> evaluators) {
    this(runner, evaluators, (rule, trial) -> false, RunCache.NONE);
  }

  /** A routine run that ends with a pending alert is repeated until that alert could have fired. */
  public TrialOutcome run(TuningTrial trial) {
    TrialOutcome outcome = outcomeOf(trial).counted();
    long extension =
        trial.event().isPresent() && outcome.defect().isEmpty() ? extensionMillis(outcome) : 0;
    return extension == 0
        ? outcome
        : outcomeOf(trial.withDuration(trial.scenario().duration().plusMillis(extension)));
  }

  private long extensionMillis(TrialOutcome outcome) {
    long extension = 0;
    for (RuleRuns rule : RuleRuns.ofUser(evaluators, List.of())) {
      for (Episode each : rule.in(outcome).episodes(rule.candidates().own())) {
        long left = rule.rule().forMillis() - each.millis();
        long needed = left + 2 * rule.candidates().group().intervalMillis() + 60_000;
        if (each.isUnfinished() && left >= 0 && needed <= MAX_EXTENSION_MILLIS) {
          extension = Math.max(extension, needed);
        }
      }
    }
    return extension;
  }

  /** The doubts about the history of a trial, which take a simulation to find. */
  public List<String> historyWarnings(TuningTrial trial) {
    Optional<String> key =
        trial.scenario().history().isZero() ? Optional.empty() : keyOf("warnings", trial);
    Optional<Packed.In> stored = key.flatMap(cache::read).map(Packed.In::new);
    if (stored.isPresent()) {
      return stored.get().list(stored.get()::text);
    }
    List<String> warnings = Calibration.warningsOf(trial.request());
    Packed.Out out = new Packed.Out();
    key.ifPresent(each -> cache.write(each, out.list(warnings, out::text).toBytes()));
    return warnings;
  }

  /** Everything that determines a run, except the metrics in demand. */
  private Optional<String> keyOf(String kind, TuningTrial trial) {
    return cache.equals(RunCache.NONE)
        ? Optional.empty()
        : RunKey.of(
            kind,
            trial.request(),
            trial.fault().map(NamedFault::kind),
            trial.event().map(each -> List.of(each.fromMillis(), each.missedScrapes())));
  }

  private TrialOutcome outcomeOf(TuningTrial trial) {
    Predicate<String> demand =
        name -> evaluators.stream().anyMatch(each -> each.demand().test(name));
    Optional<String> key = keyOf("run", trial);
    Optional<SimulatedRun> stored =
        key.flatMap(cache::read)
            .filter(bytes -> bytes.length > 0)
            .flatMap(bytes -> SimulatedRun.read(bytes, trial, demand));
    if (stored.isPresent()) {
      TrialOutcome outcome = evaluate(trial, stored.get());
      if (stored.get().telemetry().isComplete()) {
        return outcome;
      }
    }
    SimulatedRun run = simulate(trial, demand);
    TrialOutcome outcome = evaluate(trial, run);
    if (run.telemetry().isComplete()) {
      key.ifPresent(each -> cache.write(each, run.toBytes()));
    } else if (stored.isPresent()) {
      cache.write(key.orElseThrow(), new byte[0]); // the stored run lacks history that is read
    }
    return outcome;
  }

  private SimulatedRun simulate(TuningTrial trial, Predicate<String> demand) {
    Monitoring monitoring = trial.monitoring();
    RunTelemetry.Recorder recorder = new RunTelemetry.Recorder(trial.request(), monitoring, demand);
    TrialListener listener = new TrialListener(trial, monitoring);
    long nanos = runner.run(trial.request(), listener).virtualNanos();
    Optional<String> defect =
        nanos >= trial.scenario().duration().toNanos()
            ? trial.event().flatMap(each -> listener.defect(each, nanos))
            : trial.event().map(each -> "an invariant was violated");
    return new SimulatedRun(
        recorder.finish(),
        nanos,
        listener.faultWindows(),
        defect,
        listener.requests,
        listener.sampling.unresolved());
  }

  private TrialOutcome evaluate(TuningTrial trial, SimulatedRun run) {
    RunTelemetry telemetry = run.telemetry();
    long start = trial.scenario().start().toEpochMilli();
    long event = start + trial.event().map(TuningTrial.Event::fromMillis).orElse(0L);
    Map<String, Long> scrapes = RunCoverage.scrapeMillisByJob(trial.scenario());
    Function<RuleView, RunSeries> inputs =
        view ->
            new RunSeries(
                telemetry.hindsight(view.groups(), scraped -> view.source(scraped, telemetry)),
                view.labels(telemetry.series(), telemetry),
                scrapes,
                start,
                event,
                start + run.millis());
    Map<AlertDefinition, AlertBehavior> known = new HashMap<>(); // never iterated
    List<TrialOutcome.RuleSetResult> results = new ArrayList<>();
    for (RuleEvaluator each : evaluators) {
      results.add(each.evaluate(rule -> isLeftOut.test(rule, trial), inputs, known));
    }
    return new TrialOutcome(
        Optional.of(trial),
        run.millis(),
        run.nanos() >= trial.scenario().duration().toNanos(),
        run.faultWindows(),
        results,
        run.defect(),
        run.requests(),
        run.unresolved());
  }

  /** Adds ground truth to monitoring: when faults were present, and whether an event was benign. */
  private static final class TrialListener implements RunListener {

    private final TuningTrial trial;
    private final Monitoring monitoring;
    private final DrillMonitor truth;
    private final List<FaultEvent> commands = new ArrayList<>();
    private final Map<String, Long> clearedNanos = new HashMap<>();
    private final RequestCounts requests = new RequestCounts(SimulatedRun.PERIOD_MILLIS);
    private @Nullable HealthSampler signs;
    private Sampling sampling = Sampling.NONE;

    TrialListener(TuningTrial trial, Monitoring monitoring) {
      this.trial = trial;
      this.monitoring = monitoring;
      this.truth = new DrillMonitor(trial.request());
    }

    @Override
    public Optional<TraceListener> traceListener() {
      if (trial.isIdle()) {
        return Optional.empty();
      }
      TraceListener incidents = truth.traceListener().orElseThrow();
      return Optional.of(
          (atNanos, event) -> {
            if (event instanceof FaultEvent command) {
              commands.add(command);
              track(atNanos, command);
              incidents.onTraceEvent(atNanos, event);
            }
          });
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      List<Onlooker> all = new ArrayList<>(monitoring.onlookers(cluster));
      sampling = cluster.sampling();
      cluster.observeCompletions(requests::onCompleted);
      if (trial.fault().isPresent()) {
        all.addAll(truth.onlookers(cluster));
      } else if (trial.event().isPresent()) {
        signs = HealthSampler.of(cluster); // counts responses without being polled
      }
      return all;
    }

    List<FaultWindow> faultWindows() {
      return truth.faults().stream()
          .filter(each -> trial.fault().orElseThrow().kind().equals(each.what()))
          .map(this::faultWindow)
          .toList();
    }

    private void track(long atNanos, FaultEvent event) {
      if (event instanceof FaultEvent.Cleared) {
        clearedNanos.put(event.entry(), atNanos);
      } else if (event instanceof FaultEvent.Injected
          && !FaultTypes.isInstantaneous(event.command())) {
        clearedNanos.put(event.entry(), Long.MAX_VALUE);
      }
    }

    /**
     * A fault is present until it is cleared, even if retries hide it from users. A clock error is
     * the exception, because NTP ends it.
     */
    private FaultWindow faultWindow(HiddenFault fault) {
      long cleared =
          fault.what().equals(FaultClass.CLOCK) ? 0 : clearedNanos.getOrDefault(fault.entry(), 0L);
      long recoveredNanos = Math.max(fault.resolvedNanos(), cleared);
      return new FaultWindow(
          millis(fault.startNanos()),
          millis(cleared == 0 ? recoveredNanos : cleared),
          millis(recoveredNanos));
    }

    private static long millis(long nanos) {
      return nanos == Long.MAX_VALUE ? nanos : nanos / SimTime.MILLISECOND;
    }

    /** Alerts on an event that causes a lasting outage are not false positives. */
    Optional<String> defect(TuningTrial.Event event, long endNanos) {
      if (!commands.isEmpty() && commands.stream().allMatch(FaultEvent.Refused.class::isInstance)) {
        return Optional.of("its commands were refused");
      }
      long eventNanos = event.fromMillis() * SimTime.MILLISECOND;
      boolean isOutage =
          signs != null
              && signs.successRatio(endNanos - 2 * MINUTE_NANOS, endNanos - MINUTE_NANOS / 2)
                  < 0.75 * signs.successRatio(0, eventNanos);
      return isOutage ? Optional.of("the cluster did not recover from it") : Optional.empty();
    }
  }
}
