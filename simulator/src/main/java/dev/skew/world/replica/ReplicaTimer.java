package dev.skew.world.replica;

/**
 * A timer; one that is no longer meant has an old number and is passed over.
 *
 * @param number which of its kind
 */
public record ReplicaTimer(Kind kind, long number) {

  /** What it is for. */
  public enum Kind {
    /** A source looks whom it owes a sign of life. */
    HEARTBEAT,
    /** A receiver dials again. */
    RETRY,
    /** A receiver looks how long its source has been silent. */
    SILENCE,
    /** The applier is through with a transaction. */
    APPLY,
    /** A switchover has taken too long. */
    TAKEOVER,
    /** A primary that made way asks what came of it. */
    HANDOVER,
    /** A server looks whether there is room on its disk again. */
    DISK_FULL,
    /** A server that is to be rebuilt asks again. */
    CLONE,
    /** {@code CLONE INSTANCE} has transferred the data files. */
    CLONE_COPY,
    /** A statement has waited too long for a row lock. */
    LOCK_WAIT,
    /** The connection of an open transaction has been idle for too long. */
    WAIT_TIMEOUT,
    /** The leaking client opens another connection. */
    LEAK,
    /** A receiver's attempt to connect has got no answer. */
    CONNECT_TIMEOUT,
    /** The server accepts a new connection. */
    HANDSHAKE,
    /** A statement has waited too long for the metadata lock. */
    METADATA_WAIT,
    /** A commit may have waited too long for an acknowledgment. */
    SEMI_SYNC
  }
}
