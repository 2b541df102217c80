package dev.skew.rehearse.shell.interpreter;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Escapes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builtins that change the variables, options, aliases and directory of a shell. */
final class StateBuiltins {

  /** The options of {@code set}, each after its letter. */
  private static final List<String> SHELL_OPTIONS =
      List.of("aallexport", "eerrexit", "Eerrtrace", "fnoglob", "unounset", " pipefail", "xxtrace");

  private static final Pattern DECLARED =
      Pattern.compile("([A-Za-z_]\\w*)(?:(\\+?)=(.*))?", Pattern.DOTALL);

  private StateBuiltins() {}

  static List<Builtin> builtins() {
    return List.of(
        declaration("export [-n] [-p] NAME[=VALUE]...", "pass variables to commands", "x"),
        declaration("readonly NAME[=VALUE]...", "protect variables", "r"),
        declaration(
            "local [-a] [-A] [-i] [-r] [-x] NAME[=VALUE]...",
            "declare variables of a function",
            ""),
        declaration(
            "declare [-a] [-A] [-f] [-g] [-i] [-p] [-r] [-x] NAME[=VALUE]...",
            "declare or show variables",
            ""),
        declaration("typeset NAME[=VALUE]...", "the same as declare", ""),
        Builtin.of(
            "unset [-f] [-v] NAME...", "remove variables or functions", StateBuiltins::unset),
        Builtin.of(
            "set [-a] [-e] [-f] [-u] [-x] [-o pipefail] [-- ARGUMENT...]",
            "set shell options; + turns one off",
            StateBuiltins::set),
        Builtin.of("shift [N]", "drop the first arguments", StateBuiltins::shift),
        Builtin.of("alias [NAME[=TEXT]...]", "define or show aliases", StateBuiltins::alias),
        Builtin.of("unalias [-a] NAME...", "remove aliases", StateBuiltins::unalias),
        Builtin.of("cd [DIRECTORY]", "change the working directory", StateBuiltins::cd),
        Builtin.of(
            "pwd",
            "print the working directory",
            (context, words) -> context.print(context.state().directory + "\n")));
  }

  private static Builtin declaration(String usage, String summary, String attribute) {
    String name = usage.substring(0, usage.indexOf(' '));
    Options options =
        Builtin.options(name)
            .flags("-a", "-A", "-f", "-g", "-i", "-p", "-r", "-x")
            .unsupported("-F -l -n -t -u");
    Options all = name.equals("export") ? options.flags("-n") : options;
    return Builtin.of(
        usage,
        summary,
        (context, words) -> declare(context, name, attribute, Builtin.parse(all, words)));
  }

  private static Task<Integer> declare(
      Context context, String command, String attribute, Arguments arguments) {
    Variables variables = context.variables();
    if (command.equals("local") && !variables.isInFunction()) {
      throw Jump.failure(1, "bash: local: can only be used in a function");
    }
    if (arguments.has("-f")) {
      if (!attribute.isEmpty()) {
        throw Jump.failure(
            2, "skew: " + command + " -f is not supported; pass \"$(declare -f NAME)\" instead");
      }
      return functions(context, arguments.operands());
    }
    if (arguments.has("-p") || arguments.operands().isEmpty()) {
      return list(context, attribute, arguments.operands());
    }
    String letters =
        attribute
            + arguments.inOrder().stream().map(each -> each.name().substring(1)).collect(joining());
    boolean isLocal = attribute.isEmpty() && variables.isInFunction() && !arguments.has("-g");
    for (String operand : arguments.operands()) {
      Matcher declared = DECLARED.matcher(operand);
      if (!declared.matches()) {
        throw Jump.failure(1, "bash: " + command + ": `" + operand + "': not a valid identifier");
      }
      String name = declared.group(1);
      if (isLocal) {
        variables.hide(name, /* inFunction= */ true);
      }
      mark(variables, name, letters.replaceAll("[^aAi]", ""), true);
      if (declared.group(3) != null) {
        Assignments.set(context, name, "0", declared.group(3), !declared.group(2).isEmpty());
      }
      mark(variables, name, letters.replaceAll("[^rx]", ""), !letters.contains("n"));
    }
    return Task.OK;
  }

