package dev.skew.world.quorum;

import java.util.HashSet;
import java.util.Set;

/**
 * Selects the responses to a read that are safe to use when f replicas may be Byzantine and may
 * collude: those whose values f + 1 replicas hold first hand (masking quorums, Malkhi and Reiter
 * 1998).
 *
 * <p>An unconfirmed value is forged, in flight or partly written, and is withheld. The read
 * succeeds only if at least N - W + 1 responses remain, so that one of them has every write that W
 * correct replicas acknowledged. Otherwise it fails, because a retry is cheaper than a stale read.
 * Byzantine replicas can still hide a write that they acknowledged unless W + R is at least N + 2f
 * + 1, which tolerates a failed replica only if N is at least 4f + 1.
 *
 * <p>Each quarantined replica reduces f by one.
 */
final class Masking {

  private final StoreContext context;

  Masking(StoreContext context) {
    this.context = context;
  }

  /**
   * The number of a key's replicas that may be Byzantine and are not quarantined. It is fixed when
   * a read starts, because a replica that is quarantined later may already have responded.
   */
  int maxFaulty(int keyspace, int range) {
    int faulty = context.settings.byzantine().masking();
    for (int place : context.quarantineState.quarantined()) {
      faulty -= Placement.isReplica(context, keyspace, range, place) ? 1 : 0;
    }
    return Math.max(0, faulty);
  }

  /** Whether enough replicas confirm every value in the merged responses. */
  static boolean isConfirmed(ReadOperation read) {
    return read.maxFaulty == 0 || unconfirmed(read, read.unrefutedMask(), read.maxFaulty + 1) == 0;
  }

  /**
   * Withholds unconfirmed responses.
   *
   * @return whether the rest can answer the read; false if masking is off
   */
  boolean withhold(ReadOperation read) {
    int faulty = read.maxFaulty;
    if (faulty == 0) {
      return false;
    }
    int remaining = read.unrefutedMask();
    int unconfirmed = unconfirmed(read, remaining, faulty + 1);
    while (unconfirmed != 0) {
      remaining &= ~unconfirmed;
      unconfirmed = unconfirmed(read, remaining, faulty + 1);
    }
    read.withhold(read.unrefutedMask() & ~remaining);
    return read.replies() >= read.needed
        && Integer.bitCount(remaining) >= Math.max(faulty + 1, quorum(read));
  }

  /** The number of responses that must include any write held by W correct replicas. */
  private int quorum(ReadOperation read) {
    int keyspace = context.settings.keyspaceOf(read.key);
    return Placement.copies(context, keyspace)
        - context.keyspace(keyspace).replication().writeAcks()
        + 1;
  }

  /** The mask of the given responses that hold an unconfirmed claim of their merged row. */
  private static int unconfirmed(ReadOperation read, int responses, int needed) {
    Row merged = read.merged(responses);
    if (merged == null) {
      return 0;
    }
    int unconfirmed = 0;
    for (Claim claim : merged.claims()) {
      if (Integer.bitCount(holders(read, read.unrefutedMask(), claim, false)) < needed) {
        unconfirmed |= holders(read, responses, claim, /* withHearsay= */ true);
      }
    }
    return unconfirmed;
  }

  /** The mask of the given responses that hold the claim, optionally including hearsay. */
  private static int holders(ReadOperation read, int responses, Claim claim, boolean withHearsay) {
    int holders = 0;
    for (int i = 0; i < read.queried; i++) {
      Row row = (responses & 1 << i) == 0 ? null : read.rows[i];
      holders |= row != null && hasClaim(row, claim, withHearsay) ? 1 << i : 0;
    }
    return holders;
  }

  private static boolean hasClaim(Row row, Claim claim, boolean withHearsay) {
    for (Claim own : row.claims()) {
      if (own.matches(claim) && (withHearsay || !own.isHearsay())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Marks hearsay in a row as first hand once it is confirmed. This is needed when anti-entropy
   * arrives before the write itself or before a read repair.
   *
   * @param confirmation the row from the write's coordinator or from a read with enough witnesses
   */
  static Row confirmed(Row row, Row confirmation) {
    Set<Claim.WriteId> stillHearsay = new HashSet<>();
    for (Claim claim : row.claims()) {
      if (claim.isHearsay() && !hasClaim(confirmation, claim, /* withHearsay= */ false)) {
        stillHearsay.add(claim.write());
      }
    }
    return row.vouched(stillHearsay::contains);
  }
}
