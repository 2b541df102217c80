package dev.skew.world.quorum;

import org.jspecify.annotations.Nullable;

/**
 * The Paxos acceptor state, which is persisted before any reply that depends on it.
 *
 * @param decided the newest known decision
 * @param promised the lowest ballot that this member accepts for the epoch after {@code decided}
 * @param acceptedBallot the ballot of {@code accepted}, or 0 for none
 * @param accepted the accepted proposal
 */
record AcceptorState(
    QuarantineDecision decided,
    long promised,
    long acceptedBallot,
    @Nullable QuarantineDecision accepted) {

  static final AcceptorState NONE = new AcceptorState(QuarantineDecision.NONE, 0, 0, null);

  AcceptorState promise(long ballot) {
    return new AcceptorState(decided, ballot, acceptedBallot, accepted);
  }

  AcceptorState accept(long ballot, QuarantineDecision decree) {
    return new AcceptorState(decided, ballot, ballot, decree);
  }

  /** The next epoch begins without promises. */
  AcceptorState decide(QuarantineDecision decree) {
    return new AcceptorState(decree, 0, 0, null);
  }
}
