package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.world.quorum.DecisionStep.Accept;
import dev.skew.world.quorum.DecisionStep.Accepted;
import dev.skew.world.quorum.DecisionStep.Decided;
import dev.skew.world.quorum.DecisionStep.Prepare;
import dev.skew.world.quorum.DecisionStep.Promise;
import dev.skew.world.quorum.DecisionStep.Proposal;
import dev.skew.world.quorum.DecisionStep.Refused;
import dev.skew.world.topology.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * Votes on, persists and enforces quarantines: a quarantined node is ignored and gets no requests,
 * and its writes are stored as hints.
 *
 * <p>This is a Paxos acceptor and learner with one instance per epoch. A member votes for a
 * proposal only if its evidence is valid and enough members and replicas would remain.
 */
final class Quarantine {

  private final StoreContext context;
  private final Replica replica;
  private final CommitLog log;
  private final QuarantineLimits limits;
  private final IntConsumer onLifted;
  private final DecisionProposer proposer;
  private final Map<NodeId, Long> accusations = new TreeMap<>();
  private AcceptorState state;

  /**
   * @param onLifted called with the ring position of a member whose quarantine is lifted
   */
  Quarantine(StoreContext context, Replica replica, CommitLog log, IntConsumer onLifted) {
    this.context = context;
    this.replica = replica;
    this.log = log;
    this.limits = new QuarantineLimits(context.ring, context.settings);
    this.onLifted = onLifted;
    this.state = log.savedAcceptorState();
    context.quarantineState = state.decided();
    this.proposer = new DecisionProposer(context, limits, new Members());
  }

  /** Connects the proposer to all members, including this one. */
  private final class Members implements DecisionProposer.Port {

    @Override
    public void send(int place, DecisionStep step) {
      Quarantine.this.send(place, step);
    }

    @Override
    public void onChosen(QuarantineDecision decision) {
      learn(decision);
    }
  }

  void accuse(Accusation accusation) {
    accusations.merge(context.ring.at(accusation.accused()), 1L, Long::sum);
    proposer.accuse(accusation);
  }

  Map<NodeId, Long> accusations() {
    return Collections.unmodifiableMap(accusations);
  }

  void onOrder(StoreInput.QuarantineOrdered order) {
    proposer.onRequest(order);
  }

  void onTimer() {
    proposer.onTimer();
  }

  /** Ignores a message from a quarantined node, except to send it a decision that it missed. */
  void onQuarantinedSender(int from, StoreMessage message) {
    if (message instanceof StoreMessage.Gossip gossip) {
      onGossip(from, gossip.epoch());
    }
  }

  /** Sends the current decision to a peer that missed it. */
  void onGossip(int from, long epoch) {
    if (epoch < context.quarantineState.epoch()) {
      send(from, new Decided(context.quarantineState));
    }
  }

  void onStep(int from, DecisionStep step) {
    boolean isQuarantined = context.quarantineState.isQuarantined(from);
    if (step instanceof Decided decided && !isQuarantined) {
      learn(decided.decision());
    } else if (step instanceof Prepare prepare) {
      onPrepare(from, prepare);
    } else if (step instanceof Accept accept) {
      onAccept(from, accept);
    } else if (!isQuarantined) {
      proposer.onVote(from, step);
    }
  }

  private void onPrepare(int from, Prepare prepare) {
    if (!context.quarantineState.isQuarantined(from)) {
      learn(prepare.base());
    }
    long epoch = context.quarantineState.epoch() + 1;
    long ballot = prepare.ballot();
    if (replyIfStale(from, prepare.base().epoch() + 1)) {
      return;
    }
    Optional<Reason> objection = objection(prepare.proposal());
    if (objection.isPresent()) {
      send(from, new Refused(epoch, ballot, 0, objection.get()));
    } else if (ballot <= state.promised()) {
      send(from, new Refused(epoch, ballot, state.promised(), Reason.NONE));
    } else {
      state = state.promise(ballot);
      Promise promise = new Promise(epoch, ballot, state.acceptedBallot(), state.accepted());
      saveThenSend(from, promise);
    }
  }

  private void onAccept(int from, Accept accept) {
    long epoch = accept.decision().epoch();
    if (replyIfStale(from, epoch) || epoch != context.quarantineState.epoch() + 1) {
      return;
    }
    if (accept.ballot() < state.promised()) {
      send(from, new Refused(epoch, accept.ballot(), state.promised(), Reason.NONE));
    } else {
      state = state.accept(accept.ballot(), accept.decision());
      saveThenSend(from, new Accepted(epoch, accept.ballot()));
    }
  }

  /** Replies with the current decision if the epoch has ended or the sender is quarantined. */
  private boolean replyIfStale(int from, long epoch) {
    boolean isStale =
        epoch <= context.quarantineState.epoch() || context.quarantineState.isQuarantined(from);
    if (isStale) {
      send(from, new Decided(context.quarantineState));
    }
    return isStale;
  }

  /** This member's reason for rejecting the proposal, if any. */
  private Optional<Reason> objection(Proposal proposal) {
    Optional<Reason> refusal = limits.rejection(context.quarantineState, proposal);
    Accusation accusation = proposal.accusation();
    return refusal.isPresent() || accusation == null ? refusal : accusation.verify(verifier());
  }

  private Accusation.Verifier verifier() {
    int witnessesNeeded = context.settings.byzantine().witnessesNeeded();
    return new Accusation.Verifier(context.quarantineState, witnessesNeeded, replica.table()::get);
  }

  private void learn(QuarantineDecision decision) {
    if (decision.epoch() <= context.quarantineState.epoch()) {
      return;
    }
    QuarantineDecision before = context.quarantineState;
    state = state.decide(decision);
    log.appendAcceptorState(state, null);
    context.quarantineState = decision;
    before.quarantined().stream()
        .filter(place -> !decision.isQuarantined(place))
        .forEach(onLifted::accept);
    proposer.onDecided();
  }

  private void saveThenSend(int to, DecisionStep step) {
    log.appendAcceptorState(state, () -> send(to, step));
  }

  private void send(int to, DecisionStep step) {
    if (to == context.place) {
      onStep(to, step);
    } else {
      context.send(to, new StoreMessage.Decide(context.stamp(), step));
    }
  }
}
