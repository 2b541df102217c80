package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Options;
import java.util.ArrayList;
import java.util.List;

/** {@code read} and {@code mapfile}. */
final class InputBuiltins {

  private static final Options READ =
      Builtin.options("read")
          .flags("-r", "-s", "-e")
          .values("-a", "-d", "-n", "-p", "-t", "-u")
          .unsupported("-N -i");

  /** Marks the next character as escaped by a backslash. */
  private static final char QUOTE = '\uffff';

  private InputBuiltins() {}

  static List<Builtin> builtins() {
    return List.of(
        Builtin.of(
            "read [-r] [-a ARRAY] [-d DELIMITER] [-n COUNT] [-u FD] [NAME...]",
            "read a line from a pipe or file",
            InputBuiltins::read),
        Builtin.of("mapfile [-t] [ARRAY]", "read lines into an array", InputBuiltins::mapfile),
        Builtin.of("readarray [-t] [ARRAY]", "read lines into an array", InputBuiltins::mapfile));
  }

  private static Task<Integer> read(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(READ, words);
    Input input = input(context, "read", arguments.value("-u", "0"));
    char delimiter = (arguments.value("-d", "\n") + "\0").charAt(0);
    int limit = Builtin.count("bash: read", arguments.value("-n", "999999999"));
    StringBuilder line = new StringBuilder();
    int c = 0;
    for (int count = 0; count < limit && (c = input.read()) >= 0 && c != delimiter; count++) {
      if (c != '\\' || arguments.has("-r")) {
        line.append((char) c);
      } else if ((c = input.read()) >= 0 && c != '\n') {
        line.append(QUOTE).append((char) c);
      }
    }
    context.job().spendOn(4L * line.length());
    String separators = context.variables().value("IFS", " \t\n");
    if (arguments.has("-a")) {
      List<String> values = split(line.toString(), separators, Integer.MAX_VALUE);
      context.job().spend(values.size() / 50);
      context.variables().setArray(checked(arguments.value("-a", "")), values);
    } else {
      List<String> names = arguments.operands().isEmpty() ? List.of("REPLY") : arguments.operands();
      List<String> values =
          split(line.toString(), arguments.operands().isEmpty() ? "" : separators, names.size());
      for (int i = 0; i < names.size(); i++) {
        Assignments.set(
            context, checked(names.get(i)), "0", i < values.size() ? values.get(i) : "", false);
      }
    }
    return Task.of(c < 0 ? 1 : 0);
  }

  /** Splits a line into a limited number of values; the last takes the rest. */
  private static List<String> split(String line, String separators, int limit) {
    String blanks = separators.replaceAll("\\S", "");
    List<String> values = new ArrayList<>();
    int end = line.length();
    while (end > 0
        && blanks.indexOf(line.charAt(end - 1)) >= 0
        && (end < 2 || line.charAt(end - 2) != QUOTE)) {
      end--;
    }
    int at = skip(line, 0, blanks);
    while (at < end) {
      int stop = at;
      while (stop < end && separators.indexOf(line.charAt(stop)) < 0) {
        stop = Math.min(end, stop + (line.charAt(stop) == QUOTE ? 2 : 1));
      }
      int next = skip(line, stop, blanks);
      if (next < end && separators.indexOf(line.charAt(next)) >= 0) {
        next = skip(line, next + 1, blanks);
      }
      boolean takesRest = values.size() == limit - 1 && next < end;
      values.add(line.substring(at, takesRest ? end : stop).replace(String.valueOf(QUOTE), ""));
      at = takesRest ? end : next;
    }
    return values;
  }

  private static int skip(String line, int from, String characters) {
    int at = from;
    while (at < line.length() && characters.indexOf(line.charAt(at)) >= 0) {
      at++;
    }
    return at;
  }

  private static Task<Integer> mapfile(Context context, List<String> words) {
    Arguments arguments =
        Builtin.parse(
            Builtin.options("mapfile").flags("-t").unsupported("-d -n -O -s -u -C -c"), words);
    String end = arguments.has("-t") ? "" : "\n";
    List<String> lines =
        input(context, "mapfile", "0").readAll().lines().map(line -> line + end).toList();
    context.job().spend(lines.size() / 50);
    context
        .variables()
        .setArray(
            arguments.operands().isEmpty() ? "MAPFILE" : checked(arguments.operand(0)), lines);
    return Task.OK;
  }

  private static Input input(Context context, String name, String descriptor) {
    Input input = context.streams().inputs().get(Builtin.count("bash: " + name, descriptor));
    if (input == null) {
      throw Jump.failure(1, "bash: " + name + ": " + descriptor + ": invalid file descriptor");
    }
    if (input.isTerminal()) {
      throw Jump.failure(
          1,
          "skew: "
              + name
              + ": reading from the keyboard is not supported; use a pipe, a file or <<<");
    }
    return input;
  }

  private static String checked(String name) {
    if (!Variables.isName(name)) {
      throw Jump.failure(1, "bash: read: `" + name + "': not a valid identifier");
    }
    return name;
  }
}
