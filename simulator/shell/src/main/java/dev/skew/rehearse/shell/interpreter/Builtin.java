package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A command that needs the shell itself: its variables, its streams or the running of other
 * commands.
 *
 * @param isProgram whether it is a separate program on a real machine
 */
record Builtin(String name, String summary, String usage, boolean isProgram, Body body) {

  /** The implementation of a builtin. */
  @FunctionalInterface
  interface Body {
    Task<Integer> run(Context context, List<String> words);
  }

  private static final Map<String, Builtin> ALL = new LinkedHashMap<>();

  static {
    Stream.of(
            Logins.builtins(),
            Runners.builtins(),
            OutputBuiltins.builtins(),
            StateBuiltins.builtins(),
            FlowBuiltins.builtins(),
            InputBuiltins.builtins(),
            Lookups.builtins())
        .flatMap(List::stream)
        .forEach(builtin -> ALL.put(builtin.name(), builtin));
  }

  static Map<String, Builtin> all() {
    return Collections.unmodifiableMap(ALL);
  }

  /** A builtin of bash, named by the first word of its usage. */
  static Builtin of(String usage, String summary, Body body) {
    return new Builtin(usage.split("\\s", -1)[0], summary, usage + "\n", false, body);
  }

  /** A program, named in the same way. */
  static Builtin program(String usage, String summary, Body body) {
    return new Builtin(usage.split("\\s", -1)[0], summary, usage + "\n", true, body);
  }

  /** Parses arguments; a usage error fails the command. */
  static Arguments parse(Options options, List<String> words) {
    try {
      return options.parse(words);
    } catch (OptionException e) {
      throw Jump.usage(options, e, Manual::find);
    }
  }

  /** The options of a builtin of bash. */
  static Options options(String name) {
    return Options.gnu(name).stopAtOperand().exitCode(2);
  }

  /** A non-negative number. */
  static int count(String tool, String text) {
    if (!text.matches("\\d{1,9}")) {
      throw Jump.failure(1, tool + ": invalid number '" + text + "'");
    }
    return Integer.parseInt(text);
  }
}
