package dev.skew.serve.result;

import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** What a sweep has shown so far. Runs are added in the order of their seeds. */
public final class SweepSummary {

  private final long asked;
  private final Map<String, Integer> metInSome = new LinkedHashMap<>();
  private final Map<String, Judged> criteria = new LinkedHashMap<>();
  private List<ExpectationResult> firstFailures = List.of();
  private int untested;
  private int passed;
  private int failed;
  private OptionalLong firstFailingSeed = OptionalLong.empty();

  /**
   * Begins with nothing.
   *
   * @param asked how many runs there are to be
   */
  public SweepSummary(long asked) {
    this.asked = asked;
  }

  public void add(FinishedRun run) {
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
          .computeIfAbsent(criterion.name(), name -> new Judged(criterion))
          .add(criterion.judgement());
    }
    for (ExpectationResult expectation : run.report().expectations()) {
      if (expectation.scope() == Scope.SOME_SEED) {
        metInSome.merge(expectation.what(), expectation.met() ? 1 : 0, Integer::sum);
      }
    }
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

  /** The expectations that failed the first failing seed. */
  public List<ExpectationResult> firstFailures() {
    return firstFailures;
  }

  public OptionalLong firstFailingSeed() {
    return firstFailingSeed;
  }

  /** In how many runs each expectation was met that need not be met in all. */
  public Map<String, Integer> metInSome() {
    return metInSome;
  }

  /** How often each criterion was judged how. */
  public List<Judged> criteria() {
    return List.copyOf(criteria.values());
  }

  public boolean isWhole() {
    return runs() == asked;
  }

  public long asked() {
    return asked;
  }

  /** Whether every run passed and what must happen in some run did. */
  public boolean isMet() {
    return isWhole() && failed == 0 && !metInSome.containsValue(0);
  }

  /** One criterion over all runs. */
  public record Judged(String name, String title, Map<Criterion.Judgement, Integer> counts) {

    private Judged(Criterion criterion) {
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
