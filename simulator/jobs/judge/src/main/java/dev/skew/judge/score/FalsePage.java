package dev.skew.judge.score;

import dev.skew.observe.pager.Notification;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * A notification that no episode justifies.
 *
 * @param causedMillis when its first alert fired or, for a repeat, when it was sent
 * @param rules the indexes of the rules whose alerts it is about, in ascending order
 * @param isUndecided whether nobody has said if one of these alerts was noise
 */
public record FalsePage(
    Notification notification, long causedMillis, List<Integer> rules, boolean isUndecided) {

  /**
   * The time in which pages would have the sum of the rates of their rules, so that the pages on a
   * new metric are not diluted by the time before it.
   *
   * @param exposures the time, for each page, in which the pages of its rule were counted
   * @return empty if there are no pages
   */
  public static OptionalLong jointExposureMillis(LongStream exposures) {
    return exposures.mapToDouble(millis -> 1.0 / millis).average().stream()
        .mapToLong(rate -> Math.round(1 / rate))
        .findFirst();
  }
}
