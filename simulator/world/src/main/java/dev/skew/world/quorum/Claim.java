package dev.skew.world.quorum;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A replica's statement that a write had a value.
 *
 * @param value null for a deletion
 * @param isHearsay whether the replica has it only from one other replica, rather than from the
 *     write's coordinator
 */
public record Claim(WriteId write, @Nullable String value, boolean isHearsay) {

  /** Whether the other claim has the same write and value. */
  boolean matches(Claim other) {
    return write.equals(other.write) && Objects.equals(value, other.value);
  }

  /**
   * A globally unique id of a write: timestamps can tie only across writers, and a dot belongs to
   * one actor.
   *
   * @param time the timestamp, or the dot's counter
   * @param logical the logical part of a hybrid timestamp, otherwise 0
   * @param writer the coordinator's index, or the dot's actor
   */
  public record WriteId(long time, int logical, int writer) {}
}
