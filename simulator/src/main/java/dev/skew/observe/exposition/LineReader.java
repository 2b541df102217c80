package dev.skew.observe.exposition;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Goes through one line of OpenMetrics from left to right. */
final class LineReader {

  private final String line;
  private int position;

  LineReader(String line) {
    this.line = line;
  }

  /** What is wrong with a line, and where. */
  static final class Mistake extends Exception {

    private static final long serialVersionUID = 1L;

    private final int column;

    Mistake(int column, String message) {
      super(message);
      this.column = column;
    }

    int column() {
      return column;
    }
  }

  Mistake mistake(String message) {
    return new Mistake(column(), message);
  }

  boolean isAtEnd() {
    return position == line.length();
  }

  /** Goes on behind a text if it stands here. */
  boolean skip(String text) {
    boolean isHere = line.startsWith(text, position);
    position += isHere ? text.length() : 0;
    return isHere;
  }

  void expect(String text, String what) throws Mistake {
    if (!skip(text)) {
      throw mistake("expected " + what + ", got " + here());
    }
  }

  private String here() {
    return isAtEnd() ? "end of line" : "'" + line.charAt(position) + "'";
  }

  /** Where it stands; the first place is 1. */
  int column() {
    return position + 1;
  }

  /** What was read so far. */
  String passed() {
    return line.substring(0, position);
  }

  /** The name of a metric, which may have colons, or of a label, which may not. */
  String name(String what, boolean colons) throws Mistake {
    int start = position;
    while (!isAtEnd() && isNamePart(line.charAt(position), position > start, colons)) {
      position++;
    }
    if (position == start) {
      throw mistake("expected " + what + ", got " + here());
    }
    return line.substring(start, position);
  }

  private static boolean isNamePart(char c, boolean digits, boolean colons) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || c == '_'
        || (digits && c >= '0' && c <= '9')
        || (colons && c == ':');
  }

  /** A name in the UTF-8 syntax of Prometheus 3, after its opening quote. */
  String quotedName() throws Mistake {
    String name = quoted("name");
    if (name.isEmpty()) {
      throw mistake("a name must not be empty");
    }
    return name;
  }

  /** Names and values in turn, of {@code a{b="c"}} or {@code {"a.b","c.d"="e"}}. */
  List<String> series() throws Mistake {
    List<String> labels = new ArrayList<>();
    boolean isNamed = !line.startsWith("{", position);
    if (isNamed) {
      labels.addAll(List.of(Labels.NAME, name("a metric name", true)));
    }
    boolean hasBraces = skip("{");
    while (hasBraces && !skip("}")) {
      boolean isQuoted = skip("\"");
      String name = isQuoted ? quotedName() : name("a label name or '}'", false);
      if (isQuoted && !isNamed && !line.startsWith("=", position)) {
        labels.addAll(List.of(Labels.NAME, name));
        isNamed = true;
      } else {
        expect("=\"", "=\" and a label value");
        labels.addAll(List.of(name, quoted("label value")));
      }
      if (!skip(",") && !line.startsWith("}", position)) {
        throw mistake("expected ',' or '}' after a label, got " + here());
      }
    }
    if (!isNamed) {
      throw new Mistake(1, "expected a metric name, got '{'");
    }
    return labels;
  }

  private String quoted(String what) throws Mistake {
    StringBuilder text = new StringBuilder();
    while (!isAtEnd()) {
      if (skip("\"")) {
        return text.toString();
      }
      text.append(unescaped());
    }
    throw mistake(what + " has no closing '\"'");
  }

  /** What is left of the line, with its escapes resolved. */
  String text() throws Mistake {
    StringBuilder text = new StringBuilder();
    while (!isAtEnd()) {
      text.append(unescaped());
    }
    return text.toString();
  }

  private char unescaped() throws Mistake {
    char c = line.charAt(position++);
    if (c != '\\') {
      return c;
    }
    char escaped = isAtEnd() ? ' ' : line.charAt(position++);
    return switch (escaped) {
      case 'n' -> '\n';
      case '\\', '"' -> escaped;
      default -> throw new Mistake(position, "invalid escape sequence; expected \\\\, \\\" or \\n");
    };
  }

  /** A number up to the next space or the end. */
  double number(String what) throws Mistake {
    int end = line.indexOf(' ', position);
    String word = line.substring(position, end < 0 ? line.length() : end);
    OptionalDouble number = parse(word);
    if (number.isEmpty()) {
      throw mistake("expected " + what + ", got " + (word.isEmpty() ? here() : "'" + word + "'"));
    }
    position += word.length();
    return number.getAsDouble();
  }

  private static OptionalDouble parse(String word) {
    return switch (word) {
      case "NaN" -> OptionalDouble.of(Double.NaN);
      case "Inf", "+Inf" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "-Inf" -> OptionalDouble.of(Double.NEGATIVE_INFINITY);
      default -> decimal(word);
    };
  }

  private static OptionalDouble decimal(String word) {
    for (int i = 0; i < word.length(); i++) {
      if ("0123456789.+-eE".indexOf(word.charAt(i)) < 0) {
        return OptionalDouble.empty();
      }
    }
    try {
      return OptionalDouble.of(Double.parseDouble(word));
    } catch (NumberFormatException e) {
      return OptionalDouble.empty();
    }
  }
}
