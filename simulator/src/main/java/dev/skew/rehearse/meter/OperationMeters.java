package dev.skew.rehearse.meter;

import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.function.Predicate;

/** Measures of what clients asked and were told. */
public final class OperationMeters {

  private static final double NANOS = 1e-9;

  private OperationMeters() {}

  /** What of an operation's end a meter is interested in. */
  @FunctionalInterface
  public interface Choice {
    boolean test(Invocation invocation, Completion completion);
  }

  public static boolean isWrite(Invocation invocation) {
    return invocation.operation().isWrite();
  }

  public static boolean isSerializableRead(Invocation invocation) {
    return invocation.operation() instanceof Operation.Get get
        && (get.consistency() == Consistency.SERIALIZABLE || get.consistency() == Consistency.ONE);
  }

  /** Operations asked. */
  public static Meter asked() {
    return new Meter.OfOperations() {
      private long count;

      @Override
      public void onInvoked(Invocation invocation) {
        count++;
      }

      @Override
      public double value(long atNanos) {
        return count;
      }
    };
  }

  /** Operations that ended in a way. */
  public static Meter ended(Choice choice) {
    return new Meter.OfCompletions() {
      private long count;

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        if (choice.test(invocation, completion)) {
          count++;
        }
      }

      @Override
      public double value(long atNanos) {
        return count;
      }
    };
  }

  /** The share of the chosen operations that succeeded; 1 when there was none. */
  public static Meter availability(Choice choice) {
    return new Meter.OfCompletions() {
      private long all;
      private long good;

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        if (choice.test(invocation, completion)) {
          all++;
          good += isAnswered(invocation, completion) ? 1 : 0;
        }
      }

      @Override
      public double value(long atNanos) {
        return all == 0 ? Double.NaN : (double) good / all;
      }

      @Override
      public String excuse() {
        return "no requests";
      }
    };
  }

  /** A comparison that did not hold was answered: the service was there. */
  public static boolean isAnswered(Invocation invocation, Completion completion) {
    return completion.outcome() == Outcome.OK || isComparison(invocation, completion);
  }

  private static boolean isComparison(Invocation invocation, Completion completion) {
    return invocation.operation() instanceof Operation.CompareAndSet
        && completion.outcome() == Outcome.FAILED
        && completion.error().startsWith("compare");
  }

  /**
   * The longest time within the span without an acknowledged write, in seconds: from one to the
   * next, and from the last to the last that was asked.
   */
  public static Meter longestWriteGap() {
    return new Meter.OfOperations() {
      private long beganNanos;
      private long lastNanos = -1;
      private long lastAskedNanos;
      private long longestNanos;

      @Override
      public void begin(long atNanos) {
        beganNanos = atNanos;
      }

      @Override
      public void onInvoked(Invocation invocation) {
        if (isWrite(invocation)) {
          lastAskedNanos = invocation.invokedNanos();
          lastNanos = lastNanos < 0 ? lastAskedNanos : lastNanos;
        }
      }

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        if (isWrite(invocation) && completion.outcome() == Outcome.OK) {
          // One that was asked before the span held writes up since the span began.
          long sinceNanos = lastNanos < 0 ? beganNanos : lastNanos;
          longestNanos = Math.max(longestNanos, completion.atNanos() - sinceNanos);
          lastNanos = completion.atNanos();
        }
      }

      @Override
      public double value(long atNanos) {
        return Math.max(longestNanos, lastAskedNanos - lastNanos) * NANOS;
      }
    };
  }

  /** A quantile of the latency of chosen operations that succeeded, in seconds; nearest rank. */
  public static Meter latency(Predicate<Invocation> choice, double quantile, int exactSamples) {
    return new Meter.OfCompletions() {
      private final Quantiles quantiles = new Quantiles(exactSamples);

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        if (completion.outcome() == Outcome.OK && choice.test(invocation)) {
          quantiles.add(completion.atNanos() - invocation.invokedNanos());
        }
      }

      @Override
      public double value(long atNanos) {
        return quantiles.count() == 0 ? Double.NaN : quantiles.at(quantile) * NANOS;
      }

      @Override
      public String excuse() {
        return "no successful requests";
      }

      @Override
      public double uncertainty() {
        return quantiles.uncertainty(quantile) * NANOS;
      }

      @Override
      public long estimatedBytes() {
        return quantiles.estimatedBytes();
      }
    };
  }
}
