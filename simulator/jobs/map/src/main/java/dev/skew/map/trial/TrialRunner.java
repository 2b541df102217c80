package dev.skew.map.trial;

import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.Evidence;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.adopt.RuleView;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.monitor.RunTelemetry;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.runs.job.RunCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Simulates a trial, unless it is in the cache, and evaluates rule sets on its telemetry. An
 * instance serves one tuning. Thread-safe.
 */
public final class TrialRunner {

  /** The most by which a routine run is extended for an alert that is still pending. */
  private static final long MAX_EXTENSION_MILLIS = 65 * 60_000;

  /** An evaluated run, with its entry of the cache unless it is too large for one. */
  private record Result(TrialOutcome outcome, Optional<byte[]> entry) {}

  private final RunSources sources;
  private final List<RuleEvaluator> evaluators;
  private final BiPredicate<Rule.Alerting, TuningTrial> isLeftOut;
  private final SharedInputs shared = new SharedInputs();
  private final Map<String, Boolean> demand = new ConcurrentHashMap<>(); // never iterated

  /**
   * @param isLeftOut whether an alert is not evaluated in a trial
   */
  public TrialRunner(
      RunSources sources,
      List<RuleEvaluator> evaluators,
      BiPredicate<Rule.Alerting, TuningTrial> isLeftOut) {
    this.sources = sources;
    this.evaluators = evaluators;
    this.isLeftOut = isLeftOut;
  }

  public List<RuleEvaluator> evaluators() {
    return evaluators;
  }

  /** A routine run that ends with a pending alert is repeated until that alert could have fired. */
  public TrialOutcome run(TuningTrial trial) {
    return run(trial, outcome -> Optional.empty());
  }

  /**
   * Runs a trial whose fault may have to last longer.
   *
   * @param longer gives the same trial with a longer fault, if an outcome calls for it
   */
  public TrialOutcome run(TuningTrial trial, Function<TrialOutcome, Optional<TuningTrial>> longer) {
    Function<TuningTrial, SimulatedRun> simulation = new Simulations()::of;
    TrialOutcome outcome = outcomeOf(trial, simulation).counted();
    return extended(trial, outcome)
        .or(() -> longer.apply(outcome))
        .map(each -> outcomeOf(each, simulation))
        .orElse(outcome);
  }

  private Optional<TuningTrial> extended(TuningTrial trial, TrialOutcome outcome) {
    long extension =
        trial.event().isPresent() && outcome.defect().isEmpty() ? extensionMillis(outcome) : 0;
    return extension == 0
        ? Optional.empty()
        : Optional.of(trial.withDuration(trial.scenario().duration().plusMillis(extension)));
  }

