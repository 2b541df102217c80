package dev.skew.world.application;

import java.time.Duration;

/**
 * The signed tokens that a service requires from the services that call it. A caller stamps each
 * with its own clock, and the service compares the stamp with its own.
 *
 * @param lifetime how long a token is valid from its stamp
 * @param leeway the difference between the clocks that the service tolerates
 */
public record Tokens(Duration lifetime, Duration leeway) {

  public static final Tokens DEFAULT = new Tokens(Duration.ofMinutes(1), Duration.ofSeconds(30));

  /** Whether a token is valid at an age, which is negative if its stamp is in the future. */
  public boolean accepts(long ageNanos) {
    return ageNanos >= -leeway.toNanos() && ageNanos < lifetime.plus(leeway).toNanos();
  }
}
