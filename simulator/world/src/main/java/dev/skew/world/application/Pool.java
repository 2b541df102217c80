package dev.skew.world.application;

import java.time.Duration;

/**
 * An instance's connections to one dependency, each of which carries one call at a time.
 *
 * @param maxWait how long a call waits for a connection
 * @param maxIdle the most connections that it keeps open while they are not in use
 * @param awaitsServer whether it connects in the background, so that calls wait while a data store
 *     refuses connections; otherwise they fail at once
 */
public record Pool(int size, Duration maxWait, int maxIdle, boolean awaitsServer) {

  /** The size and the wait are HikariCP's defaults. */
  public static final Pool DEFAULT = new Pool(10, Duration.ofSeconds(30), Integer.MAX_VALUE, false);

  /** A copy with another size and wait. */
  public Pool resized(int otherSize, Duration otherWait) {
    return new Pool(otherSize, otherWait, maxIdle, awaitsServer);
  }
}
