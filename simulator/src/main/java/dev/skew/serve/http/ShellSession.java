package dev.skew.serve.http;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.Tick;
import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.serve.sandbox.Done;
import dev.skew.serve.sandbox.Handling;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * Somebody's shell in a sandbox. What a line changes is journaled as any command is, and where it
 * has to wait, it waits for the sandbox's time.
 *
 * @param sandbox its id
 * @param name of the session
 */
record ShellSession(
    Sandboxes sandboxes, ActorSystem<?> system, String sandbox, String name, Role role) {

  /** Whoever was asked answers within the time-out of its tool, if at all. */
  private static final long ANSWER_NANOS = 15 * SimTime.SECOND;

  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  /** Nobody waits at a prompt for longer than half a minute. */
  private static final int MOST_LOOKS = 600;

  /** What a line printed, and the prompt for the next. */
  record Printed(ShellAnswer answer, String prompt, boolean isLeft) {}

  /** Lives through a line, however long it takes. */
  CompletionStage<Printed> type(String line) {
    return sandboxes
        .ask(sandbox, SandboxProtocol.Describe::new)
        .thenCompose(described -> go(world -> world.shell(name, described.handling()).type(line)))
        .thenCompose(
            answer ->
                sandboxes.look(
                    sandbox,
                    world ->
                        new Printed(
                            answer, world.shell(name).prompt(), world.shell(name).isLeft())));
  }

  private CompletionStage<ShellAnswer> go(Function<World, Turn> next) {
    return sandboxes.look(sandbox, next).thenCompose(this::follow);
  }

  private CompletionStage<ShellAnswer> follow(Turn turn) {
    if (turn instanceof Turn.Act act) {
      return perform(act).thenCompose(outcome -> go(world -> act.then().apply(outcome)));
    }
    if (turn instanceof Turn.Sleep sleep) {
      return sandboxes
          .look(sandbox, World::nowNanos)
          .thenCompose(now -> await(now + sleep.time().toNanos(), world -> Optional.<Turn>empty()))
          .thenCompose(woken -> go(world -> sleep.then().get()));
    }
    if (turn instanceof Turn.Tick tick) {
      return sandboxes
          .look(sandbox, world -> new Tick(tick.runbook(), tick.step(), world.nowNanos()))
          .thenCompose(
              given ->
                  sandboxes.<Handling>ask(
                      sandbox, replyTo -> new SandboxProtocol.TickStep(given, replyTo)))
          .thenCompose(kept -> go(world -> tick.then().get()));
    }
    return CompletableFuture.completedFuture(((Turn.Done) turn).answer());
  }

  private CompletionStage<Outcome> perform(Turn.Act act) {
    try {
      if (act.isInjection()) { // what the tools of the trade do is for whoever is on call
        role.requireMay(act.line());
      }
    } catch (Problem problem) {
      return CompletableFuture.completedFuture(
          Outcome.refused(String.valueOf(problem.getMessage())));
    }
    return sandboxes
        .<Done>ask(
            sandbox,
            replyTo ->
                new SandboxProtocol.Act(
                    UUID.randomUUID().toString(),
                    act.line(),
                    act.isInjection() && role == Role.TRAINER,
                    replyTo))
        .thenCompose(
            done ->
                act.isAnswered()
                    ? answer(done)
                    : CompletableFuture.completedFuture(Outcome.of(done.outcome())))
        .exceptionally(failure -> Outcome.refused(reason(failure)));
  }

  private CompletionStage<Outcome> answer(Done done) {
    return await(done.atNanos() + ANSWER_NANOS, world -> world.answerTo(done.number()))
        .thenApply(
            answer -> Outcome.of(answer.isPresent() ? List.of(answer.get()) : done.outcome()));
  }

  static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return String.valueOf(cause.getMessage());
  }

  private <T> CompletionStage<Optional<T>> await(
      long untilNanos, Function<World, Optional<T>> question) {
    return await(untilNanos, question, MOST_LOOKS);
  }

  /**
   * Waits for something to be there; empty when the sandbox came to an instant without it, or does
   * not come there because it stands still.
   */
  private <T> CompletionStage<Optional<T>> await(
      long untilNanos, Function<World, Optional<T>> question, int looks) {
    return sandboxes
        .look(
            sandbox, world -> new Found<>(question.apply(world), world.nowNanos(), world.isOver()))
        .thenCompose(
            found ->
                found.answer().isPresent()
                        || found.nowNanos() >= untilNanos
                        || found.isOver()
                        || looks == 0
                    ? CompletableFuture.completedFuture(found.answer())
                    : Patterns.after(
                        LOOK_AGAIN, system, () -> await(untilNanos, question, looks - 1)));
  }

  private record Found<T>(Optional<T> answer, long nowNanos, boolean isOver) {}
}
