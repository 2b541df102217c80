package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.quorum.DecisionStep.Accept;
import dev.skew.world.quorum.DecisionStep.Accepted;
import dev.skew.world.quorum.DecisionStep.Decided;
import dev.skew.world.quorum.DecisionStep.Prepare;
import dev.skew.world.quorum.DecisionStep.Promise;
import dev.skew.world.quorum.DecisionStep.Proposal;
import dev.skew.world.quorum.DecisionStep.Refused;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The Paxos proposer for quarantine decisions, which handles one proposal at a time. */
final class DecisionProposer {

  private static final int PLACE_BITS = 16;
  private static final long RETRY_NANOS = SimTime.SECOND;

  /** An operator's request fails after this many ballots. */
  private static final int MAX_BALLOTS_PER_REQUEST = 3;

  private final StoreContext context;
  private final QuarantineLimits limits;
  private final Port port;
  private final TreeMap<Integer, Proposal> accused = new TreeMap<>();
  private final Set<Integer> dismissed = new HashSet<>(); // never iterated; of this epoch
  private final ArrayDeque<StoreInput.QuarantineOrdered> requests = new ArrayDeque<>();
  private @Nullable Ballot current;
  private long round;
  private int ballotsOfRequest;
  private boolean isTimerSet;

  /** Connects the proposer to the members. */
  interface Port {

    /** Sends a message to a member, which may be this one. */
    void send(int place, DecisionStep step);

    /** A majority has accepted this decision. */
    void onChosen(QuarantineDecision decision);
  }

  /** The state of one ballot. */
  private static final class Ballot {
    final Proposal proposal;
    final QuarantineDecision base;
    final long number;
    final Set<Integer> promised = new TreeSet<>();
    final Set<Integer> accepted = new TreeSet<>();
    final Set<Integer> rejected = new TreeSet<>();
    long highestAcceptedBallot;
    QuarantineDecision value;
    boolean isAccepting;

    Ballot(Proposal proposal, QuarantineDecision base, long number) {
      this.proposal = proposal;
      this.base = base;
      this.number = number;
      this.value = proposal.decisionAfter(base);
    }
  }

  DecisionProposer(StoreContext context, QuarantineLimits limits, Port port) {
    this.context = context;
    this.limits = limits;
    this.port = port;
  }

  void accuse(Accusation accusation) {
    int subject = accusation.accused();
    context.record(
        new StoreEvent.Accused(context.self, context.ring.at(subject), accusation.subject()));
    if (!context.quarantineState.isQuarantined(subject) && !dismissed.contains(subject)) {
      accused.putIfAbsent(subject, new Proposal(subject, false, false, accusation));
      proposeNext();
    }
  }

  void onRequest(StoreInput.QuarantineOrdered request) {
    requests.add(request);
    proposeNext();
  }

  /** Starts the next proposal unless one is in progress. */
  private void proposeNext() {
    while (current == null
        && !context.quarantineState.isQuarantined(
            context.place)) { // peers ignore a quarantined node
      Proposal proposal = next();
      if (proposal == null) {
        return;
      }
      Optional<Reason> rejection = limits.rejection(context.quarantineState, proposal);
      if (rejection.isPresent()) {
        reject(proposal, rejection.get());
      } else {
        startBallot(proposal);
      }
    }
  }

  private @Nullable Proposal next() {
    StoreInput.QuarantineOrdered request = requests.peek();
    if (request != null) {
      int subject = context.ring.placeOf(request.about());
      return new Proposal(subject, request.isLift(), request.isForced(), null);
    }
    return accused.isEmpty() ? null : accused.firstEntry().getValue();
  }

  private void startBallot(Proposal proposal) {
    QuarantineDecision base = context.quarantineState;
    Ballot ballot = new Ballot(proposal, base, ++round << PLACE_BITS | context.place);
    current = ballot;
    setTimer();
    sendToVoters(ballot, new Prepare(base, ballot.number, proposal));
  }

  private void sendToVoters(Ballot ballot, DecisionStep step) {
    for (int place = 0; place < context.ring.size(); place++) {
      if (isVoter(ballot, place)) {
        port.send(place, step);
      }
    }
  }

  /** Quarantined members and the subject of the proposal do not vote. */
  private static boolean isVoter(Ballot ballot, int place) {
    return !ballot.base.isQuarantined(place) && place != ballot.proposal.subject();
  }

