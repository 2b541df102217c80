package dev.skew.world.check;

import org.jspecify.annotations.Nullable;

/** A write of one key that may still take effect: in flight, or timed out at its client. */
final class OpenWrite {

  /** The value required for the write to take effect; null if it is unconditional. */
  final @Nullable String expected;

  /** The value of the key after the write. */
  final String produced;

  /** The logical time of its invocation. */
  final long startedAt;

  final int slot;

  /** Whether its client timed out, so that it may take effect at any later time, or never. */
  boolean indeterminate;

  /** Whether every configuration has linearized it. */
  boolean certain;

  /** Whether it is permanently linearized or excluded. */
  boolean closed;

  /**
   * Whether another write of the same value was linearized in its place, making them
   * indistinguishable.
   */
  boolean substituted;

  boolean onPath;

  OpenWrite(@Nullable String expected, String produced, long startedAt, int slot) {
    this.expected = expected;
    this.produced = produced;
    this.startedAt = startedAt;
    this.slot = slot;
  }

  boolean overwrites() {
    return expected == null;
  }
}
