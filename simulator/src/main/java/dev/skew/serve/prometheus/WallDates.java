package dev.skew.serve.prometheus;

import java.time.Instant;
import java.util.OptionalLong;

/** Formats virtual times as wall-clock timestamps in RFC 3339. */
record WallDates(ClockMap clock) {

  /** Go's zero time. */
  private static final String NEVER = "0001-01-01T00:00:00Z";

  String of(long virtualMillis) {
    return Instant.ofEpochMilli(clock.toWall(virtualMillis)).toString();
  }

  String of(OptionalLong virtualMillis) {
    return virtualMillis.isPresent() ? of(virtualMillis.getAsLong()) : NEVER;
  }
}
