package dev.skew.system.postgres.engine;

import dev.skew.kernel.SimTime;

/** The CPU time of the statements that scan the table. Each would keep one CPU busy. */
public final class Scans {

  /** The work of a sample comes at once, so it is spread over about this many seconds. */
  private static final int SPREAD_SECONDS = 3;

  private static final double NEGLIGIBLE_SECONDS = 0.02;

  private final Postgres server;

  /** The number of real statements that are scanning. */
  private long scanning;

  /** The time up to which their work has been added to the backlog. */
  private long countedNanos;

  /** The CPU time that has not been reported yet. */
  private double backlogSeconds;

  private double runnable;

  Scans(Postgres server) {
    this.server = server;
  }

  /** The mean number of backends that used or waited for a CPU in the last second. */
  public double runnable() {
    return runnable;
  }

  void setScanning(Backend backend, boolean isScanning) {
    if (backend.isScanning != isScanning && server.environment().hasBusyScans()) {
      count();
      backend.isScanning = isScanning;
      scanning += isScanning ? backend.weight : -backend.weight;
    }
  }

  void onSecond() {
    count();
    double due =
        backlogSeconds < NEGLIGIBLE_SECONDS ? backlogSeconds : backlogSeconds / SPREAD_SECONDS;
    backlogSeconds -= due;
    runnable =
        Math.min(due, server.backends().count(Role.APP) + server.backends().count(Role.REPORTS));
  }

  private void count() {
    long nowNanos = server.program().nowNanos();
    backlogSeconds += (double) scanning * (nowNanos - countedNanos) / SimTime.SECOND;
    countedNanos = nowNanos;
  }
}
