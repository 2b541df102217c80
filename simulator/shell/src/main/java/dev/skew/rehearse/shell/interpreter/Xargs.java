package dev.skew.rehearse.shell.interpreter;

import dev.skew.kernel.Batches;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.WorkMeter;
import dev.skew.rehearse.shell.syntax.Escapes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code xargs}. Commands run one after the other, also with {@code -P}. */
final class Xargs {

  private static final Options OPTIONS =
      Options.gnu("xargs")
          .flags("-0 --null", "-r --no-run-if-empty", "-t --verbose")
          .values("-n --max-args", "-L --max-lines", "-I", "-d --delimiter", "-P --max-procs")
          .optionalValues("-i --replace")
          .unsupported("-a --arg-file -E -e -l -o -p --interactive -s --max-chars -x")
          .stopAtOperand();

  private final Context context;
  private final Arguments arguments;
  private final List<String> command;

  /** The text that an item replaces; empty if items are appended. */
  private final String marker;

  private Xargs(Context context, Arguments arguments) {
    this.context = context;
    this.arguments = arguments;
    this.command = arguments.operands().isEmpty() ? List.of("echo") : arguments.operands();
    this.marker =
        arguments
            .value("-i")
            .map(text -> text.isEmpty() ? "{}" : text)
            .orElse(arguments.value("-I", ""));
  }

  static Task<Integer> run(Context context, List<String> words) {
    Xargs xargs = new Xargs(context, Builtin.parse(OPTIONS, words));
    return xargs.runAll(xargs.batches(context.streams().in().readAll()).iterator(), 0);
  }

  private Task<Integer> runAll(Iterator<List<String>> batches, int soFar) {
    if (!batches.hasNext()) {
      return Task.of(soFar);
    }
    List<String> words = words(batches.next());
    return context
        .printError(
            0,
            arguments.has("-t")
                ? String.join(" ", words.stream().map(Escapes::quote).toList())
                : "")
        .then(
            traced -> Commands.spawn(context.reading(Input.of("")), context.state().child(), words))
        .then(
            status ->
                switch (status) {
                  case 255 ->
                      context.printError(
                          124, "xargs: " + words.get(0) + ": exited with status 255; aborting");
                  case Commands.NOT_FOUND, Jump.BROKEN_PIPE -> Task.of(status);
                  default -> runAll(batches, status == 0 ? soFar : 123);
                });
  }

  private List<String> words(List<String> batch) {
    if (marker.isEmpty()) {
      return Stream.concat(command.stream(), batch.stream()).toList();
    }
    long length =
        (long) String.join("", command).length() * batch.get(0).length() / marker.length();
    if (length > 10L * WorkMeter.MAX_CHARACTERS) {
      throw Jump.failure(1, "xargs: argument line too long");
    }
    return command.stream().map(word -> word.replace(marker, batch.get(0))).toList();
  }

  private List<List<String>> batches(String input) {
    List<List<String>> units = lines(input);
    context.job().spend(units.size() / 50);
    boolean isByLine = arguments.has("-L") || !marker.isEmpty();
    if (!isByLine) {
      units = units.stream().flatMap(List::stream).map(List::of).toList();
    }
    int size =
        marker.isEmpty()
            ? Builtin.count("xargs", arguments.value(isByLine ? "-L" : "-n", "999999999"))
            : 1;
    if (size == 0) {
      throw Jump.failure(1, "xargs: value 0 for -n or -L should be >= 1");
    }
    List<List<String>> batches =
        Batches.of(units, size).stream()
            .map(each -> each.stream().flatMap(List::stream).toList())
            .toList();
    return batches.isEmpty() && marker.isEmpty() && !arguments.has("-r")
        ? List.of(List.of())
        : batches;
  }

  /** The items of each line that has any. */
  private List<List<String>> lines(String input) {
    if (!arguments.has("-0") && !arguments.has("-d")) {
      return input.lines().map(this::items).filter(items -> !items.isEmpty()).toList();
    }
    String delimiter = arguments.has("-0") ? "\0" : Escapes.ansiC(arguments.value("-d", ""));
    if (delimiter.length() != 1) {
      throw Jump.failure(1, "xargs: the delimiter must be a single character");
    }
    List<String> items = List.of(input.split(Pattern.quote(delimiter), -1));
    return items.stream()
        .limit(items.size() - (items.get(items.size() - 1).isEmpty() ? 1L : 0L))
        .map(List::of)
        .toList();
  }

  private List<String> items(String line) {
    List<String> items = new ArrayList<>();
    StringBuilder item = new StringBuilder();
    boolean isInItem = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      boolean isSeparator = (c == ' ' || c == '\t') && (marker.isEmpty() || !isInItem);
      if (isSeparator && isInItem) {
        items.add(item.toString());
        item.setLength(0);
      } else if (c == '\'' || c == '"') {
        int end = line.indexOf(c, i + 1);
        if (end < 0) {
          throw Jump.failure(
              1,
              "xargs: unmatched %s quote; by default quotes are special to xargs unless you use the -0 option"
                  .formatted(c == '"' ? "double" : "single"));
        }
        item.append(line, i + 1, end);
        i = end;
      } else if (!isSeparator) {
        item.append(c == '\\' && i + 1 < line.length() ? line.charAt(++i) : c);
      }
      isInItem = !isSeparator;
    }
    if (isInItem) {
      items.add(item.toString());
    }
    return items;
  }
}
