package dev.skew.observe.exposition;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Scans one line of OpenMetrics text. */
final class OpenMetricsScanner {

  private final String line;
  private int position;

  OpenMetricsScanner(String line) {
    this.line = line;
  }

  /** A syntax error and its column. */
  static final class SyntaxException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int column;

    SyntaxException(int column, String message) {
      super(message);
      this.column = column;
    }

    int column() {
      return column;
    }
  }

  SyntaxException error(String message) {
    return new SyntaxException(column(), message);
  }

  boolean isAtEnd() {
    return position == line.length();
  }

  /** Consumes the text if it is next, and returns whether it was. */
  boolean skip(String text) {
    boolean matches = line.startsWith(text, position);
    position += matches ? text.length() : 0;
    return matches;
  }

  void expect(String text, String description) throws SyntaxException {
    if (!skip(text)) {
      throw error("expected " + description + ", got " + describeNext());
    }
  }

  private String describeNext() {
    return isAtEnd() ? "end of line" : "'" + line.charAt(position) + "'";
  }

  /** Returns the current column, from 1. */
  int column() {
    return position + 1;
  }

  /** Returns the text consumed so far. */
  String consumed() {
    return line.substring(0, position);
  }

  /** Reads a metric name, which may contain colons, or a label name, which may not. */
  String name(String description, boolean allowColons) throws SyntaxException {
    int start = position;
    while (!isAtEnd() && isNamePart(line.charAt(position), position > start, allowColons)) {
      position++;
    }
    if (position == start) {
      throw error("expected " + description + ", got " + describeNext());
    }
    return line.substring(start, position);
  }

  private static boolean isNamePart(char c, boolean allowDigits, boolean allowColons) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || c == '_'
        || (allowDigits && c >= '0' && c <= '9')
        || (allowColons && c == ':');
  }

  /** A name in the UTF-8 syntax of Prometheus 3, after its opening quote. */
  String quotedName() throws SyntaxException {
    String name = quoted("name");
    if (name.isEmpty()) {
      throw error("a name must not be empty");
    }
    return name;
  }

  /** Reads {@code a{b="c"}} or {@code {"a.b","c.d"="e"}} as alternating names and values. */
  List<String> series() throws SyntaxException {
    return series(/* isLoose= */ false);
  }

  /**
   * Reads a series with the spaces that the text format allows, and with {@code __name__} as a
   * label.
   */
  List<String> looseSeries() throws SyntaxException {
    return series(/* isLoose= */ true);
  }

  void skipSpaces() {
    while (line.startsWith(" ", position)) {
      position++;
    }
  }

  private boolean skip(String text, boolean isLoose) {
    if (isLoose) {
      skipSpaces();
    }
    return skip(text);
  }

  private List<String> series(boolean isLoose) throws SyntaxException {
    List<String> labels = new ArrayList<>();
    boolean isNamed = !line.startsWith("{", position);
    if (isNamed) {
      labels.addAll(List.of(Labels.NAME, name("a metric name", /* allowColons= */ true)));
    }
    boolean hasBraces = skip("{", isLoose);
    while (hasBraces && !skip("}", isLoose)) {
      boolean isQuoted = skip("\"");
      String name = isQuoted ? quotedName() : name("a label name or '}'", /* allowColons= */ false);
      if (isQuoted && !isNamed && !line.startsWith("=", position)) {
        labels.addAll(List.of(Labels.NAME, name));
        isNamed = true;
      } else {
        expect("=\"", "=\" and a label value");
        labels.addAll(List.of(name, quoted("label value")));
        isNamed |= isLoose && name.equals(Labels.NAME);
      }
      if (!skip(",", isLoose) && !line.startsWith("}", position)) {
        throw error("expected ',' or '}' after a label, got " + describeNext());
      }
    }
    if (!isNamed) {
      throw new SyntaxException(1, "expected a metric name, got '{'");
    }
    return labels;
  }

  private String quoted(String description) throws SyntaxException {
    StringBuilder text = new StringBuilder();
    while (!isAtEnd()) {
      if (skip("\"")) {
        return text.toString();
      }
      text.append(unescaped());
    }
    throw error(description + " has no closing '\"'");
  }

  /** Reads the rest of the line, resolving escapes. */
  String text() throws SyntaxException {
    StringBuilder text = new StringBuilder();
    while (!isAtEnd()) {
      text.append(unescaped());
    }
    return text.toString();
  }

  private char unescaped() throws SyntaxException {
    char c = line.charAt(position++);
    if (c != '\\') {
      return c;
    }
    char escaped = isAtEnd() ? ' ' : line.charAt(position++);
    return switch (escaped) {
      case 'n' -> '\n';
      case '\\', '"' -> escaped;
      default ->
          throw new SyntaxException(
              position, "invalid escape sequence; expected \\\\, \\\" or \\n");
    };
  }

  /** A number up to the next space or the end. */
  double number(String description) throws SyntaxException {
    int end = line.indexOf(' ', position);
    String word = line.substring(position, end < 0 ? line.length() : end);
    OptionalDouble number = parse(word);
    if (number.isEmpty()) {
      throw error(
          "expected "
              + description
              + ", got "
              + (word.isEmpty() ? describeNext() : "'" + word + "'"));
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
