package dev.skew.map.schedule;

import static dev.skew.kernel.Checks.check;

import dev.skew.map.coverage.Completion;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FailureReader;
import dev.skew.map.coverage.FaultAccounting;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultRun;
import dev.skew.map.coverage.Harm;
import dev.skew.map.coverage.MapPreview;
import dev.skew.map.coverage.MapStage;
import dev.skew.map.coverage.MappedRules;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.plan.SystemVariants;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Seeds;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TrialRunner;
import dev.skew.map.trial.TuningTrial;
import dev.skew.map.trial.Variant;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.tune.ApplicableFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The fault runs and idle runs of a coverage map in progress, in the order of the {@linkplain
 * MapStage stages}. Only {@link #run} is thread-safe.
 */
public final class MapRuns {

  private final TuningPlan plan;
  private final SystemPlanner planner;
  private final MappedRules rules;
  private final RunOrder order;

  /** Whether the user has named the faults, which then all run regardless of earlier outcomes. */
  private final boolean runsAll;

  private final MapMethod method;
  private final CountedRunner runner;
  private final SystemVariants variants;
  private final long firstSeed;

  /** The trials that have not been handed out. */
  private final List<TuningTrial> remaining;

  /** The faults whose deferred seeds must run. */
  private final Set<String> inDoubt = new TreeSet<>();

  /** The runs of each fault: at most one for each seed. */
  private final Map<String, List<FaultRun>> runs = new TreeMap<>();

  /** For each fault that has no result for all its runs yet, how many of them it waits for. */
  private final Map<String, Integer> awaited = new LinkedHashMap<>();

  /** The runs from which each fault has its result. */
  private final Map<String, List<FaultRun>> settled = new TreeMap<>();

  /** The trial of the first seed of each fault that has been handed out, but has no result yet. */
  private final Map<String, TuningTrial> firstTrials = new TreeMap<>();

  /**
   * The reruns that the provisional results wait for. Other threads read those of the batch that
   * they run.
   */
  private final Map<String, FaultReruns> reruns = new ConcurrentSkipListMap<>();

  private MapStage stage = MapStage.LOSSES;
  private int runsDone;
  private final Map<String, Failure> gaps = new LinkedHashMap<>();
  private final Map<String, TuningTrial> examples = new TreeMap<>();

  /**
   * The runs without a fault. Other threads read the map, so it is replaced instead of changed.
   * Never iterated.
   */
  private volatile Map<TrialOutcome.Key, TrialOutcome> idle = Map.of();

  /**
   * @param trials all fault runs and idle runs that may be needed
   */
  public MapRuns(TuningPlan plan, Seeds seeds, List<TuningTrial> trials, TrialRunner runner) {
    this.plan = plan;
    this.runner = new CountedRunner(runner);
    this.planner = plan.systemPlanner().orElseThrow();
    this.rules = MappedRules.planned(RuleRuns.TUNED, planner.rules().current(), plan.adoption());
    this.order = new RunOrder(planner, plan.faults().toList());
    this.variants = planner.variants();
    this.firstSeed = seeds.first();
    this.runsAll = !plan.named().isEmpty();
    this.remaining = new ArrayList<>(trials);

    MapMethod.Exhaustive whole = new MapMethod.Exhaustive(order, this.runner);
    TuningTrial firstIdle = trials.stream().filter(TuningTrial::isIdle).findFirst().orElseThrow();
    this.method =
        plan.shortcuts()
            .<MapMethod>map(each -> new QuickMethod(whole, each, firstIdle, seeds))
            .orElse(whole);
  }

  /** The stage that it is working on. */
  public MapStage stage() {
    return stage;
  }

  /** The next batch, once all outcomes of the previous one were added. */
  public List<TuningTrial> takeDue(List<TrialOutcome> outcomes) {
    Set<String> names = order.next(outcomes);
    if (stage == MapStage.LOSSES) {
      List<TuningTrial> losses = takeFaultRuns(names, order::isTotalLoss);
      if (!losses.isEmpty()) {
        return losses;
      }
      stage = MapStage.PROVISIONAL;
    }
    List<TuningTrial> faults = takeFaultRuns(names, name -> true);
    if (!faults.isEmpty()) {
      return faults;
    }
    stage = MapStage.COMPLETE;
    return reruns.keySet().stream()
        .sorted(order.worstFirst())
        .map(name -> rerunsOf(name).trial())
        .toList();
  }

  /**
   * The faults that are likely to do the most harm come first. The seeds of a fault are adjacent,
   * so that its result is known early.
   *
   * @param names the faults that are due for their first seeds
   */
  private List<TuningTrial> takeFaultRuns(Set<String> names, Predicate<String> isOfStage) {
    Predicate<TuningTrial> isDue =
        trial ->
            trial.isIdle()
                || (isOfStage.test(trial.label())
                    && (isDeferred(trial)
                        ? inDoubt.contains(trial.label())
                        : runsAll || names.contains(trial.label())));
    List<TuningTrial> faults =
        remaining.stream()
            .filter(isDue.and(trial -> !trial.isIdle()))
            .sorted(Comparator.comparing(TuningTrial::label, order.worstFirst()))
            .map(this::asFirstRun)
            .toList();

    List<TuningTrial> batch = new ArrayList<>(longerIdleRuns());
    remaining.stream().filter(TuningTrial::isIdle).forEach(batch::add);
    batch.addAll(faults);
    faults.forEach(trial -> awaited.merge(trial.label(), 1, Integer::sum));
    faults.stream()
        .filter(trial -> trial.seed() == firstSeed)
        .forEach(trial -> firstTrials.put(trial.label(), trial));
    remaining.removeIf(isDue);
    return batch;
  }

  /**
   * Takes the due trials once the map and the routine events have run, when verdicts can need
   * further seeds.
   */
  public List<TuningTrial> takeDueForVerdicts(List<TrialOutcome> outcomes) {
    inDoubt.addAll(method.neededForVerdicts(runs, outcomes));
    return takeDue(outcomes);
  }

  private boolean isDeferred(TuningTrial trial) {
    return method.defersSeeds() && trial.isHeldOut();
  }

  private TuningTrial asFirstRun(TuningTrial trial) {
    ApplicableFault fault = planner.faults().named(trial.label());
    return trial.withDuration(planner.timing().firstRunDuration(fault));
  }

  /** For each seed with an alert after the end of its idle run, an idle run that is long enough. */
  private Collection<TuningTrial> longerIdleRuns() {
    Map<Long, TuningTrial> bySeed = new TreeMap<>();
    List<FaultRun> shortestFirst =
        runs.values().stream()
            .flatMap(List::stream)
            .filter(this::needsLongerIdleRun)
            .sorted(Comparator.comparingLong(FaultRun::millis))
            .toList();
    for (FaultRun run : shortestFirst) {
      TuningTrial trial = run.idleAmong(idle).trial().orElseThrow();
      bySeed.put(
          trial.seed(), trial.withDuration(Duration.ofMillis(run.outcome().durationMillis())));
    }
    return bySeed.values();
  }

  private boolean needsLongerIdleRun(FaultRun run) {
    return planner.rules().versions().keySet().stream()
        .anyMatch(set -> run.firesAfter(set, run.idleAmong(idle)));
  }

  public void prepare() {
    method.prepare();
  }

  /** A trial that is handed out again gives its earlier outcome with the reruns of its fault. */
  public TrialOutcome run(TuningTrial trial) {
    return awaitsReruns(trial) ? rerunsOf(trial.label()).run() : method.run(trial, idle);
  }

  /** Whether an outcome of a trial replaces an earlier one. */
  public boolean awaitsReruns(TuningTrial trial) {
    return trial.fault().isPresent()
        && trial.seed() == firstSeed
        && reruns.containsKey(trial.label());
  }

  private FaultReruns rerunsOf(String name) {
    return Objects.requireNonNull(reruns.get(name), name);
  }

  /** The runs that the added outcomes took, including repeats and reruns. */
  public int runsDone() {
    return runsDone;
  }

  /** An estimate of the runs that it needs besides one for each trial that it has handed out. */
  public int furtherRuns() {
    int forReruns = reruns.values().stream().mapToInt(FaultReruns::fewestRuns).sum();
    return stage == MapStage.COMPLETE
        ? forReruns - reruns.size()
        : forReruns + (int) remaining.stream().filter(trial -> !isDeferred(trial)).count();
  }

  public Optional<Variant> variantWith(List<SettingValue> values) {
    return variants.with(values);
  }

  /**
   * Notes an outcome, and the results that it makes final.
   *
   * @param outcomes all so far, including this one
   */
  public void add(TrialOutcome outcome, List<TrialOutcome> outcomes) {
    TuningTrial trial = outcome.trial().orElseThrow();
    runsDone += runner.collect(trial.label());
    if (outcome.isIdle()) {
      idle = TrialOutcome.idleRuns(outcomes);
    } else if (awaitsReruns(trial)) {
      addReruns(new FaultRun(outcome), outcomes);
    } else if (outcome.fault().isPresent()) {
      FaultRun run = new FaultRun(outcome);
      check(
          awaited.merge(run.name(), -1, Integer::sum) >= 0, "%s ran without being due", run.name());
      runs.computeIfAbsent(run.name(), name -> new ArrayList<>()).add(run);
    }

    for (String name : List.copyOf(awaited.keySet())) {
      List<FaultRun> own = runs.getOrDefault(name, List.of());
      if (awaited.getOrDefault(name, 0) == 0 && own.stream().noneMatch(this::needsLongerIdleRun)) {
        awaited.remove(name);
        if (own.size() == 1 && method.needsMoreSeeds(own.get(0), own.get(0).idleAmong(idle))) {
          inDoubt.add(name);
        } else {
          planReruns(name, own);
          settle(List.copyOf(own), outcomes);
        }
      }
    }
  }

  /** A fault has reruns only once, although a verdict can give it a further seed. */
  private void planReruns(String name, List<FaultRun> own) {
    TuningTrial trial = firstTrials.remove(name);
    if (trial != null) {
      FaultReruns due =
          new FaultReruns(planner, variants, method, idle, trial, own.get(0).outcome());
      if (due.fewestRuns() > 0) {
        reruns.put(name, due);
      }
    }
  }

  private void addReruns(FaultRun first, List<TrialOutcome> outcomes) {
    List<FaultRun> own = Objects.requireNonNull(runs.get(first.name()));
    check(own.get(0).outcome().key().equals(first.outcome().key()), "seeds out of order");
    own.set(0, first);
    reruns.remove(first.name());
    settle(List.copyOf(own), outcomes);
  }

  /** Records the result of a fault. A further seed can make it a gap, but never closes one. */
  private void settle(List<FaultRun> own, List<TrialOutcome> outcomes) {
    String name = own.get(0).name();
    settled.put(name, own);
    FaultResult result = readerOf(outcomes).read(planner.faults().named(name), own, List.of());
    boolean counts = plan.whyUncounted(result.fault()).isEmpty();
    if (counts && result.outcome() == FaultResult.Outcome.GAP && !reruns.containsKey(name)) {
      gaps.put(name, result.failure().orElseThrow());
    }
    FaultRun example = own.stream().filter(this::showsGap).findFirst().orElse(own.get(0));
    examples.put(name, example.outcome().trial().orElseThrow());
  }

  private FailureReader readerOf(List<TrialOutcome> outcomes) {
    return new FailureReader(planner.components(), outcomes, rules, List.of());
  }

  /** What it lacks if it stops now. */
  public Completion unfinished() {
    return new Completion(/* isPartial= */ true, reruns.keySet());
  }

  /** The results of a stage that it has finished. */
  public MapPreview preview(MapStage finished, List<TrialOutcome> outcomes) {
    FailureReader reader = readerOf(usableAmong(outcomes));
    return new MapPreview(
        finished,
        new FaultAccounting(plan.mapFaults(), planner.representatives(), reader, unfinished())
            .results(plan::whyUncounted).stream()
                .filter(each -> finished != MapStage.LOSSES || order.isTotalLoss(each.name()))
                .toList());
  }

  private boolean showsGap(FaultRun run) {
    return run.isValid()
        && run.countedHarm(planner.faults().named(run.name())).level() == Harm.Level.LASTING
        && !run.pages(RuleRuns.TUNED, run.idleAmong(idle));
  }

  public List<Failure> gaps() {
    return List.copyOf(gaps.values());
  }

  /** The outcomes that a map can use although it is unfinished. */
  public List<TrialOutcome> usableAmong(List<TrialOutcome> outcomes) {
    Stream<TrialOutcome> faults =
        settled.values().stream().flatMap(List::stream).map(FaultRun::outcome);
    return Stream.concat(outcomes.stream().filter(each -> each.fault().isEmpty()), faults).toList();
  }

  public Map<String, TuningTrial> examples() {
    return Collections.unmodifiableMap(examples);
  }
}
