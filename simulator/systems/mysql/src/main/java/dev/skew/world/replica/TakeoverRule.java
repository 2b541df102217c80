package dev.skew.world.replica;

import dev.skew.kernel.Reason;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Promotes a replica to primary, as MySQL Shell 8.0's ReplicaSet does.
 *
 * <p>With {@code setPrimaryInstance()}, the candidate catches up twice while the primary accepts
 * writes, to keep the write outage short. The primary then becomes read-only, the candidate
 * executes the rest and takes over, and all others follow it. With {@code forcePrimaryInstance()},
 * the candidate executes its relay log and takes over without involving the old primary, whose
 * unsent transactions are missing and which keeps accepting writes if it is alive. A timeout in any
 * phase rolls the promotion back.
 */
final class TakeoverRule {

  private enum Phase {
    NONE,
    /** The candidate executes its backlog. */
    SYNCHRONIZING,
    /** It executes the transactions committed meanwhile. */
    PRE_SYNCHRONIZING,
    /** The primary is read-only, and the candidate executes the last writes. */
    LOCKED,
    /** It confirms that the primary has not aborted the switchover, and will not. */
    CONFIRMING,
    /** The candidate executes its relay log. */
    DRAINING;

    boolean locksThePrimary() {
      return this == LOCKED || this == CONFIRMING;
    }
  }

  private final ServerContext context;
  private final ServerState state;
  private final ReceiverRule receiver;
  private final ApplierRule applier;
  private final SemiSyncRule semiSync;

  private Phase phase = Phase.NONE;
  private long session;

  /** The primary's executed set in this phase; null until it responds. */
  private @Nullable GtidSet awaited;

  TakeoverRule(
      ServerContext context,
      ServerState state,
      ReceiverRule receiver,
      ApplierRule applier,
      SemiSyncRule semiSync) {
    this.semiSync = semiSync;
    this.context = context;
    this.state = state;
    this.receiver = receiver;
    this.applier = applier;
  }

  void onPromote(boolean isForced) {
    if (state.source().isEmpty()) {
      return;
    }
    abort();
    enter(isForced ? Phase.DRAINING : Phase.SYNCHRONIZING);
    proceed();
  }

  /** Handles the primary's report of its executed set. */
  void onExecuted(long number, GtidSet executed) {
    if (number == session && phase != Phase.NONE) {
      awaited = executed;
      proceed();
    }
  }

  /** A demoted primary may repeat its response much later, to learn the outcome. */
  void onDemoted(NodeId from, ReplicaMessage.Demoted demoted) {
    if (phase.locksThePrimary() && demoted.session() == session) {
      onExecuted(session, demoted.executed());
    } else if (state.source().filter(from::equals).isPresent()) {
      context.send(from, new ReplicaMessage.Reinstate(demoted.session()));
    } else if (state.source().isEmpty() && !state.readOnly) {
      context.send(from, new ReplicaMessage.FollowMe(demoted.session(), /* isForced= */ false));
    }
  }

  /** Advances to the next phase if the awaited transactions are executed. */
  void proceed() {
    if (!isCaughtUp()) {
      return;
    }
    switch (phase) {
      case SYNCHRONIZING -> enter(Phase.PRE_SYNCHRONIZING);
      case PRE_SYNCHRONIZING -> enter(Phase.LOCKED);
      case LOCKED -> enter(Phase.CONFIRMING);
      case CONFIRMING -> takeOver(/* isForced= */ false);
      case DRAINING -> takeOver(/* isForced= */ true);
      case NONE -> {}
    }
  }

  private boolean isCaughtUp() {
    return phase == Phase.DRAINING
        ? applier.isDrained()
        : awaited != null && state.executed.containsAll(awaited);
  }

  void onTimeout(long number) {
    if (number != session || phase == Phase.NONE) {
      return;
    }
    fail(timeoutReason());
  }

  private Reason timeoutReason() {
    if (phase == Phase.DRAINING) {
      return SwitchoverError.RELAY_LOG_TIMEOUT.with();
    }
    return awaited == null
        ? SwitchoverError.PRIMARY_TIMEOUT.with()
        : SwitchoverError.CATCH_UP_TIMEOUT.with();
  }

  /** Fails a promotion when the candidate is rebuilt. */
  void onRebuild() {
    if (phase != Phase.NONE) {
      fail(SwitchoverError.CANDIDATE_REBUILDING.with());
    }
  }

  private void fail(Reason reason) {
    abort();
    context.record(new ReplicaEvent.TakeoverFailed(context.self, reason));
  }

  /** Rolls back a promotion that has failed or was superseded. */
  void abort() {
    if (phase.locksThePrimary()) {
      context.send(state.source().orElse(null), new ReplicaMessage.Reinstate(session));
    }
    phase = Phase.NONE;
    awaited = null;
  }

  private void enter(Phase next) {
    phase = next;
    awaited = null;
    session = context.nextSession();
    if (next.locksThePrimary()) {
      boolean isFinal = next == Phase.CONFIRMING;
      context.send(state.source().orElse(null), new ReplicaMessage.Demote(session, isFinal));
    } else if (next != Phase.DRAINING) {
      context.send(state.source().orElse(null), new ReplicaMessage.ExecutedRequest(session));
    }
    context.setTimer(ReplicaTimer.Kind.TAKEOVER, session, context.settings.takeoverTimeoutNanos());
  }

  private void takeOver(boolean isForced) {
    phase = Phase.NONE;
    awaited = null;
    receiver.stop();
    applier.stop();
    applier.discardRelay();
    state.removeSource();
    state.delayNanos = 0;
    state.readOnly = false;
    state.configuration.persistReadOnly(false);
    semiSync.onRoleChanged(/* isPrimary= */ true);
    context.record(new ReplicaEvent.Promoted(context.self, isForced, state.executed));
    for (NodeId member : context.members) {
      if (!member.equals(context.self)) {
        context.send(member, new ReplicaMessage.FollowMe(session, isForced));
      }
    }
  }
}
