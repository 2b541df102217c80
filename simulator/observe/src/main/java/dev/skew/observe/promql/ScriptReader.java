package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlScript.Clear;
import dev.skew.observe.promql.PromqlScript.Command;
import dev.skew.observe.promql.PromqlScript.Evaluate;
import dev.skew.observe.promql.PromqlScript.Expected;
import dev.skew.observe.promql.PromqlScript.Failure;
import dev.skew.observe.promql.PromqlScript.Grid;
import dev.skew.observe.promql.PromqlScript.Load;
import dev.skew.observe.promql.PromqlScript.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads scripts line by line. A block ends at an empty line; {@code #} begins a comment. */
final class ScriptReader {

  private static final Pattern LOAD = Pattern.compile("load(_with_nhcb)?\\s+(\\S+)");
  private static final Pattern INSTANT =
      Pattern.compile("eval(_\\w+)?\\s+instant\\s+(?:at\\s+(\\S+)\\s+)?(.+)");
  private static final Pattern RANGE =
      Pattern.compile(
          "eval(_\\w+)?\\s+range\\s+from\\s+(\\S+)\\s+to\\s+(\\S+)\\s+step\\s+(\\S+)\\s+(.+)");
  private static final Pattern FAILURE =
      Pattern.compile(
          "(?:expect\\s+fail\\s*(?:(msg|regex)\\s*:)?|expected_fail_(message|regexp))\\s*(.*)");

  private static final Pattern RANGE_VECTOR =
      Pattern.compile(
          "expect\\s+range\\s+vector\\s+from\\s+(\\S+)\\s+to\\s+(\\S+)\\s+step\\s+(\\S+)");

  private final String name;
  private final String[] lines;
  private final Mode mode;
  private final List<Command> commands = new ArrayList<>();
  private int next;

  ScriptReader(String name, String text, Mode mode) {
    this.name = name;
    this.lines = text.split("\n", -1);
    this.mode = mode;
  }

  List<Command> read() {
    while (next < lines.length) {
      String line = take();
      if (!line.isEmpty()) {
        try {
          command(line);
        } catch (IllegalArgumentException | PromqlParseException e) {
          throw new IllegalArgumentException(name + ":" + next + ": " + e.getMessage(), e);
        }
      }
    }
    return commands;
  }

  private String take() {
    String line = lines[next++].strip();
    return line.startsWith("#") ? "" : line;
  }

  private void command(String line) {
    Matcher load = LOAD.matcher(line);
    Matcher instant = INSTANT.matcher(line);
    Matcher range = RANGE.matcher(line);
    if (line.equals("clear")) {
      commands.add(new Clear());
    } else if (load.matches()) {
      commands.add(load(load));
    } else if (instant.matches()) {
      int at = next;
      long millis = instant.group(2) == null ? 0 : time(instant.group(2));
      Expected expected = readExpected(instant.group(1));
      commands.add(new Evaluate(at, instant.group(3), millis, millis, 0, expected));
    } else if (range.matches()) {
      int at = next;
      Expected expected = readExpected(range.group(1));
      long start = time(range.group(2));
      commands.add(
          new Evaluate(
              at, range.group(5), start, time(range.group(3)), time(range.group(4)), expected));
    } else {
      throw new IllegalArgumentException(
          "'" + line + "' is not a command; expected load, clear or eval");
    }
  }

  /** A duration since the epoch; a bare number is seconds. */
  private static long time(String text) {
    boolean isNegative = text.startsWith("-");
    String size = isNegative ? text.substring(1) : text;
    OptionalDouble seconds = Numbers.parseSigned(size);
    long millis =
        seconds.isPresent()
            ? (long) Math.rint(seconds.getAsDouble() * 1000)
            : Durations.parse(size);
    return isNegative ? -millis : millis;
  }

  private Load load(Matcher load) {
    List<Row> rows = new ArrayList<>();
    for (String line = block(); line != null; line = block()) {
      if (!line.isEmpty() && !line.startsWith("@")) {
        rows.add(row(line));
      }
    }
    return new Load(Durations.parse(load.group(2)), rows, load.group(1) != null);
  }

  /** Returns the next line of a block: empty for a comment, or null at the block's end. */
  private @Nullable String block() {
    if (next == lines.length || lines[next].isBlank() || isCommand(lines[next])) {
      return null;
    }
    return take();
  }

  private static boolean isCommand(String line) {
    boolean isIndented = Character.isWhitespace(line.charAt(0));
    return !isIndented
        && (line.startsWith("eval") || line.startsWith("load") || line.startsWith("clear"));
  }

  private Row row(String line) {
    int end = endOfSeries(line);
    String values = line.substring(end);
    boolean isNative = values.contains("{{");
    return new Row(
        Parser.labels(line.substring(0, end), mode),
        isNative ? new double[0] : ScriptValues.read(values),
        isNative);
  }

  private static int endOfSeries(String line) {
    int position = 0;
    while (position < line.length() && !isEndOfName(line, position)) {
      position++;
    }
    boolean hasBraces = line.startsWith("{", position) && !line.startsWith("{{", position);
    return hasBraces ? endOfBraces(line, position) : position;
  }

  private static boolean isEndOfName(String line, int position) {
    char c = line.charAt(position);
    return c == '{' || Character.isWhitespace(c);
  }

  private static int endOfBraces(String line, int from) {
    char quote = 0;
    for (int i = from; i < line.length(); i++) {
      char c = line.charAt(i);
      if (quote != 0) {
        i += c == '\\' && quote != '`' ? 1 : 0;
        quote = c == quote ? 0 : quote;
      } else if (c == '"' || c == '\'' || c == '`') {
        quote = c;
      } else if (c == '}') {
        return i + 1;
      }
    }
    throw new IllegalArgumentException("'" + line + "' is missing a closing brace");
  }

  private Expected readExpected(@Nullable String kind) {
    Expectations expected = new Expectations();
    expected.fails = "_fail".equals(kind);
    expected.isOrdered = "_ordered".equals(kind);
    for (String line = block(); line != null; line = block()) {
      expect(line, expected);
    }
    return new Expected(
        expected.fails ? new Failure(expected.message, expected.isRegex) : null,
        expected.isOrdered,
        expected.rows,
        expected.scalar,
        expected.text,
        expected.rangeVector,
        expected.invalidDirective);
  }

  /** The expectations parsed so far. */
  private static final class Expectations {

    private boolean fails;
    private boolean isRegex;
    private @Nullable String message;
    private boolean isOrdered;
    private final List<Row> rows = new ArrayList<>();
    private @Nullable Double scalar;
    private @Nullable String text;
    private @Nullable Grid rangeVector;
    private @Nullable String invalidDirective;
  }

  private void expect(String line, Expectations into) {
    Matcher failure = FAILURE.matcher(line);
    if (failure.matches()) {
      into.fails = true;
      into.message = failure.group(3).isEmpty() ? null : failure.group(3);
      String kind = failure.group(1) == null ? failure.group(2) : failure.group(1);
      into.isRegex = kind != null && kind.startsWith("regex");
    } else if (line.startsWith("expect string")) {
      Expr literal = Parser.parse(line.substring("expect string".length()).strip(), mode);
      into.text = literal instanceof Expr.StringLiteral string ? string.value() : null;
    } else if (line.equals("expect ordered")) {
      into.isOrdered = true;
    } else if (!line.isEmpty() && !line.matches("expect (no_)?(warn|info)\\b.*")) {
      OptionalDouble number = Numbers.parseSigned(line);
      if (number.isPresent()) {
        into.scalar = number.getAsDouble();
      } else if (line.matches("expect\\s+(?!(?i:nan|inf|stale)\\b)[A-Za-z].*")) {
        directive(line, into); // followed by values, "expect" is a metric name
      } else {
        into.rows.add(row(line));
      }
    }
  }

  private static void directive(String line, Expectations into) {
    Matcher range = RANGE_VECTOR.matcher(line);
    if (!range.matches()) {
      into.invalidDirective =
          "unknown directive '"
              + line
              + "'; use fail, ordered, string, [no_]warn, [no_]info"
              + " or range vector from START to END step STEP";
      return;
    }
    try {
      Grid grid = new Grid(time(range.group(1)), time(range.group(2)), time(range.group(3)));
      if (grid.stepMillis() <= 0 || grid.endMillis() < grid.startMillis()) {
        throw new IllegalArgumentException(
            "step must be positive and end must not be before start");
      }
      into.rangeVector = grid;
    } catch (IllegalArgumentException e) {
      into.invalidDirective = "invalid directive '" + line + "': " + e.getMessage();
    }
  }
}
