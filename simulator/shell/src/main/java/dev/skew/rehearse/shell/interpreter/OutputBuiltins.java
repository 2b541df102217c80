package dev.skew.rehearse.shell.interpreter;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.WorkMeter;
import dev.skew.rehearse.shell.syntax.Escapes;
import dev.skew.rehearse.shell.syntax.Printf;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Small commands that produce text or prepare files for scripts. */
final class OutputBuiltins {

  static final String CLEAR_SCREEN = "\033[H\033[2J";

  private static final Options SEQ =
      Options.gnu("seq")
          .flags("-w --equal-width")
          .values("-s --separator", "-f --format")
          .stopAtOperand();

  private OutputBuiltins() {}

  static List<Builtin> builtins() {
    return List.of(
        Builtin.of("echo [-n] [-e] [TEXT...]", "print text", OutputBuiltins::echo),
        Builtin.of(
            "printf [-v NAME] FORMAT [ARGUMENT...]",
            "print formatted text",
            OutputBuiltins::printf),
        Builtin.program(
            "seq [-w] [-s SEPARATOR] [-f FORMAT] [FIRST [STEP]] LAST",
            "print a sequence of numbers",
            OutputBuiltins::seq),
        Builtin.program(
            "yes [TEXT]",
            "print a line repeatedly",
            (context, words) -> yes(context, words.isEmpty() ? "y" : String.join(" ", words))),
        Builtin.program(
            "expr NUMBER OPERATOR NUMBER", "evaluate integer arithmetic", OutputBuiltins::expr),
        Builtin.program(
            "basename [-a] [-s SUFFIX] PATH [SUFFIX]",
            "print the last part of a path",
            OutputBuiltins::basename),
        Builtin.program(
            "dirname PATH...", "print the directory of a path", OutputBuiltins::dirname),
        Builtin.program(
            "clear", "clear the screen", (context, words) -> context.print(CLEAR_SCREEN)),
        Builtin.program(
            "mktemp [-d] [TEMPLATE]", "create a temporary file", OutputBuiltins::mktemp),
        Builtin.program(
            "chmod +x|-x|OCTAL FILE...",
            "make scripts executable; no other permission is simulated",
            OutputBuiltins::chmod));
  }

  private static Task<Integer> echo(Context context, List<String> words) {
    int first = 0;
    String flags = "";
    while (first < words.size() && words.get(first).matches("-[neE]+")) {
      flags = flags.concat(words.get(first++));
    }
    String text = String.join(" ", words.subList(first, words.size()));
    Escapes.Echoed echoed =
        flags.lastIndexOf('e') > flags.lastIndexOf('E')
            ? Escapes.echo(text)
            : new Escapes.Echoed(text, /* isCut= */ false);
    return context.print(echoed.text() + (echoed.isCut() || flags.contains("n") ? "" : "\n"));
  }

  private static Task<Integer> printf(Context context, List<String> words) {
    Arguments arguments = Builtin.parse(Builtin.options("printf").values("-v"), words);
    if (arguments.operands().isEmpty()) {
      throw Jump.failure(2, "printf: usage: printf [-v var] format [arguments]");
    }
    context.job().spend(words.size() / 10);
    Printf.Result result =
        Printf.format(arguments.operand(0), arguments.operandsFrom(1), WorkMeter.MAX_CHARACTERS);
    if (arguments.has("-v")) {
      Assignments.set(context, arguments.value("-v", ""), "0", result.text(), false);
    }
    return context.emit(
        new ShellAnswer(
            arguments.has("-v") ? "" : result.text(),
            result.errors(),
            result.errors().isEmpty() ? 0 : 1));
  }

