package dev.skew.observe.telemetry;

/**
 * Predicts the next integer of a series. It expects the last step to repeat if that was similar to
 * the one before, as for counters, and otherwise no change, as for gauges.
 */
final class DeltaPredictor {

  private long last;
  private long lastStep;
  private long expectedStep;

  long last() {
    return last;
  }

  /** Returns the prediction error of a value; wraps on overflow, as {@link #advance} does. */
  long errorOf(long value) {
    return value - last - expectedStep;
  }

  /** Advances to the next value, given its prediction error. */
  void advance(long error) {
    long step = expectedStep + error;
    last += step;
    expectedStep = Math.abs(step - lastStep) < Math.abs(step) ? step : 0;
    lastStep = step;
  }

  /** Restarts at a value, with no step expected. */
  void restart(long value) {
    last = value;
    lastStep = 0;
    expectedStep = 0;
  }
}
