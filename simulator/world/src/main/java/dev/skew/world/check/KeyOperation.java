package dev.skew.world.check;

import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import org.jspecify.annotations.Nullable;

/** An operation's part in the history of one key. */
final class KeyOperation {

  final Invocation invocation;

  /** Its write to this key; null for a read. */
  @Nullable OpenWrite write;

  /** The logical time that identifies a pending read in the linearizer. */
  long readStartedAt;

  /** The key's event number at invocation, used to replay calls. */
  final long startedAt;

  /** The event number at completion or timeout; 0 while pending. */
  long endedAt;

  /** The response, even if late; null while pending. */
  @Nullable Completion completion;

  KeyOperation(Invocation invocation, long startedAt) {
    this.invocation = invocation;
    this.startedAt = startedAt;
  }

  @Override
  public String toString() {
    return EvidenceFormat.line(invocation, completion);
  }
}