  private static void mark(Variables variables, String name, String letters, boolean isOn) {
    letters
        .chars()
        .forEach(letter -> variables.put(name, variables.get(name).marked((char) letter, isOn)));
  }

  private static Task<Integer> functions(Context context, List<String> names) {
    Map<String, Command.Definition> functions = context.state().functions;
    String text =
        functions.values().stream()
            .filter(each -> names.isEmpty() || names.contains(each.name()))
            .map(each -> each.source() + "\n")
            .collect(joining());
    return context.print(text).yielding(functions.keySet().containsAll(names) ? 0 : 1);
  }

  private static Task<Integer> list(Context context, String attribute, List<String> names) {
    Map<String, Variable> all = context.variables().all();
    StringBuilder text = new StringBuilder();
    for (String name : names.isEmpty() ? all.keySet() : names) {
      Variable variable = all.get(name);
      if (variable == null) {
        throw Jump.failure(1, "bash: declare: " + name + ": not found");
      }
      if (variable.attributes().contains(attribute)) {
        String flags = variable.attributes().isEmpty() ? "-" : variable.attributes();
        String value = variable.elements().isEmpty() ? "" : "=" + formatValue(variable);
        text.append("declare -" + flags + " " + name + value + "\n");
      }
    }
    return context.print(text.toString());
  }

  private static String formatValue(Variable variable) {
    UnaryOperator<String> quoted = value -> '"' + value.replaceAll("[\"$`\\\\]", "\\\\$0") + '"';
    if (variable.elements().keySet().equals(Set.of("0")) && !variable.is('a')) {
      return quoted.apply(variable.elements().getOrDefault("0", ""));
    }
    return variable.elements().entrySet().stream()
        .map(each -> "[" + each.getKey() + "]=" + quoted.apply(each.getValue()))
        .collect(joining(" ", "(", ")"));
  }

  private static Task<Integer> unset(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(Builtin.options("unset").flags("-f", "-v"), words);
    Variables variables = context.variables();
    for (String operand : arguments.operands()) {
      List<String> reference = Assignments.reference(operand);
      String name = reference.get(0);
      if (arguments.has("-f") || (!arguments.has("-v") && !variables.all().containsKey(name))) {
        context.state().functions.remove(name);
      } else if (variables.get(name).is('r')) {
        throw Jump.failure(1, "bash: unset: " + name + ": cannot unset: readonly variable");
      } else if (name.equals(operand)) {
        variables.unset(name);
      } else {
        context.job().spend(variables.get(name).elements().size() / 50);
        variables.put(
            name, variables.get(name).without(Assignments.key(context, name, reference.get(1))));
      }
    }
    return Task.OK;
  }

  private static Task<Integer> set(Context context, List<String> words) {
    ShellState state = context.state();
    if (words.isEmpty()) {
      return context.print(
          context.variables().all().keySet().stream()
              .map(name -> name + "=" + Escapes.quote(context.variables().value(name, "")) + "\n")
              .collect(joining()));
    }
    if (words.equals(List.of("-o"))) {
      return context.print(
          SHELL_OPTIONS.stream()
              .map(each -> each.substring(1))
              .map(
                  name ->
                      "%-15s\t%s".formatted(name, state.options.contains(name) ? "on" : "off")
                          + "\n")
              .collect(joining()));
    }
    int next = setOptions(state, words);
    if (next < words.size()) {
      state.arguments =
          List.copyOf(words.subList(words.get(next).equals("--") ? next + 1 : next, words.size()));
    }
    return Task.OK;
  }

