package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.UnitAct;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code kill}, and the tools that select processes by name. */
final class Signals {

  private static final Map<String, String> NUMBERS =
      Map.of("0", "0", "2", "INT", "9", "KILL", "15", "TERM", "18", "CONT", "19", "STOP");
  private static final Pattern SIGNAL = Pattern.compile("-(\\d+|[A-Z]{3,}[12]?)");

  private static final Options KILL =
      Options.gnu("kill").values("-s --signal -n").unsupported("-l --list");
  private static final Options PKILL =
      Options.gnu("pkill")
          .flags("-f --full", "-x --exact")
          .values("-s --signal")
          .unsupported("-u -U -n -o -P -e")
          .exitCode(2);
  private static final Options PGREP =
      Options.gnu("pgrep")
          .flags("-f --full", "-x --exact", "-l --list-name", "-a --list-full", "-c --count")
          .unsupported("-u -U -n -o -P -d -v")
          .exitCode(2);

  static final List<ToolSpec> ALL =
      List.of(
          withSignal(
              Node.tool(
                  "kill",
                  "send a signal to a process",
                  "[-9|-TERM|-CONT] PID...",
                  KILL,
                  Signals::kill)),
          withSignal(
              Node.tool(
                  "pkill",
                  "send a signal to processes by name",
                  "[-9] [-f] PATTERN",
                  PKILL,
                  Signals::pkill)),
          withSignal(
              Node.tool(
                  "killall",
                  "send a signal to processes by their exact name",
                  "[-9] NAME...",
                  Options.gnu("killall")
                      .values("-s --signal")
                      .unsupported("-e -i -I -q -r -u -v -w"),
                  Signals::killAll)),
          Node.tool(
              "pgrep", "find processes by name", "[-a|-l|-c] [-f] PATTERN", PGREP, Signals::pgrep),
          Node.tool(
              "pidof",
              "find processes by their exact name",
              "NAME",
              Options.gnu("pidof"),
              (node, args) ->
                  found(
                      Task.list(node).stream()
                          .filter(task -> args.operands().contains(task.name()))
                          .map(task -> Integer.toString(task.pid()))
                          .collect(Collectors.joining(" ")))));

  private Signals() {}

  /** Reads a leading {@code -9} or {@code -KILL} as the value of {@code -s}. */
  private static ToolSpec withSignal(ToolSpec spec) {
    return new ToolSpec(
        spec.name(),
        spec.about(),
        spec.usage(),
        spec.role(),
        session ->
            call -> {
              List<String> words = new ArrayList<>(call.words());
              if (!words.isEmpty() && SIGNAL.matcher(words.get(0)).matches()) {
                words.set(0, "-s" + words.get(0).substring(1));
              }
              return spec.factory().apply(session).run(call.withWords(words));
            },
        spec.completer());
  }

  private static Turn kill(Node node, Arguments args) throws OptionException {
    if (args.operands().isEmpty()) {
      throw args.error("name a PID");
    }
    String signal = signal(args);
    return Steps.each(
        args.operands(),
        pid ->
            Task.list(node).stream()
                .filter(task -> Integer.toString(task.pid()).equals(pid))
                .findFirst()
                .map(task -> send(node, task, signal))
                .orElseGet(() -> Turn.fail(1, "kill: (" + pid + ") - No such process")));
  }

  private static Turn pkill(Node node, Arguments args) throws OptionException {
    String signal = signal(args);
    List<Task> tasks = matching(node, args);
    return tasks.isEmpty() ? Turn.fail(1, "") : Steps.each(tasks, task -> send(node, task, signal));
  }

  private static Turn killAll(Node node, Arguments args) throws OptionException {
    if (args.operands().isEmpty()) {
      throw args.error("name a process");
    }
    String signal = signal(args);
    return Steps.each(
        args.operands(),
        name -> {
          List<Task> tasks =
              Task.list(node).stream().filter(task -> task.name().equals(name)).toList();
          return tasks.isEmpty()
              ? Turn.fail(1, name + ": no process found")
              : Steps.each(tasks, task -> send(node, task, signal));
        });
  }

  private static Turn pgrep(Node node, Arguments args) throws OptionException {
    List<Task> tasks = matching(node, args);
    if (args.has("-c")) {
      return Turn.done(new ShellAnswer(tasks.size() + "\n", "", tasks.isEmpty() ? 1 : 0));
    }
    return found(Text.lines(tasks.stream().map(task -> task.pid() + detailOf(args, task))));
  }

  private static String detailOf(Arguments args, Task task) {
    if (args.has("-a")) {
      return " " + task.command();
    }
    return args.has("-l") ? " " + task.name() : "";
  }

  private static Turn found(String out) {
    return out.isEmpty() ? Turn.fail(1, "") : Turn.print(out);
  }

  private static List<Task> matching(Node node, Arguments args) throws OptionException {
    if (args.operands().size() != 1) {
      throw args.error("name exactly one pattern");
    }
    Predicate<String> matches =
        Text.pattern(args, args.has("-x") ? "^(" + args.operand(0) + ")$" : args.operand(0));
    return Task.list(node).stream()
        .filter(task -> matches.test(args.has("-f") ? task.command() : task.name()))
        .toList();
  }

  static String signal(Arguments args) throws OptionException {
    String given = args.value("-s", "TERM").toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
    String name = NUMBERS.getOrDefault(given, given);
    if (!NUMBERS.containsValue(name)) {
      throw args.error(
          "signal " + given + " is not supported; use TERM, INT, KILL, STOP, CONT or 0");
    }
    return name;
  }

  /** The daemons of the system cannot be stopped. */
  static Turn refuseToEnd(Node node, String daemon) {
    return Hazard.minor(
            node.id().name(), "stopped " + daemon, "the host loses its logins or its metrics")
        .refuse(node.call().tool() + ": " + daemon);
  }

  static Turn send(Node node, Task task, String signal) {
    if (signal.equals("0") || (signal.equals("CONT") && task.state() != 'T')) {
      return Turn.print("");
    }
    String handler = task.process().signals().get(signal);
    if (handler != null) {
      return Acts.of(handler, "", node.call().tool() + ": ");
    }
    if (task.pid() == node.os().serverPid()
        || (signal.equals("CONT") && leadsFrozenServer(node, task))) {
      String name = signal.equals("INT") ? "term" : signal.toLowerCase(Locale.ROOT);
      return node.run(
          signal.equals("STOP")
              ? chaos(new NodeFault.Pause())
              : chaos(UnitAct.Kill.class).with("signal", name));
    }
    if (task.kind() == Task.Kind.SYSTEM && task.pid() != 1) {
      return refuseToEnd(node, task.name());
    }
    if ((task.kind() != Task.Kind.NEIGHBOR && task.kind() != Task.Kind.TIME_DAEMON)
        || signal.equals("STOP")) {
      return Turn.fail(
          1, node.call().tool() + ": SIG" + signal + " to " + task.name() + " is not supported");
    }
    return node.run(
        task.kind() == Task.Kind.NEIGHBOR
            ? chaos(new HostAction.Stop(task.name()))
            : HostTools.ntp(NtpState.OFF));
  }

  /** Where the supervisor of a server is turned off, the unit has another main process. */
  private static boolean leadsFrozenServer(Node node, Task task) {
    return node.hosts().premises().continuesMainProcess()
        && node.os().server().isPaused()
        && Unit.named(node, node.os().unit())
            .flatMap(Unit::main)
            .filter(main -> main.pid() == task.pid())
            .isPresent();
  }
}
