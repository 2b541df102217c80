package dev.skew.world.quorum;

import dev.skew.world.clock.HybridTimestamp;
import dev.skew.world.clock.VectorClock;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Operation;
import dev.skew.world.quorum.SiblingRow.Version;
import org.jspecify.annotations.Nullable;

/**
 * A client's write, which is applied to the current row to produce the new one.
 *
 * @param value null for a deletion
 */
record Mutation(String key, @Nullable String value, int valueBytes, String seen) {

  private static final String ADD = "add ";
  private static final String REMOVE = "remove ";

  /** Extracts the write from a request, or returns null if it is not a put or a delete. */
  static @Nullable Mutation of(ClientRequest request) {
    if (request.operation() instanceof Operation.Put put) {
      return new Mutation(put.key(), put.value(), request.valueBytes(), request.context());
    }
    if (request.operation() instanceof Operation.Delete delete) {
      return new Mutation(delete.key(), null, 0, request.context());
    }
    return null;
  }

  long valueHash() {
    return value == null ? 0 : Hashing.of(value);
  }

  /** The new row under timestamp versioning. */
  StampedRow stamped(HybridTimestamp stamp, StampedRow.Origin origin) {
    return new StampedRow(stamp, origin, value, valueBytes);
  }

  /**
   * The new row under vector clocks: versions that the client has seen are overwritten, and the
   * others remain.
   *
   * @param dot the actor's write counter
   */
  SiblingRow siblings(SiblingRow current, int actor, long dot, long atNanos) {
    VectorClock overwritten = CausalContext.clockOf(seen, key);
    if (value == null) {
      // A delete without a context removes all local versions, as if it followed a read.
      VectorClock deleted = overwritten.isEmpty() ? current.context() : overwritten;
      return current.without(deleted, atNanos);
    }
    return current.with(overwritten, new Version(actor, dot, value, valueBytes, atNanos), atNanos);
  }

  /**
   * The new CRDT row: {@code +n} and {@code -n} update a counter, {@code add x} and {@code remove
   * x} update a set, and any other value is added to the set.
   */
  CrdtRow merged(CrdtRow current, int actor, long dot, long atNanos) {
    SiblingRow set = current.set();
    if (value == null) {
      return current.withSet(set.without(set.context(), atNanos));
    }
    if (isCounterUpdate(value)) {
      return current.plus(actor, Long.parseLong(value));
    }
    if (value.startsWith(REMOVE)) {
      return current.withSet(set.withoutElement(value.substring(REMOVE.length()), atNanos));
    }
    String element = value.startsWith(ADD) ? value.substring(ADD.length()) : value;
    return current.withSet(
        set.withElement(new Version(actor, dot, element, valueBytes, atNanos), atNanos));
  }

  /** Whether a value is a counter update: a sign and up to fifteen digits. */
  static boolean isCounterUpdate(String value) {
    int length = value.length();
    if (length < 2 || length > 16 || (value.charAt(0) != '+' && value.charAt(0) != '-')) {
      return false;
    }
    for (int i = 1; i < length; i++) {
      if (value.charAt(i) < '0' || value.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }
}
