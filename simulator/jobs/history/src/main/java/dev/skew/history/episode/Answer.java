package dev.skew.history.episode;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a team has said about some episodes of an alert.
 *
 * @param labels the labels that the alert must have
 * @param during present if the answer is about the one episode at that time
 * @param likeness otherwise, what the episodes are like, including those of the future
 */
public record Answer(
    String alert, Mark mark, Labels labels, Optional<TimeRange> during, Likeness likeness) {

  /**
   * Bounds on episodes, of which any may be absent.
   *
   * @param starts the time of day at which the condition becomes true
   * @param shortest the lower bound on the time for which the condition is true
   * @param lowest the lower bound on the worst value
   */
  public record Likeness(
      Optional<DailyWindow> starts,
      Optional<Duration> shortest,
      Optional<Duration> longest,
      OptionalDouble lowest,
      OptionalDouble highest) {

    public static final Likeness ANY =
        new Likeness(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            OptionalDouble.empty(),
            OptionalDouble.empty());

    /** An unknown value meets no bound. */
    private boolean fits(RuleEpisode episode, double worstValue) {
      long millis = episode.durationMillis();
      boolean isKnown = Double.isFinite(worstValue);
      return starts.map(each -> each.includes(episode.onsetMillis())).orElse(true)
          && shortest.map(each -> millis >= each.toMillis()).orElse(true)
          && longest.map(each -> millis <= each.toMillis()).orElse(true)
          && lowest.stream().allMatch(each -> isKnown && worstValue >= each)
          && highest.stream().allMatch(each -> isKnown && worstValue <= each);
    }
  }

  public Answer {
    if (mark == Mark.UNDECIDED) {
      throw new IllegalArgumentException("an answer about " + alert + " must decide");
    }
  }

  /** Takes the sign that turns the levels of the rule into its values. */
  boolean isAbout(RuleEpisode episode, int sign) {
    return labels.names().stream()
            .allMatch(name -> labels.get(name).equals(episode.alert().get(name)))
        && during.map(each -> each.millisWithin(episode.activeTime()) > 0).orElse(true)
        && likeness.fits(episode, sign * episode.peak());
  }
}
