package dev.skew.alerts.backtest;

import java.time.Instant;

/** A range of milliseconds since the epoch. */
public record TimeRange(long fromMillis, long toMillis) {
  public long millis() {
    return toMillis - fromMillis;
  }

  @Override
  public String toString() {
    return Instant.ofEpochMilli(fromMillis) + " to " + Instant.ofEpochMilli(toMillis);
  }
}
