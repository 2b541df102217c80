package dev.skew.alerts.advice;

import static dev.skew.kernel.Checks.check;

import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.coverage.FailureReader;
import dev.skew.alerts.coverage.FaultResult;
import dev.skew.alerts.coverage.FaultRun;
import dev.skew.alerts.coverage.Harm;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.rehearse.tune.ApplicableFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The fault runs and idle runs of a coverage map in progress. Only {@link #longer} is thread-safe.
 */
final class MapRuns {

  private final SystemPlanner planner;
  private final RunOrder order;

  /** Whether the user has named the faults, which then all run regardless of earlier outcomes. */
  private final boolean runsAll;

  private final long seeds;

  /** The runs of each fault that has no final result yet: at most one for each seed. */
  private final Map<String, List<FaultRun>> open = new LinkedHashMap<>();

  private final List<Failure> gaps = new ArrayList<>();
  private final Map<String, TuningTrial> examples = new TreeMap<>();

  /**
   * The runs without a fault. Other threads read the map, so it is replaced instead of changed.
   * Never iterated.
   */
  private volatile Map<TrialOutcome.Key, TrialOutcome> idle = Map.of();

  MapRuns(TuningPlan plan, Tuning.Seeds seeds) {
    this.planner = plan.systemPlanner().orElseThrow();
    this.order = new RunOrder(planner, plan.faults().toList());
    this.runsAll = !plan.named().isEmpty();
    this.seeds = seeds.last() - seeds.first() + 1;
  }

  /**
   * Removes the trials that are due from a list, and returns the next batch. The seeds of a fault
   * are adjacent, so that its result is known early.
   */
  List<TuningTrial> takeDue(List<TuningTrial> remaining, List<TrialOutcome> outcomes) {
    Set<String> names = order.next(outcomes);
    Predicate<TuningTrial> isDue =
        trial -> runsAll || trial.isIdle() || names.contains(trial.label());
    List<TuningTrial> batch = new ArrayList<>(longerIdleRuns());
    remaining.stream().filter(TuningTrial::isIdle).forEach(batch::add);
    remaining.stream()
        .filter(isDue.and(trial -> !trial.isIdle()))
        .sorted(Comparator.comparing(trial -> trial.fault().orElseThrow()))
        .forEach(trial -> batch.add(asFirstRun(trial)));
    remaining.removeIf(isDue);
    return batch;
  }

  private TuningTrial asFirstRun(TuningTrial trial) {
    ApplicableFault fault = planner.faults().named(trial.label());
    return trial.withDuration(planner.timing().firstRunDuration(fault));
  }

  /** For each seed with an alert after the end of its idle run, an idle run that is long enough. */
  private Collection<TuningTrial> longerIdleRuns() {
    Map<Long, TuningTrial> bySeed = new TreeMap<>();
    List<FaultRun> shortestFirst =
        open.values().stream()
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

  /** The same run with a longer fault, if that could change its result. */
  Optional<TuningTrial> longer(TrialOutcome outcome) {
    return order.longer(outcome, idle);
  }

  /**
   * Notes an outcome, and the results that it makes final.
   *
   * @param outcomes all so far, including this one
   */
  void add(TrialOutcome outcome, List<TrialOutcome> outcomes) {
    if (outcome.isIdle()) {
      idle = TrialOutcome.idleRuns(outcomes);
    } else if (outcome.fault().isPresent()) {
      FaultRun run = new FaultRun(outcome, planner.rules().presumed());
      check(!examples.containsKey(run.name()), "%s ran after its result was final", run.name());
      open.computeIfAbsent(run.name(), name -> new ArrayList<>()).add(run);
    }
    for (List<FaultRun> runs : List.copyOf(open.values())) {
      if (runs.size() == seeds && runs.stream().noneMatch(this::needsLongerIdleRun)) {
        settle(runs, outcomes);
      }
    }
  }

  /**
   * Records the final result of a fault. It is read without assumed bindings and suggested rules,
   * which are known only at the end and do not decide whether the fault is a gap.
   */
  private void settle(List<FaultRun> runs, List<TrialOutcome> outcomes) {
    String name = runs.get(0).name();
    open.remove(name);
    List<String> rules = planner.rules().current().names();
    FailureReader reader =
        new FailureReader(
            planner.components(),
            outcomes,
            RuleRuns.TUNED,
            planner.rules().current(),
            rules,
            Set.of(),
            List.of(),
            planner.rules().presumed());
    FaultResult result = reader.read(planner.faults().named(name), runs, List.of());
    if (result.outcome() == FaultResult.Outcome.GAP) {
      gaps.add(result.failure().orElseThrow());
    }
    FaultRun example = runs.stream().filter(this::showsGap).findFirst().orElse(runs.get(0));
    examples.put(name, example.outcome().trial().orElseThrow());
  }

  private boolean showsGap(FaultRun run) {
    return run.isValid()
        && run.harm().level() == Harm.Level.LASTING
        && !run.pages(RuleRuns.TUNED, run.idleAmong(idle));
  }

  List<Failure> gaps() {
    return List.copyOf(gaps);
  }

  Map<String, TuningTrial> examples() {
    return Collections.unmodifiableMap(examples);
  }
}
