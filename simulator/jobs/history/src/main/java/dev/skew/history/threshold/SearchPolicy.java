package dev.skew.history.threshold;

import dev.skew.history.episode.Answer;
import dev.skew.judge.score.Tally;
import dev.skew.judge.score.WeeklyRate;
import dev.skew.observe.time.TimeRange;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The user's terms for a recommendation from history.
 *
 * @param statedBudget the false pages that one rule may cause in a week, if the user has said so
 * @param holdout the share of the history, at its end, that takes no part in the choice
 * @param answers what the team has said about the episodes of its alerts
 * @param acceptsGuesses whether the marks that the list of incidents suggests count as answered
 */
public record SearchPolicy(
    OptionalDouble statedBudget, double holdout, List<Answer> answers, boolean acceptsGuesses) {

  public static final SearchPolicy DEFAULT =
      new SearchPolicy(OptionalDouble.empty(), 1.0 / 3, List.of(), /* acceptsGuesses= */ false);

  private static final double DEFAULT_PAGES_PER_WEEK = 2;
  private static final int MAX_HOLDOUT_PERCENT = 90;
  private static final Pattern PERCENTAGE = Pattern.compile("(\\d{1,2}) ?%");

  public double pagesPerWeek() {
    return statedBudget.orElse(DEFAULT_PAGES_PER_WEEK);
  }

  /**
   * The false pages that a tighter rule may add in a period, which are none without a stated
   * budget.
   */
  int toleratedPages(TimeRange period) {
    return (int) (statedBudget.orElse(0) * (double) period.millis() / Tally.WEEK_MILLIS);
  }

  public SearchPolicy withAnswers(List<Answer> given) {
    return new SearchPolicy(statedBudget, holdout, List.copyOf(given), acceptsGuesses);
  }

  public SearchPolicy acceptingGuesses() {
    return new SearchPolicy(statedBudget, holdout, answers, /* acceptsGuesses= */ true);
  }

  /** Throws an {@link IllegalArgumentException} unless the text is a rate. */
  public SearchPolicy withBudget(String text) {
    OptionalDouble budget = WeeklyRate.parse(text.strip());
    if (budget.isEmpty()) {
      throw new IllegalArgumentException(
          "expected a rate such as 2/week or 1/day, got '" + text + "'");
    }
    return new SearchPolicy(budget, holdout, answers, acceptsGuesses);
  }

  /** Throws an {@link IllegalArgumentException} unless the text is a percentage in range. */
  public SearchPolicy withHoldout(String text) {
    Matcher percentage = PERCENTAGE.matcher(text.strip());
    if (!percentage.matches() || Integer.parseInt(percentage.group(1)) > MAX_HOLDOUT_PERCENT) {
      throw new IllegalArgumentException(
          "expected a percentage from 0%% to %d%%, got '%s'".formatted(MAX_HOLDOUT_PERCENT, text));
    }
    return new SearchPolicy(
        statedBudget, Integer.parseInt(percentage.group(1)) / 100.0, answers, acceptsGuesses);
  }
}