  /** Handles a member's response. */
  void onVote(int from, DecisionStep vote) {
    Ballot ballot = current;
    if (ballot == null || !isVoter(ballot, from)) {
      return;
    }
    if (vote instanceof Promise promise && promise.ballot() == ballot.number) {
      onPromise(ballot, from, promise);
    } else if (vote instanceof Accepted accepted && accepted.ballot() == ballot.number) {
      ballot.accepted.add(from);
      if (ballot.accepted.size() >= limits.majority()) {
        decide(ballot);
      }
    } else if (vote instanceof Refused rejected && rejected.ballot() == ballot.number) {
      onRejected(ballot, from, rejected);
    }
  }

  /** A previously accepted value takes precedence, because it may have been chosen. */
  private void onPromise(Ballot ballot, int from, Promise promise) {
    ballot.promised.add(from);
    if (promise.accepted() != null && promise.acceptedBallot() > ballot.highestAcceptedBallot) {
      ballot.highestAcceptedBallot = promise.acceptedBallot();
      ballot.value = promise.accepted();
    }
    if (!ballot.isAccepting && ballot.promised.size() >= limits.majority()) {
      ballot.isAccepting = true;
      sendToVoters(ballot, new Accept(ballot.value, ballot.number));
    }
  }

  private void onRejected(Ballot ballot, int from, Refused rejected) {
    round = Math.max(round, rejected.promised() >> PLACE_BITS);
    if (rejected.reason().isEmpty()) {
      return; // a higher ballot is in progress; the timer retries
    }
    ballot.rejected.add(from);
    int voters =
        context.ring.size() - ballot.base.quarantined().size() - (isSubjectActive(ballot) ? 1 : 0);
    if (voters - ballot.rejected.size() < limits.majority()) {
      current = null;
      reject(ballot.proposal, rejected.reason());
      proposeNext();
    }
  }

  private static boolean isSubjectActive(Ballot ballot) {
    return !ballot.base.isQuarantined(ballot.proposal.subject());
  }

  private void decide(Ballot ballot) {
    QuarantineDecision decision = ballot.value;
    for (int place = 0; place < context.ring.size(); place++) {
      recordChange(ballot, place);
    }
    port.onChosen(decision);
    for (int place = 0; place < context.ring.size(); place++) {
      if (place != context.place) {
        port.send(place, new Decided(decision));
      }
    }
  }

  private void recordChange(Ballot ballot, int place) {
    boolean isQuarantined = ballot.value.isQuarantined(place);
    if (isQuarantined != ballot.base.isQuarantined(place)) {
      context.record(
          new StoreEvent.QuarantineDecided(
              context.self, context.ring.at(place), !isQuarantined, ballot.value.epoch()));
    }
  }

  /** Handles a new decision from any proposer, completing the requests that it satisfies. */
  void onDecided() {
    current = null;
    dismissed.clear();
    accused.keySet().removeIf(context.quarantineState::isQuarantined);
    StoreInput.QuarantineOrdered request = requests.peek();
    if (request != null) {
      int subject = context.ring.placeOf(request.about());
      if (context.quarantineState.isQuarantined(subject) != request.isLift()) {
        requests.remove();
        respond(request, Outcome.OK, Reason.NONE);
      }
    }
    proposeNext();
  }

  private void reject(Proposal proposal, Reason reason) {
    if (proposal.accusation() == null) {
      respond(requests.remove(), Outcome.FAILED, reason);
      return;
    }
    accused.remove(proposal.subject());
    dismissed.add(proposal.subject());
    context.record(
        new StoreEvent.ChargeDismissed(context.self, context.ring.at(proposal.subject()), reason));
  }

  private void respond(StoreInput.QuarantineOrdered request, Outcome outcome, Reason error) {
    ballotsOfRequest = 0;
    context.emit(
        new StoreEffect.Respond(
            request.operator(),
            new ClientResponse(request.id(), outcome, List.of(), "", 0, error)));
  }

  private void setTimer() {
    if (!isTimerSet) {
      isTimerSet = true;
      // A random delay prevents dueling proposers.
      context.setTimer(Timers.DECISION, RETRY_NANOS + context.random.nextLong(RETRY_NANOS));
    }
  }

  void onTimer() {
    isTimerSet = false;
    Ballot ballot = current;
    if (ballot == null) {
      return;
    }
    current = null;
    if (ballot.proposal.accusation() == null && ++ballotsOfRequest >= MAX_BALLOTS_PER_REQUEST) {
      Reason error = StoreError.TOO_FEW_VOTES.with(limits.majority());
      respond(Objects.requireNonNull(requests.poll()), Outcome.UNKNOWN, error);
    }
    proposeNext();
  }
}