  private static Task<Integer> seq(Context context, List<String> words) {
    List<String> marked = new ArrayList<>(words);
    IntStream.range(0, words.size())
        .filter(
            i ->
                words.get(i).matches("-?[\\d.]+")
                    && (i == 0 || !words.get(i - 1).matches("-[sf]|--")))
        .findFirst()
        .ifPresent(i -> marked.add(i, "--")); // A negative number is not an option.
    Arguments arguments = Builtin.parse(SEQ, marked);
    List<BigDecimal> numbers = arguments.operands().stream().map(OutputBuiltins::decimal).toList();
    if (numbers.isEmpty() || numbers.size() > 3) {
      throw Jump.failure(
          1,
          numbers.isEmpty()
              ? "seq: missing operand"
              : "seq: extra operand '" + arguments.operand(3) + "'");
    }
    BigDecimal step = numbers.size() == 3 ? numbers.get(1) : BigDecimal.ONE;
    BigDecimal first =
        (numbers.size() > 1 ? numbers.get(0) : BigDecimal.ONE).add(step).subtract(step);
    BigDecimal last = numbers.get(numbers.size() - 1);
    if (step.signum() == 0) {
      throw Jump.failure(1, "seq: invalid Zero increment value: '" + arguments.operand(1) + "'");
    }
    int width =
        Math.max(
            first.toPlainString().length(),
            last.setScale(first.scale(), RoundingMode.DOWN).toPlainString().length());
    String format =
        arguments.value("-f", arguments.has("-w") ? "%0" + width + "." + first.scale() + "f" : "");
    return new Counter(context, step, last, format, arguments.value("-s", "\n")).from(first, true);
  }

  /** Prints a sequence in blocks, so that a closed pipe or a limit ends a long one. */
  private record Counter(
      Context context, BigDecimal step, BigDecimal last, String format, String separator) {

    private static final int BLOCK = 4_096;

    Task<Integer> from(BigDecimal start, boolean isFirst) {
      StringBuilder text = new StringBuilder();
      BigDecimal value = start;
      int count = 0;
      for (; !isBeyond(value) && text.length() < BLOCK && count < BLOCK; value = value.add(step)) {
        String plain = value.toPlainString();
        text.append(isFirst && count == 0 ? "" : separator);
        text.append(format.isEmpty() ? plain : Printf.format(format, List.of(plain), BLOCK).text());
        count++;
      }
      context.job().spend(format.isEmpty() ? count / 100 : count);
      BigDecimal next = value;
      return isBeyond(next)
          ? context.print(count == 0 ? "" : text + "\n")
          : context.print(text.toString()).then(written -> from(next, /* isFirst= */ false));
    }

    private boolean isBeyond(BigDecimal value) {
      return value.compareTo(last) == step.signum();
    }
  }

  private static BigDecimal decimal(String text) {
    if (!text.matches("[-+]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})")) {
      throw Jump.failure(1, "seq: invalid floating point argument: '" + text + "'");
    }
    return new BigDecimal(text);
  }

  private static Task<Integer> yes(Context context, String line) {
    return context
        .print((line + "\n").repeat(1 + 4_096 / (line.length() + 1)))
        .then(written -> yes(context, line));
  }

  private static Task<Integer> expr(Context context, List<String> words) {
    if (words.isEmpty()
        || !words.stream().allMatch(word -> word.matches("-?\\d{1,18}|[-+*/%()=<>]|[!<>]="))) {
      throw Jump.failure(2, "expr: only integer arithmetic and comparisons are supported in Skew");
    }
    try {
      String expression =
          words.stream()
              .map(word -> word.equals("=") ? "==" : word.replaceFirst("^(-?)0+(?=\\d)", "$1"))
              .collect(joining(" "));
      long value = Assignments.calculate(context, expression);
      return context.print(value + "\n").yielding(value == 0 ? 1 : 0);
    } catch (Jump jump) {
      throw Jump.failure(2, jump.only(Jump.Kind.ABORT).errorText.replaceFirst("^bash", "expr"));
    }
  }

