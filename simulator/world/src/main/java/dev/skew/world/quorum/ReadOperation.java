package dev.skew.world.quorum;

import dev.skew.world.quorum.Claim.WriteId;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's state of a read in flight. A mask is a set of replicas: bit {@code i} stands
 * for {@code replicas[i]}.
 */
final class ReadOperation {

  final long id;
  final Requester requester;
  final String key;
  final int needed;

  /** Ring positions of the live replicas, in query order. */
  final int[] replicas;

  final @Nullable Row[] rows;

  /** The number of replicas queried so far. */
  int queried;

  int repliedMask;

  /** The replicas that a blocking repair waits for. */
  int repairMask;

  /** The replicas whose responses are proven wrong. */
  int refutedMask;

  /** The refuted replicas that claimed to be witnesses. */
  int accusedMask;

  /** The replicas whose responses are unconfirmed. */
  int withheldMask;

  /** The number of Byzantine replicas to mask. */
  int maxFaulty;

  boolean hasContradiction;
  boolean isRepairing;
  boolean isAnswered;

  /** The merge of all responses, or null for an absent key. */
  @Nullable Row merged;

  /** The merged row when the quorum was reached, which is repaired and returned. */
  @Nullable Row result;

  ReadOperation(long id, Requester requester, String key, int needed, int[] replicas) {
    this.id = id;
    this.requester = requester;
    this.key = key;
    this.needed = needed;
    this.replicas = replicas;
    this.rows = new Row[replicas.length];
  }

  int indexOf(int place) {
    for (int i = 0; i < queried; i++) {
      if (replicas[i] == place) {
        return i;
      }
    }
    return -1;
  }

  boolean hasReplied(int index) {
    return includes(repliedMask, index);
  }

  static boolean includes(int mask, int index) {
    return (mask & 1 << index) != 0;
  }

  /** Whether a replica owes its response, or the acknowledgment of a blocking repair. */
  boolean isWaitingFor(int index) {
    return !hasReplied(index) || includes(repairMask, index);
  }

  boolean awaitsRepair() {
    return repairMask != 0;
  }

  void onRepaired(int index) {
    repairMask &= ~(1 << index);
  }

  /** Takes the row that repairs a replica as its response, so that it is repaired only once. */
  void replaceResponse(int index, Row repaired) {
    rows[index] = repaired;
    refutedMask &= ~(1 << index);
  }

  void addResponse(int index, @Nullable Row row) {
    repliedMask |= 1 << index;
    rows[index] = row;
    if (row != null) {
      merged = merged == null ? row : merged.merge(row);
    }
  }

  /** Whether no two responses have different values for the same write. */
  boolean isConsistent() {
    for (int i = 1; i < queried; i++) {
      Row row = rows[i];
      for (int j = 0; j < i && row != null; j++) {
        Row other = rows[j];
        if (other != null && row.contradicts(other)) {
          return false;
        }
      }
    }
    return true;
  }

  /** The number of unrefuted responses that have this write first hand. */
  int witnesses(WriteId write) {
    int count = 0;
    for (int i = 0; i < queried; i++) {
      Row row = rows[i];
      if (row != null && !includes(refutedMask, i)) {
        for (Claim claim : row.claims()) {
          count += claim.write().equals(write) && !claim.isHearsay() ? 1 : 0;
        }
      }
    }
    return count;
  }

  /** Whether all replicas have been queried and have responded. */
  boolean isExhausted() {
    return queried == replicas.length && replies() == queried;
  }

  /** Excludes refuted responses from the result. */
  void refute(int refuted, int accused) {
    accusedMask |= accused;
    if (refuted == refutedMask) {
      return;
    }
    refutedMask = refuted;
    merged = merged(unrefutedMask());
  }

  /** Excludes exactly these unrefuted responses from the result. */
  void withhold(int withheld) {
    withheldMask = withheld;
    merged = merged(unrefutedMask() & ~withheld);
  }

  int unrefutedMask() {
    return repliedMask & ~refutedMask;
  }

  /** Merges the given responses; null for an absent key. */
  @Nullable Row merged(int responses) {
    Row all = null;
    for (int i = 0; i < queried; i++) {
      Row row = rows[i];
      if (row != null && includes(responses, i)) {
        all = all == null ? row : all.merge(row);
      }
    }
    return all;
  }

  int unrefutedCount() {
    return Integer.bitCount(unrefutedMask());
  }

  int replies() {
    return Integer.bitCount(repliedMask);
  }

  /** The mask of the responses that are refuted or older than the merged row. */
  int staleMask() {
    int stale = 0;
    for (int i = 0; i < queried; i++) {
      stale |= isStale(i) ? 1 << i : 0;
    }
    return stale;
  }

  private boolean isStale(int index) {
    Row row = rows[index];
    int bit = 1 << index;
    if ((repliedMask & bit) == 0 || ((accusedMask | withheldMask) & bit) != 0 || merged == null) {
      return false;
    }
    return (refutedMask & bit) != 0 || row == null || row.hash() != merged.hash();
  }
}
