package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.BitSet;

/**
 * Follows how long users' requests to services go on failing after the last fault: a failure that
 * stays when its trigger is gone is metastable. What an operator does against it is no fault.
 */
final class StormWatch {

  private static final int WINDOW_SECONDS = 5;
  private static final double WELL = 0.95;

  /** A storm that gathers slowly comes after some good seconds. */
  private static final double RELAPSED = 0.5;

  private final BitSet entries = new BitSet(); // by node index
  private final long[] asked = new long[WINDOW_SECONDS];
  private final long[] good = new long[WINDOW_SECONDS];
  private final RecoveryTime recovery = new RecoveryTime();
  private int samples;

  StormWatch(Cluster cluster) {
    cluster.deployments().stream()
        .filter(each -> each.system().runsServices())
        .flatMap(each -> each.entryPoints().stream())
        .forEach(node -> entries.set(node.index()));
  }

  /** A fault begins or ends, as {@link RecoveryTime#onChange} is told. */
  void onFault(long atNanos, boolean ends, boolean wasInForce) {
    recovery.onChange(atNanos, ends, wasInForce);
    samples = 0;
  }

  void onCompleted(Invocation invocation, Completion completion) {
    if (entries.get(invocation.node().index())) {
      int slot = slot(completion.atNanos());
      asked[slot]++;
      good[slot] += completion.outcome() == Outcome.OK ? 1 : 0;
    }
  }

  /** A virtual second has passed. */
  void onSample(long atNanos) {
    samples++;
    long all = sum(asked);
    // The second in which the fault ended is not a whole one.
    if (samples > WINDOW_SECONDS && all > 0) {
      if (sum(good) >= WELL * all) {
        recovery.onWell(atNanos);
      } else if (sum(good) < RELAPSED * all) {
        recovery.onRelapse();
      }
    }
    int next = slot(atNanos);
    asked[next] = 0;
    good[next] = 0;
  }

  /** Whether there are services whose requests could fail. */
  boolean isConcerned() {
    return !entries.isEmpty();
  }

  /** Whether requests succeed again since the latest change of a fault. */
  boolean isOver() {
    return recovery.isOver();
  }

  /** The longest time until requests succeeded again, in seconds; infinite while they do not. */
  double seconds() {
    return recovery.seconds();
  }

  /** For how many seconds they have failed by now, if they do. */
  double unwellSeconds(long atNanos) {
    return recovery.unwellSeconds(atNanos);
  }

  private static int slot(long atNanos) {
    return (int) (atNanos / SimTime.SECOND % WINDOW_SECONDS);
  }

  private static long sum(long[] values) {
    long sum = 0;
    for (long value : values) {
      sum += value;
    }
    return sum;
  }
}
