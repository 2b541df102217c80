package dev.skew.observe.lint;

import dev.skew.observe.promql.Durations;

/**
 * The schedule of restarts in a crash loop: one at once, then with a delay that doubles up to a
 * maximum. A process that runs for twice the maximum starts over.
 *
 * @param runMillis how long the process runs before each crash
 */
record BackOff(long firstMillis, long maxMillis, long runMillis) {

  /** What {@code increase} can add to the true count by extrapolating a burst. */
  private static final int EXTRAPOLATION = 2;

  static BackOff of(Trait.RestartDelay delay, long runMillis) {
    return new BackOff(delay.firstMillis(), delay.maxMillis(), runMillis);
  }

  /** The time from the first restart to the one with an index. */
  long millisUntil(long index) {
    long millis = 0;
    long done = 0;
    for (long delay = firstMillis; done < index && delay < maxMillis; delay *= 2) {
      millis += delay;
      done++;
    }
    return millis + (index - done) * maxMillis + index * runMillis;
  }

  /** The most restarts that one crash loop has in a window. */
  long inLoop(long windowMillis) {
    long count = Math.max(1, windowMillis / (maxMillis + runMillis));
    while (millisUntil(count) <= windowMillis) {
      count++;
    }
    return count;
  }

  /** An upper limit for any pattern of crashes. */
  private long inAnyCase(long windowMillis) {
    long resetMillis = 2 * maxMillis;
    long rest = windowMillis % resetMillis;
    return windowMillis / resetMillis * inLoop(resetMillis) + (rest == 0 ? 0 : inLoop(rest));
  }

  /** The largest result of {@code increase} over a window. */
  double maxIncrease(long windowMillis) {
    return inAnyCase(windowMillis) + EXTRAPOLATION;
  }

  String limit(long windowMillis) {
    return "the default back-off allows at most %d restarts in %s (%s with extrapolation)"
        .formatted(
            inAnyCase(windowMillis),
            Durations.format(windowMillis),
            Range.text(maxIncrease(windowMillis)));
  }

  /**
   * How long a window continuously holds a number of restarts from the start of a crash loop.
   *
   * @return {@link Long#MAX_VALUE} if it does so for good, and 0 if it never does
   */
  long heldMillis(long count, long windowMillis) {
    if (count * (maxMillis + runMillis) < windowMillis) {
      return Long.MAX_VALUE;
    }
    long oldest = 0;
    while (millisUntil(oldest + count) < millisUntil(oldest) + windowMillis) {
      oldest++;
    }
    return Math.max(0, millisUntil(oldest) + windowMillis - millisUntil(count - 1));
  }
}
