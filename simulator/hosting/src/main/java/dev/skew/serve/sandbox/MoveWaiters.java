package dev.skew.serve.sandbox;

import dev.skew.serve.sandbox.SandboxException.Kind;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The callers that wait for the end of a {@link ClockMove}. They hold no thread. */
final class MoveWaiters {

  /** Callers that have timed out stay in the list, so the oldest makes room for a new one. */
  private static final int MAX_WAITERS = 1_000;

  private final Queue<Waiter> waiters = new ArrayDeque<>();

  private record Waiter(String moveId, ActorRef<StatusReply<ClockMove>> replyTo) {}

  void add(String moveId, ActorRef<StatusReply<ClockMove>> replyTo) {
    if (waiters.size() == MAX_WAITERS) {
      new SandboxException(Kind.UNAVAILABLE, "too many requests wait for the clock; retry")
          .sendTo(waiters.remove().replyTo());
    }
    waiters.add(new Waiter(moveId, replyTo));
  }

  /** Replies to those whose moves are no longer in progress in the stored state. */
  void settle(SandboxState state) {
    waiters.removeIf(waiter -> reply(waiter, state));
  }

  private static boolean reply(Waiter waiter, SandboxState state) {
    ClockMove move = state.moves().find(waiter.moveId()).orElse(null);
    if (move == null) {
      new SandboxException(Kind.UNKNOWN, "the sandbox was deleted").sendTo(waiter.replyTo());
      return true;
    }
    if (move.result() == null) {
      return false;
    }
    waiter.replyTo().tell(StatusReply.success(move));
    return true;
  }

  void rejectAll(SandboxException reason) {
    waiters.forEach(waiter -> reason.sendTo(waiter.replyTo()));
    waiters.clear();
  }
}
