package dev.skew.world.application;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/**
 * How callers resolve the names of their dependencies.
 *
 * @param ttl how long an address is cached
 * @param timeout how long a lookup waits for a name server that does not respond
 */
public record NameResolution(Duration ttl, Duration timeout) {
  /** The cache time of CoreDNS in Kubernetes, and the timeout of {@code resolv.conf}. */
  public static final NameResolution DEFAULT =
      new NameResolution(Duration.ofSeconds(30), Duration.ofSeconds(5));

  /** The way in which a lookup fails. */
  public enum Failure implements Keyword {
    /** The name server answers at once that the name does not exist. */
    NXDOMAIN,
    TIMEOUT
  }
}