  private static Task<Integer> basename(Context context, List<String> words) {
    Arguments arguments =
        Builtin.parse(
            Options.gnu("basename").flags("-a --multiple").values("-s --suffix").unsupported("-z"),
            words);
    boolean isMultiple = arguments.has("-a") || arguments.has("-s");
    if (arguments.operands().isEmpty() || (!isMultiple && arguments.operands().size() > 2)) {
      throw Jump.failure(
          1,
          arguments.operands().isEmpty()
              ? "basename: missing operand"
              : "basename: extra operand '" + arguments.operand(2) + "'");
    }
    String suffix = isMultiple ? arguments.value("-s", "") : arguments.operand(1);
    StringBuilder text = new StringBuilder();
    for (String path : isMultiple ? arguments.operands() : List.of(arguments.operand(0))) {
      String trimmed = withoutSlashes(path);
      String name = trimmed.equals("/") ? trimmed : trimmed.substring(trimmed.lastIndexOf('/') + 1);
      boolean hasSuffix = name.endsWith(suffix) && !name.equals(suffix);
      text.append(name, 0, name.length() - (hasSuffix ? suffix.length() : 0)).append('\n');
    }
    return context.print(text.toString());
  }

  private static Task<Integer> dirname(Context context, List<String> words) {
    List<String> paths = Builtin.parse(Options.gnu("dirname").unsupported("-z"), words).operands();
    if (paths.isEmpty()) {
      throw Jump.failure(1, "dirname: missing operand");
    }
    return context.print(
        paths.stream()
            .map(OutputBuiltins::withoutSlashes)
            .map(
                path ->
                    path.contains("/")
                        ? withoutSlashes(path.substring(0, path.lastIndexOf('/') + 1))
                        : ".")
            .collect(joining("\n", "", "\n")));
  }

  private static String withoutSlashes(String path) {
    int end = path.length();
    while (end > 1 && path.charAt(end - 1) == '/') {
      end--;
    }
    return path.substring(0, end);
  }

  private static Task<Integer> mktemp(Context context, List<String> words) {
    Arguments arguments =
        Builtin.parse(
            Options.gnu("mktemp")
                .flags("-d --directory", "-t")
                .unsupported("-p -u -q --tmpdir --suffix"),
            words);
    String template =
        arguments.operands().isEmpty()
            ? "/tmp/tmp.XXXXXXXXXX"
            : (arguments.has("-t") ? "/tmp/" : "") + arguments.operand(0);
    String placeholder = "X".repeat(3);
    if (!template.contains(placeholder)) {
      throw Jump.failure(1, "mktemp: too few X's in template '" + template + "'");
    }
    StringBuilder path = new StringBuilder(template);
    for (int i = template.lastIndexOf(placeholder) + 2; i >= 0 && template.charAt(i) == 'X'; i--) {
      path.setCharAt(i, Character.forDigit(context.job().commands.random() % 36, 36));
    }
    try {
      Turn creation =
          arguments.has("-d")
              ? context.files().createDirectory(context.call(), path.toString(), false)
              : context.files().write(context.call(), path.toString(), "", /* isAppend= */ true);
      return context.drive(creation).then(created -> context.print(path + "\n"));
    } catch (FileException e) {
      throw Jump.failure(
          1, "mktemp: failed to create file via template '" + template + "': " + e.getMessage());
    }
  }

  private static Task<Integer> chmod(Context context, List<String> words) {
    if (words.size() < 2) {
      throw Jump.failure(1, "chmod: missing operand");
    }
    Optional<Turn> refusal = context.files().hazards().refuseProgram(context.call("chmod", words));
    if (refusal.isPresent()) {
      return context.drive(refusal.get());
    }
    String mode = words.get(0);
    if (!mode.matches("[ugoa]*[-+]r?w?x|0?[67][0-7]{2}")) {
      throw Jump.failure(
          1,
          "chmod: "
              + mode
              + " is not supported in Skew, which simulates only the execute permission");
    }
    for (String path : words.subList(1, words.size())) {
      try {
        context.files().setExecutable(context.call(), path, mode.matches(".*\\+.*|0?7.."));
      } catch (FileException e) {
        throw Jump.failure(1, "chmod: cannot access '" + path + "': " + e.getMessage());
      }
    }
    return Task.OK;
  }
}
