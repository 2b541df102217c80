package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Invocation;
import org.jspecify.annotations.Nullable;

/** A client's write to one key, and its outcome as far as known. */
final class KnownWrite {

  /** The settle time of a write that may still take effect. */
  static final long NEVER = Long.MAX_VALUE;

  static final KnownWrite[] NONE = {};

  /** All writes of its key. */
  final WriteLog.KeyWrites keyWrites;

  /** The written value, or a unique placeholder for a deletion. */
  final String value;

  final boolean isDeletion;

  /** The invocation's id; the invocation is not retained, to save memory. */
  final long id;

  private final NodeId client;
  private final int session;
  final long startNanos;

  /** The time at which it was first acknowledged or read, otherwise {@link #NEVER}. */
  long settledNanos = NEVER;

  /** Whether it was acknowledged before the client's timeout. */
  boolean acknowledged;

  /** Whether its client has a response, or has given up. */
  boolean completed;

  /** Whether it failed definitely. */
  boolean rejected;

  /** Whether a read has returned it. */
  boolean observed;

  /** The next write of its key by start time, while both are retained in full. */
  @Nullable KnownWrite newer;

  @Nullable KnownWrite older;

  /** The writes that causally precede this one, as known to its session at its start. */
  KnownWrite[] causes = NONE;

  KnownWrite(
      WriteLog.KeyWrites keyWrites, String value, boolean isDeletion, Invocation invocation) {
    this.keyWrites = keyWrites;
    this.value = value;
    this.isDeletion = isDeletion;
    this.id = invocation.id();
    this.client = invocation.client();
    this.session = invocation.session();
    this.startNanos = invocation.invokedNanos();
  }

  boolean hasSameSessionAs(KnownWrite other) {
    return session == other.session && client.equals(other.client);
  }

  /** The write that started later; {@code one} on a tie. */
  static KnownWrite later(KnownWrite one, KnownWrite other) {
    return other.startNanos > one.startNanos ? other : one;
  }

  /** Formats the write as one line of evidence. */
  @Override
  public String toString() {
    return EvidenceFormat.span(startNanos, settledNanos)
        + " "
        + EvidenceFormat.session(client, session)
        + (isDeletion ? " deleted " + keyWrites.key : " wrote " + keyWrites.key + " = " + value);
  }
}
