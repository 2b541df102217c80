package dev.skew.world.application;

import java.time.Duration;

/**
 * An instance's connections to one dependency, each of which carries one call at a time.
 *
 * @param maxWait how long a call waits for a connection
 */
public record Pool(int size, Duration maxWait) {
  /** HikariCP's defaults. */
  public static final Pool DEFAULT = new Pool(10, Duration.ofSeconds(30));
}
