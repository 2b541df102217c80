package dev.skew.observe.promql;

import java.util.Arrays;

/** The non-decreasing evaluation times of an expression, in milliseconds since the epoch. */
final class Steps {

  private final long[] millis;

  private Steps(long[] millis) {
    this.millis = millis;
  }

  static Steps once(long atMillis) {
    return new Steps(new long[] {atMillis});
  }

  static Steps every(long intervalMillis, long firstMillis, int count) {
    long[] millis = new long[count];
    Arrays.setAll(millis, step -> firstMillis + step * intervalMillis);
    return new Steps(millis);
  }

  static Steps of(PromqlRange range) {
    long[] millis = new long[Math.toIntExact(range.steps())];
    Arrays.setAll(millis, step -> range.clock().applyAsLong(range.millisAt(step)));
    return new Steps(millis);
  }

  int count() {
    return millis.length;
  }

  long millisAt(int step) {
    return millis[step];
  }

  long firstMillis() {
    return millis[0];
  }

  long lastMillis() {
    return millis[millis.length - 1];
  }
}
