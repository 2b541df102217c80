package dev.skew.observe.sql;

import java.time.Duration;

/**
 * What one question may cost.
 *
 * @param rows how many rows an answer has at most
 * @param seconds after which a query is given up
 * @param memoryMegabytes of all tables together with what a query needs beside them
 * @param maxWait how long a query waits while all SQL processes are busy
 */
public record SqlLimits(int rows, int seconds, int memoryMegabytes, Duration maxWait) {

  /** Longer than the default time limit of a query on a server, so that a process comes free. */
  private static final Duration STANDARD_WAIT = Duration.ofSeconds(15);

  public static final SqlLimits STANDARD = new SqlLimits(10_000, 30, 1024);

  public SqlLimits(int rows, int seconds, int memoryMegabytes) {
    this(rows, seconds, memoryMegabytes, STANDARD_WAIT);
  }
}
