package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Options;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Commands that wait, or that run another command. */
final class Runners {

  private static final Duration MAX_SLEEP = Duration.ofHours(1);
  private static final int TIMED_OUT = 124;
  private static final int RUNNER_FAILED = 125;

  /** Ends {@code watch} where there is no terminal for Ctrl-C. */
  private static final int MAX_UPDATES = 60;

  private static final Pattern INTERVAL =
      Pattern.compile("(\\d{1,9}\\.?\\d{0,9}|\\.\\d{1,9})([smhd]?)");

  private static final Options TIMEOUT =
      Options.gnu("timeout")
          .flags("--foreground", "--preserve-status")
          .values("-s --signal", "-k --kill-after")
          .unsupported("-v --verbose")
          .stopAtOperand()
          .exitCode(RUNNER_FAILED);
  private static final Options WATCH =
      Options.gnu("watch")
          .flags("-t --no-title", "-g --chgexit", "-e --errexit", "-x --exec")
          .flags("-c --color", "-p --precise", "-w --no-wrap", "-b --beep")
          .optionalValues("-d --differences")
          .values("-n --interval")
          .unsupported("-q --equexit")
          .stopAtOperand();
  private static final Options ENV =
      Options.gnu("env")
          .flags("-i --ignore-environment")
          .values("-u --unset")
          .unsupported("-0 -C -S --null --chdir --split-string")
          .stopAtOperand()
          .exitCode(RUNNER_FAILED);

  private Runners() {}

  static List<Builtin> builtins() {
    return List.of(
        Builtin.program("sleep SECONDS", "wait for a period of virtual time", Runners::sleep),
        Builtin.program(
            """
            watch [-n SECONDS] [-t] [-g] [-e] [-x] COMMAND
              -g, -e                                  stop when the output changes, or on an error
            Stops on Ctrl-C or after 60 updates. -d is accepted, but changes are not highlighted.""",
            "run a command repeatedly",
            Runners::watch),
        Builtin.program(
            "timeout [-s SIGNAL] [--preserve-status] DURATION COMMAND",
            "run a command with a time limit",
            Runners::timeout),
        Builtin.program(
            "xargs [-n COUNT] [-L COUNT] [-I TEXT] [-d DELIMITER] [-0] [-r] [-t] [COMMAND]",
            "build commands from input",
            Xargs::run),
        Builtin.program(
            "env [-i] [-u NAME] [NAME=VALUE...] [COMMAND]",
            "run a command in a changed environment",
            Runners::env),
        Builtin.program(
            "nohup COMMAND", "run a command", (context, words) -> spawn(context, "nohup", words)),
        Builtin.program(
            "bash [-e] [-u] [-x] [-c COMMANDS | FILE] [ARGUMENT...]",
            "run a script",
            Runners::bash),
        Builtin.program(
            "sh [-e] [-u] [-x] [-c COMMANDS | FILE] [ARGUMENT...]", "run a script", Runners::bash));
  }

  private static Duration interval(String tool, int status, String text) {
    Matcher interval = INTERVAL.matcher(text);
    if (interval.matches()) {
      long unit = Map.of("m", 60L, "h", 3_600L, "d", 86_400L).getOrDefault(interval.group(2), 1L);
      return Duration.ofNanos(
          Math.round(Math.min(1e6, Double.parseDouble(interval.group(1)) * unit) * 1e9));
    }
    try {
      return Quantities.duration(text);
    } catch (IllegalArgumentException e) {
      throw Jump.failure(
          status,
          tool + ": invalid time interval '" + text + "'; it must be a duration such as 30 or 2m");
    }
  }

  private static Task<Integer> sleep(Context context, List<String> words) {
    if (words.isEmpty()) {
      throw Jump.failure(1, "sleep: missing operand");
    }
    Duration pause =
        words.stream()
            .map(word -> interval("sleep", 1, word))
            .reduce(Duration.ZERO, Duration::plus);
    if (pause.compareTo(MAX_SLEEP) > 0) {
      throw Jump.failure(1, "sleep: duration must be at most 1h, got " + String.join(" ", words));
    }
    return context.job().sleep(pause);
  }

  private static Task<Integer> spawn(Context context, String tool, List<String> command) {
    if (command.isEmpty()) {
      throw Jump.failure(RUNNER_FAILED, tool + ": missing operand");
    }
    return Commands.spawn(context, context.state().child(), command);
  }

  private static Task<Integer> timeout(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(TIMEOUT, words);
    Duration limit = interval("timeout", RUNNER_FAILED, arguments.operand(0));
    Job job = context.job();
    long outer = job.deadlineNanos;
    long own =
        limit.isZero() || limit.compareTo(Job.MAX_TIME) > 0
            ? Long.MAX_VALUE
            : job.elapsedNanos() + limit.toNanos();
    String signal = arguments.value("-s", "TERM").replaceFirst("^SIG", "");
    int killed = exitCodeAfter(signal);
    job.deadlineNanos = Math.min(outer, own);
    return Task.attempt(
        () ->
            Task.always(
                () -> spawn(context, "timeout", arguments.operandsFrom(1)),
                () -> job.deadlineNanos = outer),
        jump -> {
          if (jump.kind != Jump.Kind.TIMEOUT || outer <= own) {
            throw jump;
          }
          return Task.of(killed == 137 || arguments.has("--preserve-status") ? killed : TIMED_OUT);
        });
  }

