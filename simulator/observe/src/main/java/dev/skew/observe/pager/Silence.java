package dev.skew.observe.pager;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.List;

/**
 * Mutes matching alerts for a period.
 *
 * @param fromMillis since the epoch, inclusive
 * @param toMillis since the epoch, exclusive
 */
public record Silence(List<LabelMatcher> matchers, long fromMillis, long toMillis) {

  public Silence {
    matchers = List.copyOf(matchers);
  }

  boolean mutes(Labels alert, long atMillis) {
    return fromMillis <= atMillis && atMillis < toMillis && Matchers.match(matchers, alert);
  }
}
