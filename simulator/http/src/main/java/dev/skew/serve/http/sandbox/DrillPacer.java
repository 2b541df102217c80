package dev.skew.serve.http.sandbox;

import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.AttemptSettings;
import dev.skew.serve.sandbox.Pace;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.SandboxRun;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/** Advances the clock of a self-paced drill on behalf of the on-call role. */
public record DrillPacer(ActorSystem<?> system) {

  private static final Duration SKIP_POLL = Duration.ofMillis(10);
  private static final Duration CLOCK_POLL = Duration.ofMillis(50);

  /** The maximum number of consecutive polls that find the clock unchanged. */
  private static final int MAX_STALLS = 1000;

  static boolean isStepped(Call call) {
    AttemptSettings training = call.sandbox().plan().training();
    return training != null && training.isStepped();
  }

  /** Whether a command that waits moves the clock itself. */
  static boolean skipsWaits(Call call) {
    return isStepped(call) || call.sandbox().plan().lesson() != null;
  }

  /** In a stepped drill, advances the clock by one step before a request is handled. */
  Endpoint.Handler withStepCost(Endpoint.Handler handler) {
    return call -> {
      AttemptSettings training = call.sandbox().plan().training();
      if (training == null || !training.isStepped() || call.isTrainer()) {
        return handler.handle(call);
      }
      return call.query(run -> run.nowNanos() + training.stepNanos())
          .thenCompose(
              target -> skipTo(call, target).thenCompose(pace -> awaitTime(call, target, 0)))
          .thenCompose(reached -> handler.handle(call));
    };
  }

  /**
   * Starts to fast-forward. At the target, a stepped drill or a paused lesson pauses, and any other
   * continues in real time.
   */
  CompletionStage<Pace> skipTo(Call call, long targetNanos) {
    requireNoLimit(call);
    boolean isStepped = isStepped(call);
    boolean isLesson = call.sandbox().plan().lesson() != null;
    return call.ask(
        replyTo ->
            new SandboxProtocol.SetPace(
                pace ->
                    isStepped || (isLesson && pace.state() != Pace.State.RUNNING)
                        ? pace.fastForwardTo(Math.max(targetNanos, pace.fastForwardTargetNanos()))
                        : pace.skippingTo(targetNanos),
                replyTo));
  }

  private CompletionStage<Long> awaitTime(Call call, long targetNanos, int stalls) {
    if (stalls > MAX_STALLS) {
      throw HttpProblem.conflict("the trainer has paused the sandbox; retry later");
    }
    return call.query(run -> run.isOver() ? Long.MAX_VALUE : run.nowNanos())
        .thenCompose(
            now ->
                now >= targetNanos
                    ? CompletableFuture.completedFuture(now)
                    : whileAdvancing(
                        call,
                        now,
                        true,
                        moved -> awaitTime(call, targetNanos, moved ? 0 : stalls + 1)));
  }

  /** Waits briefly, then calls {@code next} with whether the clock has advanced. */
  <T> CompletionStage<T> whileAdvancing(
      Call call, long sinceNanos, boolean isSkipping, Function<Boolean, CompletionStage<T>> next) {
    if (isSkipping) {
      requireNoLimit(call);
    }
    return Patterns.after(
            isSkipping ? SKIP_POLL : CLOCK_POLL, system, () -> call.query(SandboxRun::nowNanos))
        .thenCompose(now -> next.apply(now > sinceNanos));
  }

  static void requireNoLimit(Call call) {
    Optional<String> limit = call.sandbox().status().limit();
    if (limit.isPresent()) {
      throw HttpProblem.conflict("the sandbox stays paused: " + limit.get());
    }
  }
}