  private long extensionMillis(TrialOutcome outcome) {
    long extension = 0;
    for (RuleRuns rule : RuleRuns.ofUser(evaluators, List.of())) {
      for (ConditionPeriod each : rule.in(outcome).episodes(rule.candidates().own())) {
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
    if (trial.scenario().history().isZero()) {
      return List.of();
    }
    RunCache cache = sources.cache();
    Optional<String> key = keyOf("warnings", trial);
    Optional<Packed.In> stored = key.flatMap(cache::read).map(Packed.In::new);
    if (stored.isPresent()) {
      return stored.get().list(stored.get()::text);
    }
    TuningTrial simulated = trial.shortcut().map(each -> each.applyTo(trial)).orElse(trial);
    List<String> warnings = Calibration.warningsOf(simulated.request());
    Packed.Out out = new Packed.Out();
    key.ifPresent(each -> cache.write(each, out.list(warnings, out::text).toBytes()));
    return warnings;
  }

  /** Everything that determines a run, except the metrics in demand. */
  private Optional<String> keyOf(String kind, TuningTrial trial) {
    return shared.keyOf(
        kind,
        trial.request(),
        trial.fault().map(NamedFault::kind),
        trial.event().map(each -> List.of(each.fromMillis(), each.missedScrapes())),
        trial.shortcut(),
        trial.variant());
  }

  /** Does a run for another process, and returns its entry. Empty if the run would differ here. */
  public Optional<byte[]> runFor(TrialOrder order) {
    return keyOf("run", order.trial())
        .filter(order.digest()::equals)
        .flatMap(key -> resultOf(order.trial(), key, new Simulations()::of).entry());
  }

  private TrialOutcome outcomeOf(
      TuningTrial trial, Function<TuningTrial, SimulatedRun> simulation) {
    boolean sharesRuns =
        !sources.cache().equals(RunCache.NONE) || !sources.remote().equals(RemoteRuns.NONE);
    Optional<String> key = sharesRuns ? keyOf("run", trial) : Optional.empty();
    return key.isPresent()
        ? resultOf(trial, key.get(), simulation).outcome()
        : evaluate(trial, simulation.apply(trial), new KnownBehaviors());
  }

  /** A run that needs no work is returned even if the tuning must stop. */
  private Result resultOf(
      TuningTrial trial, String key, Function<TuningTrial, SimulatedRun> simulation) {
    Optional<byte[]> stored = sources.cache().read(key).filter(bytes -> bytes.length > 0);
    Result result =
        stored
            .flatMap(bytes -> fromEntry(trial, bytes))
            .or(() -> fromRemote(trial, key))
            .orElseGet(() -> fromSimulation(trial, simulation.apply(trial)));

    // An empty entry replaces a stored run that lacks history which the rules now read.
    byte[] none = {};
    if (!Arrays.equals(result.entry().orElse(none), stored.orElse(none))) {
      sources.cache().write(key, result.entry().orElse(none));
      sources.stopIfRequired();
    }
    return result;
  }

  /** Returns empty if the entry lacks series or history that the rules read. */
  private Optional<Result> fromEntry(TuningTrial trial, byte[] bytes) {
    CacheEntry entry = CacheEntry.read(bytes);
    Optional<SimulatedRun> run = entry.run(trial, this::isInDemand);
    if (run.isEmpty()) {
      return Optional.empty();
    }
    TrialOutcome outcome = evaluate(trial, run.get(), entry.behaviors());
    if (!run.get().telemetry().isComplete()) {
      return Optional.empty();
    }
    return Optional.of(
        new Result(outcome, Optional.of(entry.behaviors().hasNew() ? entry.toBytes() : bytes)));
  }

  private Optional<Result> fromRemote(TuningTrial trial, String key) {
    sources.stopIfRequired();
    return sources
        .remote()
        .run(new TrialOrder(trial, key).toBytes())
        .flatMap(bytes -> fromEntry(trial, bytes));
  }

  private Result fromSimulation(TuningTrial trial, SimulatedRun run) {
    KnownBehaviors behaviors = new KnownBehaviors();
    TrialOutcome outcome = evaluate(trial, run, behaviors);
    return new Result(
        outcome,
        run.telemetry().isComplete()
            ? Optional.of(CacheEntry.of(run, behaviors).toBytes())
            : Optional.empty());
  }

  /**
   * Simulates a trial, and then any longer version of it unless the first reached a steady state.
   */
  private final class Simulations {
    private Optional<Function<Duration, SimulatedRun>> steady = Optional.empty();

    SimulatedRun of(TuningTrial trial) {
      sources.stopIfRequired();
      if (steady.isPresent()) {
        return steady.get().apply(trial.scenario().duration());
      }
      TrialSimulation.Finished finished =
          TrialSimulation.run(
              trial, TrialRunner.this::isInDemand, shared, sources.stoppableRunner());
      steady = finished.continuedFor();
      return finished.run();
    }
  }

  private boolean isInDemand(String metric) {
    return demand.computeIfAbsent(
        metric, name -> evaluators.stream().anyMatch(each -> each.reads(name)));
  }

  private TrialOutcome evaluate(TuningTrial trial, SimulatedRun run, KnownBehaviors known) {
    RunTelemetry telemetry = run.telemetry();
    long start = telemetry.startMillis();
    long end = start + run.millis();
    boolean isContinued = run.simulatedUntilMillis() < run.millis();
    Map<String, Long> scrapes = shared.scrapeMillisByJob(trial.scenario());
    TimeRange range = new TimeRange(start, end - (isContinued ? trial.recoveryMillis() : 0));
    Episodes episodes = TrialOutcome.episodesOf(run.faultWindows(), trial.event(), start);
    boolean hasDuplicates =
        trial.event().flatMap(TuningTrial.Event::aimed).stream()
            .anyMatch(each -> each.source().blame() == CatalogEvent.Blame.ERRORS);
    Function<RuleView, RunSeries> inputs =
        view -> {
          RuleSetup setup =
              telemetry.hindsight(view.groups(), scraped -> view.source(scraped, telemetry));
          return new RunSeries(
              setup,
              view.labels(telemetry.series(), telemetry),
              scrapes,
              new Evidence(setup.source(), range, episodes),
              end,
              telemetry.silences(),
              hasDuplicates);
        };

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
        run.unresolved(),
        run.simulatedUntilMillis(),
        run.strains(),
        List.of());
  }
}
