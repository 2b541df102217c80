package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Outcome;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSession;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.rehearse.shell.syntax.Parser;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The execution context of a command.
 *
 * @param depth the number of enclosing functions, scripts and remote commands
 * @param isTested whether it runs as a condition, so that {@code set -e} ignores a failure
 */
record Context(Job job, ShellState state, Streams streams, int depth, boolean isTested) {

  static final int MAX_DEPTH = 100;
  static final int MAX_SCRIPT = 65_536;

  Context with(Streams other) {
    return new Context(job, state, other, depth, isTested);
  }

  Context with(ShellState other) {
    return new Context(job, other, streams, depth, isTested);
  }

  Context reading(Input input) {
    return with(streams.with(0, input));
  }

  Context writing(Sink sink) {
    return with(streams.with(1, sink));
  }

  Context tested(boolean value) {
    return new Context(job, state, streams, depth, value);
  }

  Context deeper() {
    if (depth >= MAX_DEPTH) {
      throw Jump.limit("maximum command nesting depth exceeded (" + MAX_DEPTH + ")");
    }
    return new Context(job, state, streams, depth + 1, isTested);
  }

  Variables variables() {
    return state.variables;
  }

  VirtualFiles files() {
    return job.session.files();
  }

  Call call(String tool, List<String> words) {
    Call.Environment environment =
        new Call.Environment(
            variables().exported(), state.directory, state.user, streams.out().isTerminal());
    return new Call(tool, words, ToolSession.viewOf(streams.in()), state.host, depth, environment);
  }

  /** The call by which the shell itself opens files. */
  Call call() {
    return call("bash", List.of());
  }

  /** Writes to standard output; the status is 0. */
  Task<Integer> print(String text) {
    return write(streams.out(), text);
  }

  /** Writes a line, if there is one, to standard error. */
  Task<Integer> printError(int status, String line) {
    return emit(ShellAnswer.failure(status, line));
  }

  /** Writes the output of a tool; the status is its exit code. */
  Task<Integer> emit(ShellAnswer answer) {
    return Task.each(
            answer.chunks(),
            chunk -> write(chunk.isError() ? streams.err() : streams.out(), chunk.text()))
        .yielding(answer.exitCode());
  }

  private Task<Integer> write(Sink sink, String text) {
    job.spendOn(text.length());
    return text.isEmpty() ? Task.OK : sink.write(text);
  }

  /** Runs a tool to completion, forwarding its requests to the simulation. */
  Task<Integer> drive(Turn turn) {
    job.spend(1);
    if (turn instanceof Turn.Output output) {
      return emit(output.printed()).then(written -> drive(output.then().get()));
    }
    if (turn instanceof Turn.Sleep sleep) {
      return job.sleep(sleep.time()).then(woken -> drive(sleep.then().get()));
    }
    if (turn instanceof Turn.Act act) {
      return job.<Outcome>await(
              0, resume -> new Turn.Act(act.line(), act.isInjection(), act.isAnswered(), resume))
          .then(outcome -> drive(act.then().apply(outcome)));
    }
    if (turn instanceof Turn.Tick tick) {
      return job.<Integer>await(
              0, resume -> new Turn.Tick(tick.runbook(), tick.step(), () -> resume.apply(0)))
          .then(ticked -> drive(tick.then().get()));
    }
    if (turn instanceof Turn.Request request) {
      return job.<ShellAnswer>await(0, resume -> new Turn.Request(request.call(), resume))
          .then(answer -> drive(request.then().apply(answer)));
    }
    if (turn instanceof Turn.Offload offload) {
      return job.<Supplier<Turn>>suspend(resume -> Steps.continuing(offload, resume))
          .then(then -> drive(then.get()));
    }
    return emit(((Turn.Done) turn).answer());
  }

  /** Parses a script and runs it in this shell. */
  Task<Integer> evaluate(String script) {
    if (script.length() > MAX_SCRIPT) {
      return printError(
          2,
          "skew: a script is limited to %d characters, got %d"
              .formatted(MAX_SCRIPT, script.length()));
    }
    job.spend(script.length() / 100);
    try {
      return Interpreter.run(this, Parser.parse(script));
    } catch (SyntaxException e) {
      return printError(2, String.valueOf(e.getMessage()));
    }
  }

  /** Runs a body in a copy of this shell. */
  Task<Integer> subshell(Function<Context, Task<Integer>> body) {
    job.spend(variables().count() / 50);
    return with(state.copy()).process(body);
  }

  /** Runs a body as this shell's process, which {@code exit} ends. */
  Task<Integer> process(Function<Context, Task<Integer>> body) {
    return Task.attempt(() -> body.apply(this), this::handleJump)
        .then(
            status -> {
              String trap = state.exitTrap;
              state.exitTrap = "";
              state.status = status;
              return trap.isEmpty()
                  ? Task.of(status)
                  : Task.attempt(() -> evaluate(trap).yielding(status), this::handleJump);
            });
  }

  private Task<Integer> handleJump(Jump jump) {
    return switch (jump.kind) {
      case STOP, TIMEOUT -> throw jump;
      case BREAK, CONTINUE -> Task.OK;
      case RETURN, FAILURE, EXIT, ABORT -> printError(jump.number, jump.errorText);
    };
  }
}
