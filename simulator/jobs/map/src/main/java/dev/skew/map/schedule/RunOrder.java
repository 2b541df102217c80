package dev.skew.map.schedule;

import dev.skew.map.coverage.FaultRun;
import dev.skew.map.coverage.Harm;
import dev.skew.map.plan.SystemPlanner;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides from earlier outcomes which faults of a team's system still need to run, and for how
 * long.
 *
 * <ol>
 *   <li>For the coverage map, each family of faults runs from its largest size downward, until a
 *       size does no harm.
 *   <li>For the verdicts, smaller sizes then run for each alert that has not detected a fault yet.
 *       A fault that is the smallest real incident always runs for the alerts that it is aimed at.
 * </ol>
 *
 * @param planned the faults that may run
 */
record RunOrder(SystemPlanner planner, List<PlannedFault> planned) {

  /** The names of the faults to run next; empty at the end. */
  Set<String> next(List<TrialOutcome> outcomes) {
    Map<String, List<FaultRun>> runs = FaultRun.byName(outcomes);
    Set<String> forMap = dueForMap(runs, TrialOutcome.idleRuns(outcomes));
    return forMap.isEmpty() ? dueForVerdicts(runs) : forMap;
  }

  boolean isTotalLoss(String name) {
    return planner.components().isTotalLoss(planner.faults().named(name));
  }

  /**
   * Orders the names of faults: total losses first, and then by the share of the requests that each
   * is likely to hurt.
   */
  Comparator<String> worstFirst() {
    Comparator<ApplicableFault> byLikelyHarm =
        Comparator.comparing(planner.components()::isTotalLoss)
            .thenComparing(each -> each.fault().hurtsUsers())
            .thenComparingDouble(each -> planner.components().share(each.component()))
            .thenComparingInt(each -> each.fault().size());
    return Comparator.comparing(
        planner.faults()::named, byLikelyHarm.reversed().thenComparing(ApplicableFault::name));
  }

  private Set<String> dueForMap(
      Map<String, List<FaultRun>> runs, Map<TrialOutcome.Key, TrialOutcome> idle) {
    Set<String> due = new TreeSet<>();
    for (List<PlannedFault> family : families(planned)) {
      nextSize(family, runs, idle).ifPresent(fault -> due.add(fault.name()));
    }
    return due;
  }

  /** The largest fault of a family that has not run, unless a larger one was harmless. */
  private Optional<PlannedFault> nextSize(
      List<PlannedFault> largestFirst,
      Map<String, List<FaultRun>> runs,
      Map<TrialOutcome.Key, TrialOutcome> idle) {
    int harmlessSize = 0;
    for (PlannedFault fault : largestFirst) {
      if (fault.size() < harmlessSize) {
        break;
      }
      List<FaultRun> seeds = runs.get(fault.name());
      if (seeds == null) {
        return Optional.of(fault);
      }
      if (seeds.stream().noneMatch(run -> callsForSmallerSize(run, run.idleAmong(idle)))) {
        harmlessSize = fault.size();
      }
    }
    return Optional.empty();
  }

  /**
   * Any size that hurts users or stops work can be a gap, whether a larger one pages or not. A
   * fault that only poses a risk is followed down to the first size that does not page.
   */
  private boolean callsForSmallerSize(FaultRun run, TrialOutcome idle) {
    return !run.isValid()
        || hurtsUsers(run)
        || run.stopsWork()
        || faultOf(run).stopsWork()
        || (posesRisk(run) && versions().anyMatch(version -> run.pages(version, idle)));
  }

  private Set<String> dueForVerdicts(Map<String, List<FaultRun>> runs) {
    Set<String> due = new TreeSet<>();
    for (Map.Entry<Integer, RuleSet> version : planner.rules().versions().entrySet()) {
      List<Rule.Alerting> alerts = version.getValue().alerts();
      for (int i = 0; i < alerts.size(); i++) {
        int index = i;
        due.addAll(dueForAlert(alerts.get(i), run -> run.holds(version.getKey(), index), runs));
      }
    }
    return due;
  }

