package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code cut}. */
final class Cut {

  static final ToolSpec TOOL =
      Invocation.tool(
          "cut",
          "select fields or characters",
          """
          cut -f LIST [-d CHAR] [-s] [--complement] [--output-delimiter TEXT] [FILE...]
          cut -c LIST [FILE...]      a list is like 1,3-5,7-
          """,
          Options.gnu("cut")
              .values("-f --fields", "-c -b --characters --bytes", "-d --delimiter")
              .values("--output-delimiter")
              .flags("-s --only-delimited", "--complement", "-n")
              .unsupported("-z --zero-terminated"),
          Cut::run);

  private static final Pattern RANGE = Pattern.compile("(\\d{0,9})(-?)(\\d{0,9})");

  private Cut() {}

  private static void run(Invocation io, Arguments args) throws OptionException {
    boolean isFields = args.has("-f");
    if (isFields == args.has("-c")) {
      throw args.error("you must specify one list of bytes, characters, or fields");
    }
    String delimiter = args.value("-d", "\t");
    if (delimiter.length() != 1) {
      throw args.error("the delimiter must be a single character");
    }
    if (!isFields && args.has("--output-delimiter")) {
      throw ToolException.unsupported("--output-delimiter with -c");
    }
    BitSet listed = list(args.value("-f", args.value("-c", "")), args);
    boolean wanted = !args.has("--complement");
    String glue = isFields ? args.value("--output-delimiter", delimiter) : "";
    for (String line : io.lines(args.operands())) {
      List<String> parts =
          isFields
              ? Lines.split(line, delimiter)
              : line.codePoints().mapToObj(Character::toString).toList();
      if (!isFields || parts.size() > 1) {
        Budget.requireLength((long) parts.size() * glue.length());
        io.println(
            IntStream.range(0, parts.size())
                .filter(i -> listed.get(i + 1) == wanted)
                .mapToObj(parts::get)
                .collect(Collectors.joining(glue)));
      } else if (!args.has("-s")) {
        io.println(line);
      }
    }
  }

  private static BitSet list(String text, Arguments args) throws OptionException {
    BitSet listed = new BitSet();
    for (String item : text.split("[, ]", -1)) {
      Matcher range = RANGE.matcher(item);
      if (!range.matches() || item.isEmpty() || item.equals("-")) {
        throw args.error("invalid field value '" + item + "'");
      }
      int first = bound(range.group(1), 1);
      int last = range.group(2).isEmpty() ? first : bound(range.group(3), Budget.MAX_LENGTH);
      if (first == 0 || last < first) {
        throw args.error(first == 0 ? "fields are numbered from 1" : "invalid decreasing range");
      }
      listed.set(first, last + 1);
    }
    return listed;
  }

  private static int bound(String digits, int fallback) {
    return digits.isEmpty() ? fallback : Math.min(Budget.MAX_LENGTH, Integer.parseInt(digits));
  }
}
