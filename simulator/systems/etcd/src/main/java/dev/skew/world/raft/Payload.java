package dev.skew.world.raft;

/** The content of a log entry. */
public sealed interface Payload permits Command, MembershipChange, Payload.NoOp {

  /** Bytes on the wire and on disk, without the entry's own header. */
  int sizeBytes();

  /**
   * A hash that is equal for equal payloads on every JVM, and almost never for different ones.
   * Checkers compare it at equal indexes of two logs.
   */
  long fingerprint();

  /** The empty entry that starts a leader's term (paper §8) or replaces a rejected change. */
  record NoOp() implements Payload {

    public static final NoOp INSTANCE = new NoOp();

    @Override
    public int sizeBytes() {
      return 0;
    }

    @Override
    public long fingerprint() {
      return 0;
    }
  }
}
