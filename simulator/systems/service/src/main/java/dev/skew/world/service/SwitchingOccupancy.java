package dev.skew.world.service;

import dev.skew.world.sampling.LoadGauge;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The use of a resource in a run with sampled traffic. It is estimated while only the sample is
 * simulated, and counted while every request is.
 */
final class SwitchingOccupancy implements Occupancy {

  private final ServiceContext context;
  private final LoadGauge gauge;
  private final IntSupplier currentLimit;
  private final Exact counted = new Exact();

  /** Null while every request is simulated, because its averages apply only to a sample. */
  private @Nullable SampledOccupancy estimated;

  SwitchingOccupancy(ServiceContext context, LoadGauge gauge, IntSupplier currentLimit) {
    this.context = context;
    this.gauge = gauge;
    this.currentLimit = currentLimit;
    this.estimated = new SampledOccupancy(context);
  }

  @Override
  public long onArrival(int count, int limit) {
    gauge.setHeld(counted.held(), limit);
    if (!context.isSampled()) {
      estimated = null;
    } else if (estimated == null) {
      estimated = new SampledOccupancy(context);
      if (counted.held() > 0) {
        estimated.occupy(counted.held());
      }
    }
    return current().onArrival(count, limit);
  }

  @Override
  public int available(int limit) {
    return current().available(limit);
  }

  @Override
  public int lost(int count, int limit) {
    return current().lost(count, limit);
  }

  @Override
  public void occupy(int count) {
    counted.occupy(count);
    if (estimated != null) {
      estimated.occupy(count);
    }
    gauge.setHeld(counted.held(), currentLimit.getAsInt());
  }

  @Override
  public void release(int count, long heldNanos) {
    counted.release(count, heldNanos);
    if (estimated != null) {
      estimated.release(count, heldNanos);
    }
    gauge.setHeld(counted.held(), currentLimit.getAsInt());
  }

  /** The last samples before a switch can hold more than the limit. */
  @Override
  public int inUse(int limit) {
    return Math.min(limit, current().inUse(limit));
  }

  @Override
  public int unseenWaiting() {
    return current().unseenWaiting();
  }

  @Override
  public long pollNanos() {
    return current().pollNanos();
  }

  private Occupancy current() {
    return estimated == null ? counted : estimated;
  }
}
