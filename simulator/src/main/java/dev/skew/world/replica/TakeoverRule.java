package dev.skew.world.replica;

import dev.skew.kernel.Reason;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * How a replica becomes the primary, as MySQL Shell 8.0's ReplicaSet does it.
 *
 * <p>{@code setPrimaryInstance()}: the candidate catches up twice while the primary takes writes,
 * so that little is left for the time in which nobody does; then the primary takes no more, the
 * candidate executes the rest and takes writes, and all others follow. {@code
 * forcePrimaryInstance()}: the candidate executes what it has received and takes writes. The former
 * primary is neither asked nor told: what it had not sent is not here, and if it lives it goes on
 * taking writes. Each wait has an end, at which everything is as before.
 */
final class TakeoverRule {

  private enum Phase {
    NONE,
    /** The candidate executes its backlog. */
    SYNCHRONIZING,
    /** It executes what was committed meanwhile. */
    PRE_SYNCHRONIZING,
    /** The primary takes no more writes, and the candidate executes the last ones. */
    LOCKED,
    /** It makes sure that the primary has not given up on it meanwhile, and will not. */
    CONFIRMING,
    /** The candidate executes what it has received. */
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

  /** What the primary had when it was asked in this phase; null before it has answered. */
  private @Nullable GtidSet wanted;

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
    abandon();
    enter(isForced ? Phase.DRAINING : Phase.SYNCHRONIZING);
    proceed();
  }

  /** The primary says what it has, or had when it took its last write. */
  void onAnswer(long number, GtidSet executed) {
    if (number == session && phase != Phase.NONE) {
      wanted = executed;
      proceed();
    }
  }

  /** A primary that has made way may ask long after: what became of the switchover? */
  void onDemoted(NodeId from, ReplicaMessage.Demoted demoted) {
    if (phase.locksThePrimary() && demoted.session() == session) {
      onAnswer(session, demoted.executed());
    } else if (state.source().filter(from::equals).isPresent()) {
      context.send(from, new ReplicaMessage.Reinstate(demoted.session()));
    } else if (state.source().isEmpty() && !state.readOnly) {
      context.send(from, new ReplicaMessage.FollowMe(demoted.session(), false));
    }
  }

  /** The applier has committed: perhaps this is all that was waited for. */
  void proceed() {
    if (!hasWhatItWaitsFor()) {
      return;
    }
    switch (phase) {
      case SYNCHRONIZING -> enter(Phase.PRE_SYNCHRONIZING);
      case PRE_SYNCHRONIZING -> enter(Phase.LOCKED);
      case LOCKED -> enter(Phase.CONFIRMING);
      case CONFIRMING -> takeOver(false);
      case DRAINING -> takeOver(true);
      case NONE -> {}
    }
  }

  private boolean hasWhatItWaitsFor() {
    return phase == Phase.DRAINING
        ? applier.isDrained()
        : wanted != null && state.executed.containsAll(wanted);
  }

  void onTimeout(long number) {
    if (number != session || phase == Phase.NONE) {
      return;
    }
    Reason reason =
        phase == Phase.DRAINING
            ? SwitchoverError.RELAY_LOG_TIMEOUT.with()
            : wanted == null
                ? SwitchoverError.PRIMARY_TIMEOUT.with()
                : SwitchoverError.CATCH_UP_TIMEOUT.with();
    fail(reason);
  }

  /** The server gets other data: it is no candidate any more. */
  void onRebuild() {
    if (phase != Phase.NONE) {
      fail(SwitchoverError.CANDIDATE_REBUILDING.with());
    }
  }

  private void fail(Reason reason) {
    abandon();
    context.note(new ReplicaEvent.TakeoverFailed(context.self, reason));
  }

  /** What was begun is undone, for it failed or somebody wants something else. */
  void abandon() {
    if (phase.locksThePrimary()) {
      context.send(state.source().orElse(null), new ReplicaMessage.Reinstate(session));
    }
    phase = Phase.NONE;
    wanted = null;
  }

  private void enter(Phase next) {
    phase = next;
    wanted = null;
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
    wanted = null;
    receiver.stop();
    applier.stop();
    applier.discardRelay();
    state.removeSource();
    state.delayNanos = 0;
    state.readOnly = false;
    state.configuration.persistReadOnly(false);
    semiSync.onRoleChanged(true);
    context.note(new ReplicaEvent.Promoted(context.self, isForced, state.executed));
    for (NodeId member : context.members) {
      if (!member.equals(context.self)) {
        context.send(member, new ReplicaMessage.FollowMe(session, isForced));
      }
    }
  }
}
