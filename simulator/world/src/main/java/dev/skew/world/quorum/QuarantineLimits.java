package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.world.quorum.DecisionStep.Proposal;
import java.util.Optional;

/** Checks that a quarantine leaves enough members to vote and enough replicas to serve requests. */
final class QuarantineLimits {

  private final HashRing ring;
  private final StoreSettings settings;

  QuarantineLimits(HashRing ring, StoreSettings settings) {
    this.ring = ring;
    this.settings = settings;
  }

  /** The votes that a decision needs: a majority of all members, including quarantined ones. */
  int majority() {
    return ring.size() / 2 + 1;
  }

  /** The reason for rejecting a proposal, or empty if it is allowed. */
  Optional<Reason> rejection(QuarantineDecision base, Proposal proposal) {
    String name = ring.at(proposal.subject()).name();
    boolean isQuarantined = base.isQuarantined(proposal.subject());
    if (proposal.isLift()) {
      return isQuarantined ? Optional.empty() : Optional.of(StoreError.NOT_QUARANTINED.with(name));
    }
    if (isQuarantined) {
      return Optional.of(StoreError.ALREADY_QUARANTINED.with(name));
    }
    int remaining = ring.size() - base.quarantined().size() - 1;
    if (remaining < majority()) {
      Reason reason =
          remaining == 0
              ? StoreError.LAST_VOTER.with(name)
              : StoreError.TOO_FEW_VOTERS_LEFT.with(remaining, ring.size(), majority());
      return Optional.of(
          proposal.isForced() ? StoreError.FORCE_CASTS_NO_VOTES.with(reason) : reason);
    }
    return proposal.isForced()
        ? Optional.empty()
        : unavailability(base.with(proposal.subject()), proposal);
  }

  /** The reason why some keys would become unavailable, if any. */
  private Optional<Reason> unavailability(QuarantineDecision after, Proposal proposal) {
    for (KeyspaceSettings keyspace : settings.keyspaces()) {
      boolean isAuthority =
          proposal.subject() == Math.min(settings.stamps().authority(), ring.size() - 1);
      if (keyspace.versioning() == Versioning.DB_TIMESTAMP && isAuthority) {
        return Optional.of(
            StoreError.IS_TIMESTAMP_AUTHORITY.with(ring.at(proposal.subject()), keyspace.name()));
      }
      Optional<Reason> reason = unavailability(after, keyspace);
      if (reason.isPresent()) {
        return reason;
      }
    }
    return Optional.empty();
  }

  private Optional<Reason> unavailability(QuarantineDecision after, KeyspaceSettings keyspace) {
    KeyspaceSettings.Replication replication = keyspace.replication();
    int needed = Math.max(replication.writeAcks(), replication.readReplies());
    int copies = keyspace.isSloppy() ? ring.size() : Math.min(replication.copies(), ring.size());
    for (int range = 0; range < ring.rangeCount(); range++) {
      int remaining = 0;
      for (int place : ring.walk(range, copies)) {
        remaining += after.isQuarantined(place) ? 0 : 1;
      }
      if (remaining < needed) {
        return Optional.of(
            StoreError.TOO_FEW_REPLICAS_LEFT.with(keyspace.name(), remaining, needed));
      }
    }
    return Optional.empty();
  }
}
