package dev.skew.serve.sandbox;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.serve.prometheus.ClockMap;

/** The wall clock of real clients, on which a run has the same times as in its Prometheus API. */
record ClientClock(ClockMap map) implements RemoteApi.Clock {

  @Override
  public long nowNanos() {
    return System.currentTimeMillis() * SimTime.MILLISECOND;
  }

  @Override
  public long at(long dateNanos) {
    return map.toWall(Math.floorDiv(dateNanos, SimTime.MILLISECOND)) * SimTime.MILLISECOND;
  }
}
