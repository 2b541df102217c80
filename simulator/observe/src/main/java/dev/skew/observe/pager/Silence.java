package dev.skew.observe.pager;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.List;

/**
 * Mutes matching alerts for a period.
 *
 * @param fromMillis the start, since the epoch, inclusive
 * @param toMillis the end, since the epoch, exclusive
 */
public record Silence(List<LabelMatcher> matchers, long fromMillis, long toMillis) {

  public Silence {
    matchers = List.copyOf(matchers);
  }

  /**
   * Reads matchers in Alertmanager's syntax, such as {@code job="etcd",severity=~"warn|info"}.
   *
   * @throws IllegalArgumentException with the reason
   */
  public static List<LabelMatcher> parseMatchers(String text) {
    return MatcherParser.parse(text);
  }

  /** Writes matchers so that {@link #parseMatchers} reads them back. */
  public static String formatMatchers(List<LabelMatcher> matchers) {
    return String.join(",", matchers.stream().map(Matchers::format).toList());
  }

  /** Whether it mutes an alert at any time of a period, including both of its ends. */
  boolean mutesDuring(Labels alert, long firstMillis, long lastMillis) {
    long earliestMillis = Math.max(firstMillis, fromMillis);
    return earliestMillis <= lastMillis && mutes(alert, earliestMillis);
  }

  boolean mutes(Labels alert, long atMillis) {
    return fromMillis <= atMillis && atMillis < toMillis && Matchers.match(matchers, alert);
  }
}
