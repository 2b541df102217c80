package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code sort}, in the C locale. */
final class Sort {

  private static final Options OPTIONS =
      Options.gnu("sort")
          .exitCode(2)
          .flags("-n --numeric-sort", "-g --general-numeric-sort", "-h --human-numeric-sort")
          .flags("-V --version-sort", "-f --ignore-case", "-b --ignore-leading-blanks")
          .flags("-r --reverse", "-u --unique", "-s --stable")
          .values("-k --key", "-t --field-separator", "-o --output")
          .unsupported("-c -C -d -i -m -M -R -z -S -T --check --month-sort --random-sort --sort");

  static final ToolSpec TOOL =
      Invocation.tool(
          "sort",
          "sort lines",
          "sort [-nghVfbrus] [-t CHAR] [-k FIELD[,FIELD]]... [-o FILE] [FILE...]\n",
          OPTIONS,
          Sort::run);

  private static final Pattern KEY =
      Pattern.compile(
          "([1-9]\\d{0,5})(?:\\.([1-9]\\d{0,5}))?([a-zA-Z]*)"
              + "(?:,([1-9]\\d{0,5})(?:\\.(\\d{1,6}))?([a-zA-Z]*))?");

  private static final Pattern DECIMAL =
      Pattern.compile("\\s*+(-?(?:\\d{1,400}(?:\\.\\d{0,400})?|\\.\\d{1,400}))([kKMGTPE]?)");

  private static final Pattern FLOAT =
      Pattern.compile("\\s*+([-+]?(?:(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][-+]?\\d++)?|[iI]nf))");

  private static final Pattern VERSION_PART = Pattern.compile("(\\D*+)0*+(\\d*+)");

  private Sort() {}

