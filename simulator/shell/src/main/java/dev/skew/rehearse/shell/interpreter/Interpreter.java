package dev.skew.rehearse.shell.interpreter;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Jump.Kind;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Glob;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Runs a syntax tree. The result of every task is an exit status. */
final class Interpreter {

  private Interpreter() {}

  static Task<Integer> run(Context context, Command command) {
    return Task.defer(() -> dispatch(context, command))
        .peek(
            status -> {
              context.state().status = status;
              if (status != 0
                  && !context.isTested()
                  && context.state().options.contains("errexit")
                  && canEndShell(command)) {
                throw new Jump(Kind.ABORT, status);
              }
            });
  }

  private static boolean canEndShell(Command command) {
    return command instanceof Command.Simple
        || command instanceof Command.Pipeline
        || command instanceof Command.Subshell
        || command instanceof Command.Calculation
        || command instanceof Command.Conditional;
  }

  private static Task<Integer> dispatch(Context context, Command command) {
    if (command instanceof Command.Simple simple) {
      return Commands.run(context, simple);
    }
    if (command instanceof Command.Sequence sequence) {
      return Task.each(sequence.commands(), each -> run(context, each))
          .map(statuses -> statuses.isEmpty() ? 0 : statuses.get(statuses.size() - 1));
    }
    if (command instanceof Command.Pipeline pipeline) {
      return Pipelines.run(context, pipeline.stages());
    }
    if (command instanceof Command.AndOr list) {
      return run(context.tested(true), list.left())
          .then(
              status ->
                  (status == 0) == list.isAnd() ? run(context, list.right()) : Task.of(status));
    }
    if (command instanceof Command.Not not) {
      return run(context.tested(true), not.command()).map(status -> status == 0 ? 1 : 0);
    }
    if (command instanceof Command.Subshell subshell) {
      return context.subshell(inner -> run(inner, subshell.body()));
    }
    if (command instanceof Command.Redirected redirected) {
      return Redirections.around(
          context, redirected.redirects(), inner -> run(inner, redirected.command()));
    }
    if (command instanceof Command.Timed timed) {
      long before = context.job().elapsedNanos();
      return run(context, timed.command())
          .then(
              status ->
                  context.printError(
                      status, times(context.job().elapsedNanos() - before, timed.isPosix())));
    }
    context.job().spend(1);
    return compound(context, command);
  }

  private static Task<Integer> compound(Context context, Command command) {
    if (command instanceof Command.If choice) {
      return run(context.tested(true), choice.condition())
          .then(status -> run(context, status == 0 ? choice.then() : choice.otherwise()));
    }
    if (command instanceof Command.Loop loop) {
      return loop(
          context,
          () -> run(context.tested(true), loop.condition()).map(status -> status == 0),
          loop.body(),
          loop.step());
    }
    if (command instanceof Command.For loop) {
      return new Expander(context)
          .fields(loop.words())
          .then(values -> forEach(context, loop, values.iterator()));
    }
    if (command instanceof Command.Case selection) {
      return new Expander(context)
          .text(selection.subject())
          .then(subject -> select(context, subject, selection.arms(), /* fallsThrough= */ false));
    }
    if (command instanceof Command.Definition definition) {
      ShellState.define(context.state().functions, definition.name(), definition);
      return Task.OK;
    }
    if (command instanceof Command.Calculation calculation) {
      return Task.attempt(
          () ->
              new Expander(context)
                  .number(calculation.expression())
                  .map(value -> value == 0 ? 1 : 0),
          jump -> context.printError(1, jump.only(Kind.ABORT).errorText));
    }
    if (command instanceof Command.Conditional conditional) {
      return run(context.tested(true), conditional.expression());
    }
    return Conditions.compare(context, (Command.Comparison) command);
  }

  private static Task<Integer> forEach(Context context, Command.For loop, Iterator<String> values) {
    Supplier<Task<Boolean>> advance =
        () -> {
          boolean hasNext = values.hasNext();
          if (hasNext) {
            Assignments.set(context, loop.name(), "0", values.next(), /* isAppend= */ false);
          }
          return Task.of(hasNext);
        };
    return loop(context, advance, loop.body(), new Command.Sequence(List.of()));
  }

  /** The result of one loop iteration. */
  private record Iteration(boolean isLast, int status) {}

  private static Task<Integer> loop(
      Context context, Supplier<Task<Boolean>> condition, Command body, Command step) {
    context.state().loops++;
    return Task.always(
        () -> iterate(context, condition, body, step, 0), () -> context.state().loops--);
  }

  private static Task<Integer> iterate(
      Context context, Supplier<Task<Boolean>> condition, Command body, Command step, int last) {
    context.job().spend(1);
    return Task.attempt(
            () ->
                condition
                    .get()
                    .then(
                        isTrue ->
                            isTrue
                                ? run(context, body).map(status -> new Iteration(false, status))
                                : Task.of(new Iteration(/* isLast= */ true, last))),
            Interpreter::handleLoopJump)
        .then(
            iteration -> {
              if (iteration.isLast()) {
                return Task.of(iteration.status());
              }
              return dispatch(context, step)
                  .then(stepped -> iterate(context, condition, body, step, iteration.status()));
            });
  }

  private static Task<Iteration> handleLoopJump(Jump jump) {
    if (jump.only(Kind.BREAK, Kind.CONTINUE).number > 1) {
      throw new Jump(jump.kind, jump.number - 1);
    }
    return Task.of(new Iteration(jump.kind == Kind.BREAK, 0));
  }

  private static Task<Integer> select(
      Context context, String subject, List<Command.Arm> arms, boolean fallsThrough) {
    if (arms.isEmpty()) {
      return Task.OK;
    }
    Command.Arm arm = arms.get(0);
    List<Command.Arm> rest = arms.subList(1, arms.size());
    return Task.each(fallsThrough ? List.of() : arm.patterns(), new Expander(context)::pattern)
        .then(
            patterns -> {
              context.job().spendOn((long) patterns.size() * (subject.length() + 500));
              if (!fallsThrough
                  && patterns.stream()
                      .noneMatch(each -> context.job().matches(new Glob(each), subject))) {
                return select(context, subject, rest, /* fallsThrough= */ false);
              }
              Task<Integer> body = run(context, arm.body());
              return arm.terminator().equals(";;") || rest.isEmpty()
                  ? body
                  : body.then(
                      status -> select(context, subject, rest, arm.terminator().equals(";&")));
            });
  }

  /** Commands take virtual time, and no CPU time. */
  private static String times(long nanos, boolean isPosix) {
    long millis = nanos / SimTime.MILLISECOND;
    return isPosix
        ? String.format(Locale.ROOT, "real %.2f", millis / 1e3) + "\nuser 0.00\nsys 0.00"
        : String.format(Locale.ROOT, "\nreal\t%dm%.3fs", millis / 60_000, millis % 60_000 / 1e3)
            + "\nuser\t0m0.000s\nsys\t0m0.000s";
  }
}
