package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a quarantine decision: one Paxos instance per epoch (Lamport 2001, section 2.2),
 * as Cassandra's lightweight transactions have one per key.
 */
sealed interface DecisionStep {

  /** The name in traces. */
  String label();

  /**
   * Phase 1a.
   *
   * @param base the sender's newest decision, on which the next one builds
   */
  record Prepare(QuarantineDecision base, long ballot, Proposal proposal) implements DecisionStep {

    @Override
    public String label() {
      return "prepare";
    }
  }

  /** Phase 1b: promises to reject earlier ballots, and returns the accepted value, if any. */
  record Promise(
      long epoch, long ballot, long acceptedBallot, @Nullable QuarantineDecision accepted)
      implements DecisionStep {

    @Override
    public String label() {
      return "promise";
    }
  }

  /** Phase 2a: requests that the value be accepted. */
  record Accept(QuarantineDecision decision, long ballot) implements DecisionStep {

    @Override
    public String label() {
      return "accept";
    }
  }

  /** Phase 2b: the value was accepted. */
  record Accepted(long epoch, long ballot) implements DecisionStep {

    @Override
    public String label() {
      return "accepted";
    }
  }

  /**
   * A rejection.
   *
   * @param promised the higher ballot already promised; 0 if the proposal is invalid
   * @param reason why the proposal is invalid; empty if the ballot is stale
   */
  record Refused(long epoch, long ballot, long promised, Reason reason) implements DecisionStep {

    @Override
    public String label() {
      return "refused";
    }
  }

  /** Announces the chosen value. */
  record Decided(QuarantineDecision decision) implements DecisionStep {

    @Override
    public String label() {
      return "decided";
    }
  }

  /**
   * A proposal to quarantine or release a node.
   *
   * @param subject its ring position
   * @param accusation null for an operator's request
   */
  record Proposal(int subject, boolean isLift, boolean isForced, @Nullable Accusation accusation) {

    QuarantineDecision decisionAfter(QuarantineDecision base) {
      return isLift ? base.without(subject) : base.with(subject);
    }
  }
}
