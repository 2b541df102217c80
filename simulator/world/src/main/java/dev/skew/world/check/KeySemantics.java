package dev.skew.world.check;

/** What it proves if a key does not have the value of a write. */
public enum KeySemantics {
  /** A write or a deletion replaces the value. */
  REGISTER,
  /**
   * A deletion removes only the versions that its client had read. It explains the absence of the
   * writes that it can have followed, and cannot be lost itself.
   */
  SIBLINGS,
  /**
   * Concurrent writes are kept as with siblings, except that updates of counters and sets leave no
   * value of their own.
   */
  MERGED
}
