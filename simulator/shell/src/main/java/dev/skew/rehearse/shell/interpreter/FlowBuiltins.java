package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Jump.Kind;
import dev.skew.rehearse.shell.syntax.Escapes;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Control flow builtins. */
final class FlowBuiltins {

  private FlowBuiltins() {}

  static List<Builtin> builtins() {
    return List.of(
        Builtin.of("true", "succeed", (context, words) -> Task.OK),
        Builtin.of(":", "succeed", (context, words) -> Task.OK),
        Builtin.of("false", "fail", (context, words) -> Task.of(1)),
        Builtin.of(
            "test EXPRESSION", "compare strings and numbers, or check files", Conditions::test),
        Builtin.of(
            "[ EXPRESSION ]", "compare strings and numbers, or check files", Conditions::bracket),
        Builtin.of(
            "break [N]", "leave loops", (context, words) -> leaveLoops(context, Kind.BREAK, words)),
        Builtin.of(
            "continue [N]",
            "begin the next pass of a loop",
            (context, words) -> leaveLoops(context, Kind.CONTINUE, words)),
        Builtin.of("return [STATUS]", "leave a function", FlowBuiltins::leaveRoutine),
        Builtin.of("exit [STATUS]", "leave the shell", FlowBuiltins::exit),
        Builtin.of("logout", "leave the shell", FlowBuiltins::exit),
        Builtin.of(
            "eval TEXT...",
            "run text as commands",
            (context, words) -> context.deeper().evaluate(String.join(" ", words))),
        Builtin.of("source FILE [ARGUMENT...]", "run a file in this shell", FlowBuiltins::source),
        Builtin.of(". FILE [ARGUMENT...]", "run a file in this shell", FlowBuiltins::source),
        Builtin.of("exec COMMAND", "run a command and leave the shell", FlowBuiltins::exec),
        Builtin.of("trap COMMANDS EXIT", "run commands when a script ends", FlowBuiltins::trap),
        Builtin.of("let EXPRESSION...", "evaluate arithmetic", FlowBuiltins::let));
  }

  /** Runs the body of a function or a sourced file, which {@code return} leaves. */
  static Task<Integer> routine(
      Context context, List<String> arguments, Supplier<Task<Integer>> body) {
    ShellState state = context.state();
    List<String> outerArguments = state.arguments;
    int outerLoops = state.loops;
    boolean couldReturn = state.canReturn;
    state.arguments = arguments;
    state.loops = 0;
    state.canReturn = true;
    return Task.always(
        () -> Task.attempt(body, jump -> Task.of(jump.only(Kind.RETURN).number)),
        () -> {
          state.arguments = outerArguments;
          state.loops = outerLoops;
          state.canReturn = couldReturn;
        });
  }

  private static Task<Integer> leaveLoops(Context context, Kind kind, List<String> words) {
    String name = "bash: " + kind.name().toLowerCase(Locale.ROOT);
    if (context.state().loops == 0) {
      return context.printError(0, name + ": only meaningful in a `for', `while', or `until' loop");
    }
    int count = words.isEmpty() ? 1 : Builtin.count(name, words.get(0));
    throw new Jump(kind, Math.min(count, context.state().loops));
  }

  private static Task<Integer> leaveRoutine(Context context, List<String> words) {
    if (!context.state().canReturn) {
      throw Jump.failure(2, "bash: return: can only `return' from a function or sourced script");
    }
    throw new Jump(Kind.RETURN, status(context, "return", words));
  }

  private static Task<Integer> exit(Context context, List<String> words) {
    throw new Jump(Kind.EXIT, status(context, "exit", words));
  }

  private static int status(Context context, String name, List<String> words) {
    if (words.isEmpty()) {
      return context.state().status;
    }
    if (!words.get(0).matches("[-+]?\\d{1,9}")) {
      throw Jump.failure(2, "bash: " + name + ": " + words.get(0) + ": numeric argument required");
    }
    return Integer.parseInt(words.get(0)) & 0xff;
  }

  private static Task<Integer> source(Context context, List<String> words) {
    if (words.isEmpty()) {
      throw Jump.failure(2, "bash: source: filename argument required");
    }
    try {
      String script = context.files().read(context.call(), words.get(0));
      List<String> arguments =
          words.size() > 1 ? words.subList(1, words.size()) : context.state().arguments;
      return routine(context, arguments, () -> context.deeper().evaluate(script));
    } catch (FileException e) {
      throw Jump.failure(1, "bash: " + words.get(0) + ": " + e.getMessage());
    }
  }

  private static Task<Integer> exec(Context context, List<String> words) {
    if (words.isEmpty()) {
      throw Jump.failure(
          2, "skew: exec without a command is not supported; redirect a { ...; } group");
    }
    return Commands.spawn(context, context.state().child(), words)
        .map(
            status -> {
              throw new Jump(Kind.EXIT, status);
            });
  }

  private static Task<Integer> trap(Context context, List<String> words) {
    ShellState state = context.state();
    if (words.isEmpty() || words.equals(List.of("-p"))) {
      return context.print(
          state.exitTrap.isEmpty() ? "" : "trap -- " + Escapes.quote(state.exitTrap) + " EXIT\n");
    }
    List<String> conditions = words.subList(1, words.size());
    if (conditions.contains("EXIT") || conditions.contains("0")) {
      state.exitTrap = words.get(0).equals("-") ? "" : words.get(0);
    }
    return conditions.size() == 1 && conditions.get(0).matches("EXIT|0")
        ? Task.OK
        : context.printError(
            0, "skew: trap: conditions other than EXIT are not supported and are ignored");
  }

  private static Task<Integer> let(Context context, List<String> words) {
    long last = 0;
    try {
      for (String word : words) {
        last = Assignments.calculate(context, word);
      }
    } catch (Jump jump) {
      throw Jump.failure(1, jump.only(Kind.ABORT).errorText);
    }
    return Task.of(last == 0 ? 1 : 0);
  }
}