  private List<String> dueForAlert(
      Rule.Alerting alert, Predicate<FaultRun> detects, Map<String, List<FaultRun>> runs) {
    List<String> aimed = planner.aimedAt(alert);
    List<PlannedFault> remaining =
        planned.stream()
            .filter(fault -> aimed.contains(fault.name()) && !runs.containsKey(fault.name()))
            .toList();
    boolean hasDetection =
        aimed.stream()
            .map(runs::get)
            .anyMatch(seeds -> seeds != null && seeds.stream().allMatch(detects));

    List<String> due = new ArrayList<>();
    for (PlannedFault fault : remaining) {
      if (fault.use().filter(FaultUse::isSmallest).isPresent()) {
        due.add(fault.name());
      }
    }
    if (!hasDetection) {
      families(remaining).forEach(largestFirst -> due.add(largestFirst.get(0).name()));
    }
    return due;
  }

  /** Groups faults by family, each from the largest size to the smallest. */
  private static Collection<List<PlannedFault>> families(List<PlannedFault> faults) {
    return faults.stream()
        .sorted(Comparator.comparingInt(PlannedFault::size).reversed())
        .collect(Collectors.groupingBy(PlannedFault::family, TreeMap::new, Collectors.toList()))
        .values();
  }

  /** The same run with a longer fault, if a slow alert might still fire or send the first page. */
  Optional<TuningTrial> longer(TrialOutcome outcome, Map<TrialOutcome.Key, TrialOutcome> idle) {
    FaultRun run = new FaultRun(outcome);
    if (outcome.fault().isEmpty() || !run.isValid()) {
      return Optional.empty();
    }
    long millis =
        Math.max(millisForSilentAlerts(run), millisToConfirmGap(run, run.idleAmong(idle)));
    if (millis <= run.millis()) {
      return Optional.empty();
    }
    TuningTrial trial = outcome.trial().orElseThrow();
    Scenario scenario =
        planner.builder().withFault(faultOf(run), millis).withHistory(trial.scenario().history());
    return Optional.of(trial.withScenario(scenario));
  }

  /** How long the fault must last for the alerts that it is aimed at, and that did not fire. */
  private long millisForSilentAlerts(FaultRun run) {
    Set<Rule.Alerting> fired = new HashSet<>(); // never iterated
    for (Map.Entry<Integer, RuleSet> version : planner.rules().versions().entrySet()) {
      List<Rule.Alerting> alerts = version.getValue().alerts();
      run.alerts(version.getKey()).forEach(raised -> fired.add(alerts.get(raised.rule())));
    }
    return planner.timing().millisForAimedAlerts(faultOf(run), alert -> !fired.contains(alert));
  }

  /**
   * How long the fault must last before the map may call it unnoticed; 0 if it paged or does no
   * damage.
   */
  private long millisToConfirmGap(FaultRun run, TrialOutcome idle) {
    boolean doesDamage = hurtsUsers(run) || posesRisk(run);
    if (!doesDamage || versions().allMatch(version -> run.pages(version, idle))) {
      return 0;
    }
    long untilPage = planner.timing().millisForPagingAlerts(faultOf(run));
    if (harmOf(run) == Harm.Level.LASTING) {
      return untilPage;
    }
    // Without lasting harm a warning is enough, but an alert near its threshold may still page.
    long untilWarning = planner.timing().millisForRelatedAlerts(faultOf(run));
    return versions().anyMatch(run::isPending) ? Math.max(untilWarning, untilPage) : untilWarning;
  }

  private boolean hurtsUsers(FaultRun run) {
    return harmOf(run) != Harm.Level.NONE;
  }

  private Harm.Level harmOf(FaultRun run) {
    return run.countedHarm(faultOf(run)).level();
  }

  private boolean posesRisk(FaultRun run) {
    return run.stopsWork() || faultOf(run).risk().isPresent();
  }

  private ApplicableFault faultOf(FaultRun run) {
    return planner.faults().named(run.name());
  }

  /** For each version of the team's rules, the index of its results in an outcome. */
  private Stream<Integer> versions() {
    return planner.rules().versions().keySet().stream();
  }
}
