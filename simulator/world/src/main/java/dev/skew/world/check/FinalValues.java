package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The union of the final values on a key's live replicas, and its age. */
final class FinalValues {

  private final TreeSet<String> values = new TreeSet<>();
  private final String key;
  private final StoreView store;
  private final boolean hasOwner;
  private final boolean isAbsentSomewhere;
  private final long settledNanos;
  private final boolean hasUnknownValue;

  FinalValues(WriteLog.KeyWrites writes, WriteLog log, StoreView store) {
    boolean absent = false;
    List<NodeId> owners = store.owners(writes.key);
    for (NodeId owner : owners) {
      List<String> held = store.values(owner, writes.key);
      absent |= held.isEmpty();
      values.addAll(held);
    }
    long latest = absent ? writes.absenceSettledNanos() : -1;
    boolean unknown = false;
    for (String value : values) {
      long settled = log.settledNanos(writes, value);
      unknown |= settled == WriteLog.UNKNOWN_VALUE;
      latest = Math.max(latest, settled);
    }
    this.key = writes.key;
    this.store = store;
    this.hasOwner = !owners.isEmpty();
    this.isAbsentSomewhere = absent;
    this.settledNanos = latest;
    this.hasUnknownValue = unknown;
  }

  Set<String> values() {
    return values;
  }

  /** Whether a live replica exists and all of its values are known. */
  boolean isCheckable() {
    return hasOwner && !hasUnknownValue;
  }

  /** Why the values are not {@linkplain #isCheckable checkable}. */
  String whyUncheckable() {
    return values.isEmpty() ? store.whyUnreadable(key) : "holds " + values;
  }

  String whyUnsettled() {
    return store.whyUnsettled(key);
  }

  /** Whether a final value is not, or no longer, in the write log. */
  boolean hasUnknownValue() {
    return hasUnknownValue;
  }

  boolean isAbsentSomewhere() {
    return isAbsentSomewhere;
  }

  /** The time by which all final values had been written; writes that started later are missing. */
  long settledNanos() {
    return settledNanos;
  }

  /** Whether all final values were written before the given write started. */
  boolean areOlderThan(KnownWrite write) {
    return isCheckable() && settledNanos < write.startNanos;
  }
}