  /** A shell reports 128 plus the signal's number. */
  private static int exitCodeAfter(String signal) {
    if (signal.matches("KILL|9")) {
      return 137;
    }
    return signal.matches("INT|2") ? Jump.INTERRUPTED : 143;
  }

  private static Task<Integer> watch(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(WATCH, words);
    if (arguments.operands().isEmpty()) {
      throw Jump.failure(1, "usage: watch [-n SECONDS] COMMAND");
    }
    Duration pause =
        Collections.max(
            List.of(Duration.ofMillis(100), interval("watch", 1, arguments.value("-n", "2"))));
    return new Watch(context, arguments, Collections.min(List.of(pause, MAX_SLEEP))).update(1, "");
  }

  private record Watch(Context context, Arguments arguments, Duration pause) {

    Task<Integer> update(int number, String before) {
      Sink.Buffer screen = new Sink.Buffer();
      String line = String.join(" ", arguments.operands());
      String title = title(line);
      Context captured = context.with(context.streams().with(1, screen).with(2, screen));
      return spawn(
              captured,
              "watch",
              arguments.has("-x") ? arguments.operands() : List.of("sh", "-c", line))
          .then(
              status ->
                  context
                      .print(title + screen.text())
                      .then(shown -> next(number, status, before, screen.text())));
    }

    private Task<Integer> next(int number, int status, String before, String now) {
      if (status != 0 && arguments.has("-e")) {
        return Task.of(8);
      }
      if (arguments.has("-g") && number > 1 && !now.equals(before)) {
        return Task.OK;
      }
      return number == MAX_UPDATES
          ? context.printError(
              arguments.has("-g") ? 1 : 0, "watch: stopped after " + MAX_UPDATES + " updates")
          : context.job().sleep(pause).then(woken -> update(number + 1, now));
    }

    private String title(String line) {
      long nanos = context.job().session.hosts().premises().dateNanos(context.state().host);
      String left = String.format(Locale.ROOT, "Every %.1fs: %s", pause.toMillis() / 1e3, line);
      String right = context.state().hostName() + ": " + Dates.format(nanos, "%c");
      String clear = context.streams().out().isTerminal() ? OutputBuiltins.CLEAR_SCREEN : "";
      String gap = " ".repeat(Math.max(2, 80 - left.length() - right.length()));
      return arguments.has("-t") ? clear : clear + left + gap + right + "\n\n";
    }
  }

  private static Task<Integer> env(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(ENV, words);
    ShellState child = context.state().child();
    (arguments.has("-i") ? child.variables.exported().keySet() : arguments.values("-u"))
        .forEach(child.variables::unset);
    List<String> command = export(child, arguments.operands());
    return command.isEmpty()
        ? Lookups.printenv(context.with(child), List.of())
        : Commands.spawn(context, child, command);
  }

  /** Exports the leading {@code NAME=VALUE} words, and returns the rest. */
  static List<String> export(ShellState state, List<String> words) {
    int next = 0;
    for (; next < words.size() && words.get(next).indexOf('=') > 0; next++) {
      String[] assignment = words.get(next).split("=", 2);
      state.variables.export(assignment[0], assignment[1]);
    }
    return words.subList(next, words.size());
  }

  private static Task<Integer> bash(Context context, List<String> words) {
    ShellState child = context.state().child();
    String letters = "";
    List<String> rest = new ArrayList<>(words);
    for (int i = 0;
        i < rest.size()
            && (rest.get(i).startsWith("-") || (i > 0 && rest.get(i - 1).matches("-\\w*o")));
        i++) {
      String word = rest.get(i);
      if (word.matches("-[a-z]+|--(login|norc|noprofile)")) {
        letters = letters.concat(word.startsWith("--") ? "" : word);
        String others = word.startsWith("--") ? "-" : word.replaceAll("[cils]", "");
        rest.set(i, others);
        if (others.equals("-")) {
          rest.remove(i--);
        }
      }
    }
    List<String> operands = rest.subList(StateBuiltins.setOptions(child, rest), rest.size());
    if (!operands.isEmpty() && operands.get(0).equals("--")) {
      operands = operands.subList(1, operands.size());
    } else if (!operands.isEmpty() && operands.get(0).startsWith("--")) {
      throw Jump.failure(2, "bash: option " + operands.get(0) + " is not supported in Skew");
    }
    if (!letters.contains("c") && (operands.isEmpty() || letters.contains("s"))) {
      child.arguments = operands;
      return Logins.enter(context, child);
    }
    return script(context, child, letters.contains("c"), operands);
  }

  private static Task<Integer> script(
      Context context, ShellState child, boolean isInline, List<String> operands) {
    if (operands.isEmpty()) {
      throw Jump.failure(2, "bash: -c: option requires an argument");
    }
    List<String> named = operands.subList(isInline ? 1 : 0, operands.size());
    if (!named.isEmpty()) {
      child.name = named.get(0);
      child.arguments = named.subList(1, named.size());
    }
    try {
      return Logins.run(
          context,
          child,
          isInline ? operands.get(0) : context.files().read(context.call(), operands.get(0)));
    } catch (FileException e) {
      throw Jump.failure(Commands.NOT_FOUND, "bash: " + operands.get(0) + ": " + e.getMessage());
    }
  }
}
