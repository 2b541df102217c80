package dev.skew.observe.promql;

import dev.skew.observe.telemetry.Samples;

/** A sliding window over the samples of one series. */
final class Window {

  private final Samples samples;
  private final boolean isLeftOpen;
  private int from;
  private int to;
  private long startMillis;
  private long endMillis;
  private long evaluatedAtMillis;
  private int step;
  private int reads;
  private int[] nextReset = {};

  Window(Samples samples, boolean isLeftOpen) {
    this.samples = samples;
    this.isLeftOpen = isLeftOpen;
  }

  /**
   * Moves the window, which must not go backward.
   *
   * @param atStep the index of the step being evaluated
   * @param atMillis its evaluation time, which need not be the end of the window
   */
  void moveTo(long newStartMillis, long newEndMillis, int atStep, long atMillis) {
    startMillis = newStartMillis;
    endMillis = newEndMillis;
    step = atStep;
    reads = 0;
    evaluatedAtMillis = atMillis;
    from = samples.countUpTo(isLeftOpen ? newStartMillis : newStartMillis - 1, from);
    to = samples.countUpTo(newEndMillis, Math.max(to, from));
  }

  /** The number of leading samples that belong to the history before a run. */
  int pastSize() {
    return Math.max(0, Math.min(to, samples.pastSize()) - from);
  }

  /** The number of leading samples that are known not to fall. */
  int risingSize() {
    return Math.max(0, Math.min(to, samples.risingSize()) - from);
  }

  /** The number of values that have been read by index since the last move. */
  int reads() {
    return reads;
  }

  /** The sum of the samples of history, which is faster than adding them. */
  double sumOfPast() {
    return pastSize() == 0 ? 0 : samples.sumOfPast(from, from + pastSize());
  }

  int size() {
    return to - from;
  }

  boolean isEmpty() {
    return to == from;
  }

  double value(int index) {
    reads++;
    return samples.valueAt(from + index);
  }

  long millis(int index) {
    return samples.millisAt(from + index);
  }

  double lastValue() {
    return samples.valueAt(to - 1);
  }

  long lastMillis() {
    return samples.millisAt(to - 1);
  }

  long startMillis() {
    return startMillis;
  }

  long endMillis() {
    return endMillis;
  }

  long evaluatedAtMillis() {
    return evaluatedAtMillis;
  }

  int step() {
    return step;
  }

  /**
   * Adjusts a counter's change for resets in the window. Most windows have none, which the index of
   * the next reset shows in constant time.
   */
  double adjustForResets(double change) {
    int skipped = Math.max(0, samples.risingSize() - 1);
    if (nextReset.length == 0) {
      nextReset = nextResets(samples, skipped);
    }

    double adjusted = change;
    for (int i = nextReset[Math.max(0, from - skipped)]; i < to; i = nextReset[i - skipped]) {
      adjusted += samples.valueAt(i - 1);
    }
    return adjusted;
  }

  /** Returns, for each sample but the skipped ones, the index of the next reset after it. */
  private static int[] nextResets(Samples samples, int skipped) {
    int[] next = new int[samples.size() - skipped];
    int reset = Integer.MAX_VALUE;
    for (int i = samples.size() - 1; i >= skipped; i--) {
      next[i - skipped] = reset;
      if (i > skipped && samples.valueAt(i) < samples.valueAt(i - 1)) {
        reset = i;
      }
    }
    return next;
  }
}
