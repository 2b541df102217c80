package dev.skew.kernel.pekko;

import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.AbstractSupervisor;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.RestartSupervisor;
import org.apache.pekko.actor.typed.internal.ResumeSupervisor;
import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Inspects actors' supervisors, which Pekko does not expose, to reject strategies that depend on
 * the wall clock and to keep restarts from hiding invariant violations.
 */
final class Supervision {

  private final VirtualExecutor executor;

  Supervision(VirtualExecutor executor) {
    this.executor = executor;
  }

  /**
   * Inspects an actor's behavior before its next message.
   *
   * @return the current behavior, with a guard inserted if needed
   */
  Behavior<?> inspect(ActorCell cell, ActorAdapter<?> adapter) {
    return adapter.currentBehavior() instanceof InterceptorImpl<?, ?> layers
        ? inspect(cell, adapter, layers)
        : adapter.currentBehavior();
  }

  private <T> Behavior<?> inspect(
      ActorCell cell, ActorAdapter<T> adapter, InterceptorImpl<?, ?> layers) {
    @Nullable InterceptorImpl<?, ?> hiding = null;
    Behavior<?> layer = layers;
    while (layer instanceof InterceptorImpl<?, ?> intercepted) {
      BehaviorInterceptor<?, ?> interceptor = intercepted.interceptor();
      if (interceptor instanceof RestartSupervisor<?, ?> supervisor) {
        rejectRestartWindow(cell, supervisor);
      }
      if (hidesInvariants(interceptor)) {
        hiding = intercepted;
      } else if (interceptor instanceof Guard) {
        hiding = null;
      }
      layer = intercepted.nestedBehavior();
    }
    if (hiding != null) {
      @SuppressWarnings("unchecked") // interceptors forward messages of any type
      Behavior<T> guarded = (Behavior<T>) guarded(layers, hiding, new Guard(executor, cell));
      adapter.org$apache$pekko$actor$typed$internal$adapter$ActorAdapter$$behavior_$eq(guarded);
    }
    return adapter.currentBehavior();
  }

  /** Inserts the guard directly below the innermost supervisor that would hide a violation. */
  @SuppressWarnings({"unchecked", "ReferenceEquality"})
  private static Behavior<?> guarded(
      InterceptorImpl<?, ?> layers, InterceptorImpl<?, ?> hiding, Guard guard) {
    InterceptorImpl<Object, Object> outer = (InterceptorImpl<Object, Object>) layers;
    Behavior<Object> nested =
        layers == hiding
            ? new InterceptorImpl<>(guard, outer.nestedBehavior())
            : (Behavior<Object>)
                guarded((InterceptorImpl<?, ?>) outer.nestedBehavior(), hiding, guard);
    return outer.replaceNested(nested);
  }

  /** A stopping supervisor hides nothing, because the failure reaches the dispatcher. */
  private static boolean hidesInvariants(BehaviorInterceptor<?, ?> interceptor) {
    return (interceptor instanceof RestartSupervisor || interceptor instanceof ResumeSupervisor)
        && ((AbstractSupervisor<?, ?>) interceptor)
            .isInstanceOfTheThrowableClass(new AssertionError("an example"));
  }

  /** Pekko measures the window with {@code System.nanoTime}, so it depends on machine speed. */
  private void rejectRestartWindow(ActorCell cell, RestartSupervisor<?, ?> supervisor) {
    if (supervisor.org$apache$pekko$actor$typed$internal$RestartSupervisor$$strategy
            instanceof SupervisorStrategy.Restart restart
        && !restart.unlimitedRestarts()) {
      executor.fail(
          "actor " + TraceNames.ofPath(cell.self()) + " has a restart limit with a time window",
          new UnsupportedOperationException(
              "withLimit("
                  + restart.maxRestarts()
                  + ", "
                  + restart.withinTimeRange()
                  + ") counts restarts by the wall clock; use restartWithBackoff(min, max,"
                  + " randomFactor) with withMaxRestarts and withResetBackoffAfter, which count in"
                  + " virtual time"));
    }
  }

  /** Fails the run if the wrapped behavior violates an invariant, regardless of supervision. */
  private static final class Guard extends BehaviorInterceptor<Object, Object> {

    private final VirtualExecutor executor;
    private final ActorCell cell;

    Guard(VirtualExecutor executor, ActorCell cell) {
      super(Object.class);
      this.executor = executor;
      this.cell = cell;
    }

    @Override
    public Behavior<Object> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
      try {
        return target.apply(context, message);
      } catch (Throwable thrown) {
        failOnViolation(thrown);
        throw thrown;
      }
    }

    @Override
    public Behavior<Object> aroundSignal(
        TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
      try {
        return target.apply(context, signal);
      } catch (Throwable thrown) {
        failOnViolation(thrown);
        throw thrown;
      }
    }

    private void failOnViolation(Throwable thrown) {
      if (UnstashException.unwrap(thrown) instanceof AssertionError violation) {
        executor.fail(
            "actor " + TraceNames.ofPath(cell.self()) + " failed: " + violation, violation);
      }
    }

    @Override
    public boolean isSame(BehaviorInterceptor<Object, Object> other) {
      return other instanceof Guard;
    }
  }
}