  private static void run(Invocation io, Arguments args) throws OptionException {
    String separator = args.value("-t", "");
    if (separator.length() > 1) {
      throw args.error("multi-character tab '" + separator + "'");
    }
    String global =
        Stream.of("n", "g", "h", "V", "f", "b", "r")
            .filter(letter -> args.has("-" + letter))
            .collect(Collectors.joining());
    Comparator<String> keys = Comparator.comparingInt(unused -> 0);
    for (String key : args.has("-k") ? args.values("-k") : List.of("1")) {
      Comparator<String> order = key(key, separator, global, args);
      keys =
          keys.thenComparing(
              (a, b) -> {
                io.budget().scan((a.length() + b.length()) / 8);
                return order.compare(a, b);
              });
    }
    Comparator<String> lastResort =
        args.has("-r") ? Comparator.reverseOrder() : Comparator.naturalOrder();
    List<String> lines = new ArrayList<>();
    io.sources(args.operands(), 2).forEach(source -> lines.addAll(source.lines()));
    if (io.exitCode() != 0) {
      return;
    }
    boolean isUnique = args.has("-u");
    lines.sort(isUnique || args.has("-s") ? keys : keys.thenComparing(lastResort));
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      if (!isUnique || i == 0 || keys.compare(lines.get(i - 1), lines.get(i)) != 0) {
        out.append(lines.get(i)).append('\n');
      }
    }
    io.write(args.value("-o", "/dev/stdout"), out.toString(), /* appends= */ false);
  }

  private static Comparator<String> key(
      String text, String separator, String global, Arguments args) throws OptionException {
    Matcher key = KEY.matcher(text);
    if (!key.matches()) {
      throw args.error("invalid field specification '" + text + "'");
    }
    String own = key.group(3) + Objects.requireNonNullElse(key.group(6), "");
    if (!own.matches("[nghVfbr]*")) {
      throw ToolException.unsupported("the ordering in -k " + text);
    }
    String letters = own.isEmpty() ? global : own;
    Position from = new Position(number(key, 1), Math.max(0, number(key, 2) - 1));
    Position to = new Position(number(key, 4), number(key, 5));
    boolean skipsBlanks = letters.contains("b");
    Comparator<String> order =
        Comparator.comparing(
            line -> {
              int start = from.index(line, separator, skipsBlanks);
              return line.substring(start, Math.max(start, to.end(line, separator, skipsBlanks)));
            },
            ordering(letters));
    return letters.contains("r") ? order.reversed() : order;
  }

  private static int number(Matcher key, int group) {
    return key.group(group) == null ? 0 : Integer.parseInt(key.group(group));
  }

  /** Without a separator, a field includes the blanks before it. Field 0 is the end of the line. */
  private record Position(int field, int offset) {

    int index(String line, String separator, boolean skipsBlanks) {
      int at = 0;
      for (int i = 1; i < field && at < line.length(); i++) {
        at = Math.min(line.length(), fieldEnd(line, at, separator) + separator.length());
      }
      return Math.min(line.length(), (skipsBlanks ? skip(line, at, true) : at) + offset);
    }

    int end(String line, String separator, boolean skipsBlanks) {
      if (field == 0) {
        return line.length();
      }
      return offset > 0
          ? index(line, separator, skipsBlanks)
          : fieldEnd(line, index(line, separator, /* skipsBlanks= */ false), separator);
    }

    private static int fieldEnd(String line, int start, String separator) {
      if (separator.isEmpty()) {
        return skip(line, skip(line, start, /* blanks= */ true), /* blanks= */ false);
      }
      int end = line.indexOf(separator, start);
      return end < 0 ? line.length() : end;
    }

    private static int skip(String line, int start, boolean blanks) {
      int at = start;
      while (at < line.length() && (line.charAt(at) == ' ' || line.charAt(at) == '\t') == blanks) {
        at++;
      }
      return at;
    }
  }

  private static Comparator<String> ordering(String letters) {
    if (letters.contains("n")) {
      return Comparator.comparing(Sort::decimal);
    }
    if (letters.contains("h")) {
      return Comparator.comparingInt(Sort::magnitude).thenComparing(Sort::decimal);
    }
    if (letters.contains("g")) {
      return Comparator.comparing(FLOAT::matcher, Sort::compareFloats);
    }
    if (letters.contains("V")) {
      return Comparator.comparing(Sort::versionKey);
    }
    return letters.contains("f")
        ? Comparator.comparing(text -> text.toUpperCase(Locale.ROOT))
        : Comparator.naturalOrder();
  }

  private static BigDecimal decimal(String text) {
    Matcher number = DECIMAL.matcher(text);
    return number.lookingAt() ? new BigDecimal(number.group(1)) : BigDecimal.ZERO;
  }

  private static int magnitude(String text) {
    Matcher number = DECIMAL.matcher(text);
    return number.lookingAt()
        ? decimal(text).signum() * " KMGTPE".indexOf(number.group(2).toUpperCase(Locale.ROOT))
        : 0;
  }

  /** Text that is not a number sorts first. */
  private static int compareFloats(Matcher a, Matcher b) {
    boolean isFirstNumber = a.lookingAt();
    boolean isSecondNumber = b.lookingAt();
    return isFirstNumber && isSecondNumber
        ? Double.compare(toDouble(a.group(1)), toDouble(b.group(1)))
        : Boolean.compare(isFirstNumber, isSecondNumber);
  }

  private static double toDouble(String text) {
    return Double.parseDouble(text.replaceFirst("[iI]nf", "Infinity")) + 0.0;
  }

  /** A text that sorts as the version does: tilde, end, letters, others; numbers by length. */
  private static String versionKey(String text) {
    StringBuilder key = new StringBuilder();
    Matcher part = VERSION_PART.matcher(text);
    while (part.find()) {
      for (int i = part.start(1); i < part.end(1); i++) {
        char c = text.charAt(i);
        key.append(versionRank(c));
      }
      key.append('\1').append((char) part.group(2).length()).append(part.group(2));
    }
    return key.toString();
  }

  private static char versionRank(char c) {
    if (c == '~') {
      return '\0';
    }
    return Character.isLetter(c) ? c : (char) (c + 256);
  }
}
