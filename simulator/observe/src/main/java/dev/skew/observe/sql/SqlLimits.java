package dev.skew.observe.sql;

import java.time.Duration;

/**
 * The resource limits of one query.
 *
 * @param rows the maximum rows in a result
 * @param seconds the timeout
 * @param memoryMegabytes the memory for the tables and the query together
 * @param maxWait how long a query waits while all SQL processes are busy
 */
public record SqlLimits(int rows, int seconds, int memoryMegabytes, Duration maxWait) {

  /** Longer than a server's default query timeout, so that a process becomes available. */
  private static final Duration STANDARD_WAIT = Duration.ofSeconds(15);

  public static final SqlLimits STANDARD = new SqlLimits(10_000, 30, 1024);

  public SqlLimits(int rows, int seconds, int memoryMegabytes) {
    this(rows, seconds, memoryMegabytes, STANDARD_WAIT);
  }
}
