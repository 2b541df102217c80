package dev.skew.rehearse.measure;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Guests;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Measures how long requests to services keep failing after the last fault; a failure that outlasts
 * its trigger is metastable. Operator actions do not count as faults.
 */
final class RetryStormMeter {

  private static final int WINDOW_SECONDS = 5;
  private static final double HEALTHY_RATIO = 0.95;

  /** Below this success ratio a recovery is revoked, because a storm can build up slowly. */
  private static final double RELAPSE_RATIO = 0.5;

  private final BitSet entryNodes = new BitSet(); // by node index
  private final long[] completed = new long[WINDOW_SECONDS];
  private final long[] succeeded = new long[WINDOW_SECONDS];
  private final RecoveryTime recovery = new RecoveryTime();
  private final Guests guests;
  private int samples;

  RetryStormMeter(Cluster cluster) {
    guests = cluster.guests();
    cluster.deployments().stream()
        .filter(each -> each.system().runsServices())
        .flatMap(each -> each.entryPoints().stream())
        .forEach(node -> entryNodes.set(node.index()));
  }

  /** Forwards the start or end of a fault to {@link RecoveryTime#onChange}. */
  void onFault(long atNanos, boolean ends, boolean wasActive) {
    recovery.onChange(atNanos, ends, wasActive);
    samples = 0;
  }

  void onCompleted(Invocation invocation, Completion completion) {
    if (guests.contains(invocation.node()) || entryNodes.get(invocation.node().index())) {
      int slot = slot(completion.atNanos());
      completed[slot]++;
      succeeded[slot] += completion.outcome() == Outcome.OK ? 1 : 0;
    }
  }

  /** Called once per virtual second. */
  void onSample(long atNanos) {
    samples++;
    long all = Arrays.stream(completed).sum();
    long served = Arrays.stream(succeeded).sum();
    // The second in which the fault ended is incomplete.
    if (samples > WINDOW_SECONDS && all > 0) {
      if (served >= HEALTHY_RATIO * all) {
        recovery.onHealthy(atNanos);
      } else if (served < RELAPSE_RATIO * all) {
        recovery.onRelapse();
      }
    }
    int next = slot(atNanos);
    completed[next] = 0;
    succeeded[next] = 0;
  }

  /** Whether the cluster has services. */
  boolean hasServices() {
    return !entryNodes.isEmpty();
  }

  /** Whether requests have recovered since the last fault event. */
  boolean isRecovered() {
    return recovery.isRecovered();
  }

  /** The longest recovery that had not ended before a time, in seconds; infinite if it goes on. */
  double secondsSince(long fromNanos) {
    return recovery.secondsSince(fromNanos);
  }

  /** How long requests have been failing, if they have not recovered. */
  double unhealthySeconds(long atNanos) {
    return recovery.unhealthySeconds(atNanos);
  }

  private static int slot(long atNanos) {
    return (int) (atNanos / SimTime.SECOND % WINDOW_SECONDS);
  }
}
