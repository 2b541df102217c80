package dev.skew.rehearse.shell;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of running a line until it ends or needs the caller. This lets the caller journal an
 * action before performing it, and control the clock.
 */
public sealed interface Turn {

  /** The line has finished. */
  record Done(ShellAnswer answer) implements Turn {}

  /**
   * A request to change the cluster.
   *
   * @param line the line, in the fault grammar, with its nodes
   * @param isInjection whether it is a fault that only trainers may inject
   * @param isAnswered whether a process responds asynchronously ({@code FaultEvent.Answered})
   * @param then the continuation
   */
  record Act(String line, boolean isInjection, boolean isAnswered, Function<Outcome, Turn> then)
      implements Turn {}

  /** A request to advance virtual time. */
  record Sleep(Duration time, Supplier<Turn> then) implements Turn {}

  /**
   * A request to mark a runbook step as done, which does not affect the run.
   *
   * @param step the step, counted from 1; 0 resets the checklist
   */
  record Tick(String runbook, int step, Supplier<Turn> then) implements Turn {}

  /**
   * A tool prints part of its output and continues, as {@code ping} does before it waits. The shell
   * consumes this turn; the caller of {@link dev.skew.rehearse.shell.interpreter.Shell#type} never
   * sees it.
   */
  record Output(ShellAnswer printed, Supplier<Turn> then) implements Turn {}

  /**
   * A command from {@link dev.skew.rehearse.shell.interpreter.Shell#delegate}, which the caller of
   * {@link dev.skew.rehearse.shell.interpreter.Shell#type} answers.
   */
  record Request(Call call, Function<ShellAnswer, Turn> then) implements Turn {}

  /**
   * Slow work that does not touch the run, in a shell that {@link
   * dev.skew.rehearse.shell.interpreter.Shell#shareThread shares its thread}.
   *
   * @param work may run on any thread, and returns the continuation
   */
  record Offload(Supplier<Supplier<Turn>> work) implements Turn {}

  /** Continues with the final output, once it is available. */
  default Turn andThen(Function<ShellAnswer, Turn> next) {
    if (this instanceof Act act) {
      return new Act(
          act.line(),
          act.isInjection(),
          act.isAnswered(),
          outcome -> act.then().apply(outcome).andThen(next));
    }
    if (this instanceof Sleep sleep) {
      return new Sleep(sleep.time(), () -> sleep.then().get().andThen(next));
    }
    if (this instanceof Tick tick) {
      return new Tick(tick.runbook(), tick.step(), () -> tick.then().get().andThen(next));
    }
    if (this instanceof Output output) {
      return new Output(output.printed(), () -> output.then().get().andThen(next));
    }
    if (this instanceof Request request) {
      return new Request(request.call(), answer -> request.then().apply(answer).andThen(next));
    }
    if (this instanceof Offload offload) {
      return Steps.continuing(offload, then -> then.get().andThen(next));
    }
    return next.apply(((Done) this).answer());
  }

  /** Finishes with the given output. */
  static Turn done(ShellAnswer answer) {
    return new Done(answer);
  }

  /** Finishes successfully with these lines. */
  static Turn print(String out) {
    return new Done(ShellAnswer.of(out));
  }

  /** Finishes with an error message. */
  static Turn fail(int exitCode, String err) {
    return new Done(ShellAnswer.failure(exitCode, err));
  }
}
