package dev.skew.system.pekko.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Meter;
import java.util.Optional;

/** Measures the singletons within a window. */
abstract class SingletonMeter implements Meter {

  private long beginNanos;

  /** The total time for which any singleton runs more than once. */
  static Meter ofOverlap(SingletonHistory history) {
    return new SingletonMeter() {
      @Override
      double nanosBetween(long fromNanos, long toNanos) {
        return history.hadCopies(copies -> copies > 0, fromNanos, toNanos)
            ? (double) history.nanosWithCopies(copies -> copies > 1, fromNanos, toNanos)
            : Double.NaN;
      }

      @Override
      public boolean isStillGrowing() {
        return history.hasCopies(copies -> copies > 1);
      }
    };
  }

  /** The longest time for which a singleton that has run before runs nowhere. */
  static Meter ofLongestGap(SingletonHistory history) {
    return new SingletonMeter() {
      @Override
      double nanosBetween(long fromNanos, long toNanos) {
        return history.hadCopies(copies -> true, fromNanos, toNanos)
            ? (double) history.longestGapNanos(fromNanos, toNanos)
            : Double.NaN;
      }

      @Override
      public boolean isStillGrowing() {
        return history.hasCopies(copies -> copies == 0);
      }
    };
  }

  /** NaN if there is nothing to measure. */
  abstract double nanosBetween(long fromNanos, long toNanos);

  @Override
  public void begin(long atNanos) {
    beginNanos = atNanos;
  }

  @Override
  public double value(long atNanos) {
    return nanosBetween(beginNanos, atNanos) / SimTime.SECOND;
  }

  @Override
  public String excuse() {
    return "no singleton ran";
  }

  @Override
  public Optional<String> remedyForNoValue() {
    return Optional.of("move the window to a time at which one runs, or remove the expectation");
  }
}
