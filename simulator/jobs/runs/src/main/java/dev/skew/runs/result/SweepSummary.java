package dev.skew.runs.result;

import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Aggregates the results of a sweep. Runs are added in seed order. */
public final class SweepSummary {

  private final long plannedRuns;
  private final Map<String, Integer> someSeedHits = new LinkedHashMap<>();
  private final Map<String, CriterionCounts> criteria = new LinkedHashMap<>();
  private List<ExpectationResult> firstFailures = List.of();
  private List<String> assumptions = List.of();
  private List<String> warnings = List.of();
  private int untested;
  private int passed;
  private int failed;
  private OptionalLong firstFailingSeed = OptionalLong.empty();

  /**
   * @param plannedRuns the total number of runs
   */
  public SweepSummary(long plannedRuns) {
    this.plannedRuns = plannedRuns;
  }

  public void add(FinishedRun run) {
    assumptions = run.report().assumptions();
    if (run.report().warnings().size() > warnings.size()) {
      warnings = run.report().warnings();
    }
    if (run.passed()) {
      passed++;
    } else {
      failed++;
      if (run.report().expectations().stream().anyMatch(ExpectationResult::untested)) {
        untested++;
      }
      if (firstFailingSeed.isEmpty()) {
        firstFailingSeed = OptionalLong.of(run.report().seed());
        firstFailures =
            run.report().expectations().stream().filter(ExpectationResult::failsTheRun).toList();
      }
    }
    for (Criterion criterion : run.report().criteria()) {
      criteria
          .computeIfAbsent(criterion.name(), name -> new CriterionCounts(criterion))
          .add(criterion.judgement());
    }
    for (ExpectationResult expectation : run.report().expectations()) {
      if (expectation.scope() == Scope.SOME_SEED) {
        someSeedHits.merge(expectation.what(), expectation.met() ? 1 : 0, Integer::sum);
      }
    }
  }

  /** Those of the scenario. */
  public List<String> assumptions() {
    return assumptions;
  }

  /** Those of the first run that has the most. */
  public List<String> warnings() {
    return warnings;
  }

  public int runs() {
    return passed + failed;
  }

  public int passed() {
    return passed;
  }

  public int failed() {
    return failed;
  }

  /** How many of the failed runs have an expectation that was not tested. */
  public int untested() {
    return untested;
  }

  /** The failed expectations of the first failing seed. */
  public List<ExpectationResult> firstFailures() {
    return firstFailures;
  }

  public OptionalLong firstFailingSeed() {
    return firstFailingSeed;
  }

  /** The number of runs that met each {@code some-seed} expectation. */
  public Map<String, Integer> someSeedHits() {
    return someSeedHits;
  }

  /** The outcome counts of each criterion. */
  public List<CriterionCounts> criteria() {
    return List.copyOf(criteria.values());
  }

  public boolean isComplete() {
    return runs() == plannedRuns;
  }

  public long plannedRuns() {
    return plannedRuns;
  }

  /** Whether every run passed and each {@code some-seed} expectation was met at least once. */
  public boolean isMet() {
    return isComplete() && failed == 0 && !someSeedHits.containsValue(0);
  }

  /** One criterion over all runs. */
  public record CriterionCounts(
      String name, String title, Map<Criterion.Judgement, Integer> counts) {

    private CriterionCounts(Criterion criterion) {
      this(criterion.name(), criterion.title(), new EnumMap<>(Criterion.Judgement.class));
    }

    private void add(Criterion.Judgement judgement) {
      counts.merge(judgement, 1, Integer::sum);
    }

    public int count(Criterion.Judgement judgement) {
      return counts.getOrDefault(judgement, 0);
    }
  }
}
