package dev.skew.rehearse.meter;

import dev.skew.kernel.SimTime;

/** How a meter converts nanoseconds to the seconds that it reports. */
public enum Seconds {
  /** By division, so that whole seconds compare as equal. */
  EXACT,
  /** By multiplication, which can differ in the last digit. Frozen models have such results. */
  SCALED;

  double of(double nanos) {
    return this == EXACT ? nanos / SimTime.SECOND : nanos * 1e-9;
  }
}
