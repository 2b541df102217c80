package dev.skew.rehearse.shell;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * How far a line has come: to its end, or to something that others must do before it goes on. So
 * whoever keeps a journal can write an act down first, and whoever has a clock lets time pass.
 */
public sealed interface Turn {

  /** The line is at its end. */
  record Done(ShellAnswer answer) implements Turn {}

  /**
   * Something is to be changed.
   *
   * @param line in the fault grammar, with its nodes
   * @param isInjection whether it is a fault that no tool of an operator makes: for trainers
   * @param isAnswered whether a process answers, later than at once ({@code FaultEvent.Answered})
   * @param then goes on
   */
  record Act(String line, boolean isInjection, boolean isAnswered, Function<Outcome, Turn> then)
      implements Turn {}

  /** Time is to pass. */
  record Sleep(Duration time, Supplier<Turn> then) implements Turn {}

  /**
   * A step of a runbook is to be ticked by hand, which changes nothing in the run.
   *
   * @param step counted from 1; 0 to begin anew
   */
  record Tick(String runbook, int step, Supplier<Turn> then) implements Turn {}

  /**
   * A tool prints part of its output and continues, as {@code ping} does before it waits. The shell
   * consumes this turn; the caller of {@link Shell#type} never sees it.
   */
  record Output(ShellAnswer printed, Supplier<Turn> then) implements Turn {}

  /** A command from {@link Shell#delegate}, which the caller of {@link Shell#type} answers. */
  record Request(Call call, Function<ShellAnswer, Turn> then) implements Turn {}

  /**
   * Slow work that does not touch the run, in a shell that {@link Shell#shareThread shares its
   * thread}.
   *
   * @param work may run on any thread, and returns the continuation
   */
  record Offload(Supplier<Supplier<Turn>> work) implements Turn {

    /** The same work, followed by another function of its continuation. */
    Offload continuing(Function<Supplier<Turn>, Turn> next) {
      return new Offload(
          () -> {
            Supplier<Turn> then = work.get();
            return () -> next.apply(then);
          });
    }
  }

  /** Goes on with the answer, once there is one. */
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
      return offload.continuing(then -> then.get().andThen(next));
    }
    return next.apply(((Done) this).answer());
  }

  /** The end, with an answer. */
  static Turn done(ShellAnswer answer) {
    return new Done(answer);
  }

  /** The end, with success and these lines. */
  static Turn print(String out) {
    return new Done(ShellAnswer.of(out));
  }

  /** The end, with a complaint. */
  static Turn fail(int exitCode, String err) {
    return new Done(ShellAnswer.failure(exitCode, err));
  }
}
