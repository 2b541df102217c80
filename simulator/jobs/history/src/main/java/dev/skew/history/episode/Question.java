package dev.skew.history.episode;

import dev.skew.judge.rule.ValueUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.time.TimeRange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A group of episodes, for the team to mark.
 *
 * @param description when and where they happened, and how large they were
 * @param guess the answer that the list of incidents suggests
 * @param pages the number of pages that the episodes caused, which is what an answer decides
 * @param pagerTitles the titles of the entries of a pager export at those times
 * @param answers what to store for each mark that decides, if the team chooses it
 */
public record Question(
    Rule.Alerting rule,
    String description,
    Optional<Mark> guess,
    List<TimeRange> episodes,
    int pages,
    List<String> pagerTitles,
    Example example,
    Map<Mark, List<Answer>> answers) {

  /** The order of a review. */
  public static final Comparator<Question> MOST_DECISIVE_FIRST =
      Comparator.comparingInt(Question::pages)
          .thenComparingInt(each -> each.episodes.size())
          .reversed();

  /**
   * The values around the largest episode of a group. The names of the components are JSON fields.
   *
   * @param title the expression that has these values
   * @param series its labels, in braces
   * @param values the values, one for each step; null where there is none
   * @param threshold null if the rule tests a state, whose value is 1 while it is true
   * @param incidents the incidents in the time that the values cover
   */
  public record Example(
      String title,
      ValueUnit unit,
      String series,
      long firingFromMillis,
      long firingToMillis,
      long fromMillis,
      long stepMillis,
      List<@Nullable Double> values,
      @Nullable Double threshold,
      List<Incident> incidents) {}

  /** The period of an incident. Its title may be empty. */
  public record Incident(long fromMillis, long toMillis, String title) {}
}
