package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.world.quorum.DecisionStep.Charge;
import java.util.Optional;

/** What a quarantine must leave: who can decide on the next one, and who can serve. */
final class QuarantineLimits {

  private final HashRing ring;
  private final StoreSettings settings;

  QuarantineLimits(HashRing ring, StoreSettings settings) {
    this.ring = ring;
    this.settings = settings;
  }

  /** How many votes a decision needs: more than half of all members, whoever is out. */
  int majority() {
    return ring.size() / 2 + 1;
  }

  /** Why a decree cannot be changed so, empty when it can. */
  Optional<Reason> refusal(Decree base, Charge charge) {
    String name = ring.at(charge.about()).name();
    boolean isOut = base.isOut(charge.about());
    if (charge.isLift()) {
      return isOut ? Optional.empty() : Optional.of(StoreError.NOT_QUARANTINED.with(name));
    }
    if (isOut) {
      return Optional.of(StoreError.ALREADY_QUARANTINED.with(name));
    }
    int left = ring.size() - base.out().size() - 1;
    if (left < majority()) {
      Reason reason =
          left == 0
              ? StoreError.LAST_VOTER.with(name)
              : StoreError.TOO_FEW_VOTERS_LEFT.with(left, ring.size(), majority());
      return Optional.of(charge.isForced() ? StoreError.FORCE_CASTS_NO_VOTES.with(reason) : reason);
    }
    return charge.isForced() ? Optional.empty() : starved(base.with(charge.about()), charge);
  }

  /** Who could not be served any more. */
  private Optional<Reason> starved(Decree after, Charge charge) {
    for (KeyspaceSettings keyspace : settings.keyspaces()) {
      boolean isAuthority =
          charge.about() == Math.min(settings.stamps().authority(), ring.size() - 1);
      if (keyspace.versioning() == Versioning.DB_TIMESTAMP && isAuthority) {
        return Optional.of(
            StoreError.IS_TIMESTAMP_AUTHORITY.with(ring.at(charge.about()), keyspace.name()));
      }
      Optional<Reason> refusal = starved(after, keyspace);
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    return Optional.empty();
  }

  private Optional<Reason> starved(Decree after, KeyspaceSettings keyspace) {
    KeyspaceSettings.Replication replication = keyspace.replication();
    int needed = Math.max(replication.writeAcks(), replication.readReplies());
    int copies = keyspace.isSloppy() ? ring.size() : Math.min(replication.copies(), ring.size());
    for (int range = 0; range < ring.rangeCount(); range++) {
      int left = 0;
      for (int place : ring.walk(range, copies)) {
        left += after.isOut(place) ? 0 : 1;
      }
      if (left < needed) {
        return Optional.of(StoreError.TOO_FEW_REPLICAS_LEFT.with(keyspace.name(), left, needed));
      }
    }
    return Optional.empty();
  }
}
