package dev.skew.world.replica;

import dev.skew.world.replica.ServerState.Handover;
import dev.skew.world.topology.NodeId;

/**
 * The primary's side of a switchover: what there is, then no more writes, and what there is.
 *
 * <p>While the candidate catches up, the primary may give up on it and take writes again. After its
 * final answer it may not, like a participant of two-phase commit that has voted: the candidate may
 * be the primary by now, and the word of it lost. Then it asks until it knows.
 */
final class DemoteRule {

  private final ServerContext context;
  private final ServerState state;
  private final CommitRule commits;

  private boolean isTold;

  DemoteRule(ServerContext context, ServerState state, CommitRule commits) {
    this.context = context;
    this.state = state;
    this.commits = commits;
  }

  /** The process may have ended in the middle of a switchover. */
  void start() {
    if (state.handover != null) {
      doubt(state.handover);
    }
  }

  void onExecutedRequest(NodeId from, long number) {
    context.send(from, new ReplicaMessage.Executed(number, state.executed));
  }

  /** Of two candidates it answers the first; the other follows that one, or times out. */
  void onDemote(NodeId from, ReplicaMessage.Demote demote) {
    boolean isPromised = state.handover != null && !state.handover.candidate().equals(from);
    if (state.source().isPresent() || isPromised) {
      return;
    }
    setReadOnly(true);
    state.handover = new Handover(from, demote.session(), demote.isFinal());
    ask(state.handover);
  }

  void onTimer(long number) {
    if (state.handover != null && state.handover.session() == number) {
      doubt(state.handover);
    }
  }

  void onDisconnected(NodeId peer) {
    Handover handover = state.handover;
    if (handover != null && handover.candidate().equals(peer) && !handover.isFinal()) {
      setReadOnly(false);
    }
  }

  private void doubt(Handover handover) {
    if (handover.isFinal()) {
      ask(handover);
    } else {
      setReadOnly(false);
    }
  }

  private void ask(Handover handover) {
    isTold = false;
    proceed();
    context.setTimer(
        ReplicaTimer.Kind.HANDOVER, handover.session(), context.settings.takeoverTimeoutNanos());
  }

  /** A transaction that was under way may be the last one. */
  void proceed() {
    Handover handover = state.handover;
    if (handover != null && !isTold && commits.isIdle()) {
      isTold = true;
      context.send(
          handover.candidate(), new ReplicaMessage.Demoted(handover.session(), state.executed));
    }
  }

  void onReinstate(long number) {
    if (state.handover != null && state.handover.session() == number) {
      setReadOnly(false);
    }
  }

  /** {@code SET PERSIST super_read_only}, as a failover tool runs it. */
  void setReadOnly(boolean isOn) {
    state.configuration.persistReadOnly(isOn);
    setReadOnlyUntilRestart(isOn);
  }

  /** {@code SET GLOBAL super_read_only}, which ends any switchover here. */
  void setReadOnlyUntilRestart(boolean isOn) {
    state.isAdministratorExempt = false;
    state.handover = null;
    if (state.readOnly != isOn) {
      state.readOnly = isOn;
      context.note(new ReplicaEvent.ReadOnlySet(context.self, isOn));
    }
  }
}
