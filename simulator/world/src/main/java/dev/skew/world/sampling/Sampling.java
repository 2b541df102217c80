package dev.skew.world.sampling;

import dev.skew.kernel.SimTime;
import dev.skew.world.topology.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Whether a run currently simulates a sample of its requests, or all of them.
 *
 * <p>A sample gives the right result while requests do not compete. Near the limit of a resource,
 * the result depends on how single requests queue, time out and retry, so the run simulates all of
 * them until every resource has been calm for a while. If the rate is too high for that, it keeps
 * the sample and records an {@link UnresolvedLimit}.
 *
 * <p>This class schedules no event and draws no random number, so it changes a trace only by
 * changing the mode.
 */
public final class Sampling {

  /** The sampling for runs without a sampled workload. Its gauges do nothing. */
  public static final Sampling NONE = new Sampling(() -> 0, new Traffic(1, 0, 0));

  private static final long MIN_CALM_NANOS = 15 * SimTime.SECOND;
  private static final long MAX_CALM_NANOS = 4 * SimTime.MINUTE;

  /**
   * The sampled traffic of a run.
   *
   * @param weight the most real requests that a simulated one stands for, on average
   * @param gapNanos the mean time between simulated requests
   * @param hottestKeyShare the fraction of the requests that use the most popular key
   */
  public record Traffic(double weight, long gapNanos, double hottestKeyShare) {}

  private final LongSupplier clock;
  private final Traffic traffic;
  private final UnresolvedLimits unresolved = new UnresolvedLimits();

  /** The clients that may not send all of their requests. */
  private final Set<NodeId> restricted = new HashSet<>(); // never iterated

  private long fullUntilNanos = Long.MIN_VALUE;
  private long calmNanos = MIN_CALM_NANOS;

  /**
   * @param clock gives the virtual time
   */
  public Sampling(LongSupplier clock, Traffic traffic) {
    this.clock = clock;
    this.traffic = traffic;
  }

  /** Whether the run has a sampled workload. */
  public boolean isUsed() {
    return traffic.weight() > 1;
  }

  /** Whether sampled workloads currently send every request. */
  public boolean isSuspended() {
    return nowNanos() < fullUntilNanos && restricted.isEmpty();
  }

  public Traffic traffic() {
    return traffic;
  }

  /** The most real requests that a new simulated one stands for, on average. */
  public double currentWeight() {
    return isSuspended() ? 1 : traffic.weight();
  }

  /**
   * Creates the gauge of a resource.
   *
   * @param resource its name in a warning, such as {@code the workers of api}
   */
  public LoadGauge gauge(String resource) {
    return new LoadGauge(this, resource);
  }

  /** Sets whether a client must keep to its sample, which then applies to all clients. */
  public void restrict(NodeId client, boolean isRestricted) {
    if (isRestricted) {
      restricted.add(client);
    } else {
      restricted.remove(client);
    }
  }

  /** The resources that were near their limit while only a sample was simulated, earliest first. */
  public List<UnresolvedLimit> unresolved() {
    return unresolved.list();
  }

  long nowNanos() {
    return clock.getAsLong();
  }

  void onNearLimit(String resource) {
    if (restricted.isEmpty()) {
      suspendIfAllowed();
    } else {
      unresolved.add(resource, nowNanos());
    }
  }

  /**
   * Has every request simulated for a while. A caller that needs a warning otherwise uses a gauge.
   */
  public void suspendIfAllowed() {
    if (!isUsed() || !restricted.isEmpty()) {
      return;
    }
    long nowNanos = nowNanos();
    if (!isSuspended()) {
      // A limit that returns soon after the sample has resumed may be caused by the sample itself.
      boolean hasReturned = nowNanos < fullUntilNanos + MIN_CALM_NANOS;
      calmNanos = hasReturned ? Math.min(2 * calmNanos, MAX_CALM_NANOS) : MIN_CALM_NANOS;
    }
    fullUntilNanos = nowNanos + calmNanos;
  }
}
