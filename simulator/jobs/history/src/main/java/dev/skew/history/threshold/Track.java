package dev.skew.history.threshold;

import dev.skew.observe.telemetry.Labels;

/** The values of one series at regular times; NaN where it has none. */
final class Track {

  final Labels labels;
  final long firstMillis;
  final long stepMillis;
  final float[] values;

  Track(Labels labels, long firstMillis, long stepMillis, float[] values) {
    this.labels = labels;
    this.firstMillis = firstMillis;
    this.stepMillis = stepMillis;
    this.values = values;
  }

  long millisAt(int index) {
    return firstMillis + index * stepMillis;
  }

  int countBefore(long atMillis) {
    return (int)
        Math.max(0, Math.min(values.length, -Math.floorDiv(firstMillis - atMillis, stepMillis)));
  }

  /** The number of steps that cover a duration. */
  int stepsIn(long millis) {
    return (int) ((millis + stepMillis - 1) / stepMillis);
  }

  Track with(float[] other) {
    return new Track(labels, firstMillis, stepMillis, other);
  }
}