  /**
   * Applies the leading options, such as {@code -euo pipefail}, and returns the index of the next
   * word.
   */
  static int setOptions(ShellState state, List<String> words) {
    int next = 0;
    while (next < words.size() && words.get(next).matches("[-+][a-zA-Z]+")) {
      String cluster = words.get(next++);
      for (int i = 1; i < cluster.length(); i++) {
        String letter = cluster.substring(i, i + 1);
        String typed = letter.equals("o") && next < words.size() ? words.get(next++) : letter;
        String option =
            SHELL_OPTIONS.stream()
                .filter(
                    each -> each.substring(0, 1).equals(typed) || each.substring(1).equals(typed))
                .findFirst()
                .orElseThrow(
                    () -> Jump.failure(2, "skew: the shell option " + typed + " is not supported"))
                .substring(1);
        if (cluster.startsWith("-")) {
          state.options.add(option);
        } else {
          state.options.remove(option);
        }
      }
    }
    return next;
  }

  /** {@code $-}. */
  static String optionLetters(ShellState state) {
    return SHELL_OPTIONS.stream()
        .filter(each -> state.options.contains(each.substring(1)))
        .map(each -> each.substring(0, 1).strip())
        .collect(joining());
  }

  private static Task<Integer> shift(Context context, List<String> words) {
    List<String> arguments = context.state().arguments;
    int count = words.isEmpty() ? 1 : Builtin.count("bash: shift", words.get(0));
    if (count > arguments.size()) {
      return Task.of(1);
    }
    context.state().arguments = arguments.subList(count, arguments.size());
    return Task.OK;
  }

  private static Task<Integer> alias(Context context, List<String> words) {
    Map<String, String> aliases = context.state().aliases;
    StringBuilder text = new StringBuilder();
    for (String word :
        words.isEmpty() || words.equals(List.of("-p")) ? List.copyOf(aliases.keySet()) : words) {
      int equals = word.indexOf('=');
      if (word.length() > Context.MAX_SCRIPT) {
        throw Jump.limit("the alias is too long");
      } else if (equals > 0) {
        ShellState.define(aliases, word.substring(0, equals), word.substring(equals + 1));
      } else if (aliases.containsKey(word)) {
        text.append("alias " + word + "='" + aliases.get(word).replace("'", "'\\''") + "'\n");
      } else {
        throw Jump.failure(1, "bash: alias: " + word + ": not found");
      }
    }
    return context.print(text.toString());
  }

  private static Task<Integer> unalias(Context context, List<String> words) {
    for (String word : words) {
      if (word.equals("-a")) {
        context.state().aliases.clear();
      } else if (context.state().aliases.remove(word) == null) {
        throw Jump.failure(1, "bash: unalias: " + word + ": not found");
      }
    }
    return Task.OK;
  }

  private static Task<Integer> cd(Context context, List<String> words) {
    List<String> operands =
        Builtin.parse(Builtin.options("cd").flags("-L", "-P"), words).operands();
    if (operands.size() > 1) {
      throw Jump.failure(1, "bash: cd: too many arguments");
    }
    ShellState state = context.state();
    boolean isBack = operands.equals(List.of("-"));
    String path =
        operands.isEmpty() || isBack
            ? state.variables.value(isBack ? "OLDPWD" : "HOME", "")
            : operands.get(0);
    if (path.isEmpty()) {
      return isBack ? context.printError(1, "bash: cd: OLDPWD not set") : Task.OK;
    }
    Optional<VirtualFile> target = context.files().find(context.call(), path);
    if (target.isEmpty() || !target.get().isDirectory()) {
      throw Jump.failure(
          1,
          "bash: cd: "
              + path
              + (target.isEmpty() ? ": No such file or directory" : ": Not a directory"));
    }
    state.variables.export("OLDPWD", state.directory);
    state.directory = target.get().path();
    state.variables.export("PWD", state.directory);
    return context.print(isBack ? state.directory + "\n" : "");
  }
}
