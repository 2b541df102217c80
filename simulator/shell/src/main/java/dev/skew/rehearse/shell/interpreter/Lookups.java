package dev.skew.rehearse.shell.interpreter;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Parser;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Builtins that show commands, history, the environment and the user. */
final class Lookups {

  private Lookups() {}

  static List<Builtin> builtins() {
    return List.of(
        Builtin.of("type [-t] [-p] NAME...", "show what a command is", Lookups::type),
        Builtin.program("which [-a] NAME...", "show the path of a tool", Lookups::which),
        Builtin.of(
            "command [-v] [-V] NAME [ARGUMENT...]",
            "run or find a command, ignoring functions and aliases",
            Lookups::command),
        Builtin.of("builtin NAME [ARGUMENT...]", "run a builtin", Lookups::command),
        Builtin.program("printenv [NAME...]", "print exported variables", Lookups::printenv),
        Builtin.program(
            "whoami",
            "print the user name",
            (context, words) -> context.print(context.state().user + "\n")),
        Builtin.program("id [-u] [-g] [-n]", "print the user and group", Lookups::id),
        Builtin.of("history [-c] [COUNT]", "show the command history", Lookups::history),
        Builtin.of(
            "help [COMMAND]",
            "list the commands",
            (context, words) ->
                words.isEmpty()
                    ? context.print(Manual.overview(context.job().commands))
                    : man(context, words)),
        Builtin.program(
            """
            man TOOL
            man shell                               the syntax and limits of this shell
            man operations                          operations handbook, by symptom and by alert
            man split-brain                         a handbook topic
            man ClockSkewHigh                       the handbook topic for an alert""",
            "show help for a tool, topic or alert",
            Lookups::man));
  }

  private static Task<Integer> man(Context context, List<String> words) {
    return context.emit(Manual.man(context.job().commands, words));
  }

  /** The kind of a command, as {@code type -t} names it; empty if there is no such command. */
  private static String kind(Context context, String name) {
    Builtin builtin = Builtin.all().get(name);
    if (context.state().aliases.containsKey(name)) {
      return "alias";
    }
    if (Parser.KEYWORDS.contains(name)) {
      return "keyword";
    }
    if (context.state().functions.containsKey(name)) {
      return "function";
    }
    if (builtin != null && !builtin.isProgram()) {
      return "builtin";
    }
    return path(context, name).isEmpty() ? "" : "file";
  }

  private static String path(Context context, String name) {
    Builtin builtin = Builtin.all().get(name);
    boolean isProgram =
        (builtin != null && builtin.isProgram()) || name.matches("echo|printf|test|true|false|pwd");
    if (isProgram || context.job().commands.isInstalled(name, context.state().host)) {
      return "/usr/bin/" + name;
    }
    return name.contains("/") && context.files().isExecutable(context.call(), name) ? name : "";
  }

  private static String describe(Context context, String name) {
    Command.Definition function = context.state().functions.get(name);
    return switch (kind(context, name)) {
      case "" -> "";
      case "alias" -> name + " is aliased to `" + context.state().aliases.get(name) + "'";
      case "function" -> name + " is a function\n" + (function == null ? "" : function.source());
      case "file" -> name + " is " + path(context, name);
      default -> name + " is a shell " + kind(context, name);
    };
  }

  /** Prints a line for each name; the status is 1 if any has none. */
  private static Task<Integer> report(
      Context context,
      List<String> names,
      UnaryOperator<String> line,
      UnaryOperator<String> errorText) {
    return Task.each(
            names,
            name ->
                line.apply(name).isEmpty()
                    ? context.printError(1, errorText.apply(name))
                    : context.print(line.apply(name) + "\n"))
        .map(statuses -> statuses.contains(1) ? 1 : 0);
  }

  private static Task<Integer> type(Context context, List<String> words) {
    Arguments arguments =
        Builtin.parse(Builtin.options("type").flags("-t", "-p -P").unsupported("-a -f"), words);
    if (arguments.inOrder().isEmpty()) {
      return report(
          context,
          arguments.operands(),
          name -> describe(context, name),
          name -> "bash: type: " + name + ": not found");
    }
    return report(
        context,
        arguments.operands(),
        name -> arguments.has("-t") ? kind(context, name) : path(context, name),
        name -> "");
  }

  private static Task<Integer> which(Context context, List<String> words) {
    List<String> names = Builtin.parse(Options.gnu("which").flags("-a"), words).operands();
    return names.isEmpty()
        ? Task.of(1)
        : report(context, names, name -> path(context, name), name -> "");
  }

  private static Task<Integer> command(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(Builtin.options("command").flags("-v", "-V", "-p"), words);
    if (arguments.has("-V")) {
      return type(context, arguments.operands());
    }
    if (!arguments.has("-v")) {
      return arguments.operands().isEmpty()
          ? Task.OK
          : Commands.program(context.deeper(), arguments.operands());
    }
    UnaryOperator<String> found =
        name ->
            switch (kind(context, name)) {
              case "", "file" -> path(context, name);
              case "alias" -> "alias " + name + "='" + context.state().aliases.get(name) + "'";
              default -> name;
            };
    return report(context, arguments.operands(), found, name -> "");
  }

  static Task<Integer> printenv(Context context, List<String> names) {
    Map<String, String> exported = context.variables().exported();
    Stream<String> lines =
        names.isEmpty()
            ? exported.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
            : names.stream()
                .filter(exported::containsKey)
                .map(name -> exported.getOrDefault(name, ""));
    return Task.each(lines.toList(), line -> context.print(line + "\n"))
        .yielding(exported.keySet().containsAll(names) ? 0 : 1);
  }

  private static Task<Integer> id(Context context, List<String> words) {
    Arguments arguments =
        Builtin.parse(
            Options.gnu("id").flags("-u --user -g --group -G --groups", "-n --name"), words);
    ShellState state = context.state();
    if (!arguments.operands().isEmpty()) {
      throw Jump.failure(1, "id: looking up another user is not supported in Skew");
    }
    if (arguments.has("-u")) {
      return context.print((arguments.has("-n") ? state.user : String.valueOf(state.uid())) + "\n");
    }
    return context.print(
        Stream.of("uid", "gid", "groups")
            .map(key -> key + "=" + state.uid() + "(" + state.user + ")")
            .collect(joining(" ", "", "\n")));
  }

  private static Task<Integer> history(Context context, List<String> words) {
    Arguments arguments =
        Builtin.parse(
            Builtin.options("history").flags("-c").unsupported("-a -d -n -p -r -s -w"), words);
    History history = context.job().commands.history;
    if (arguments.has("-c")) {
      history.clear();
    }
    return context.print(
        history.listing(
            arguments.operands().isEmpty()
                ? Integer.MAX_VALUE
                : Builtin.count("bash: history", arguments.operand(0))));
  }
}
