package dev.skew.observe.promql;

/** A syntax or type error, with its position in the format of Prometheus. */
public final class PromqlParseException extends PromqlException {

  private static final long serialVersionUID = 1L;

  private final int offset;
  private final int line;
  private final int column;
  private final String reason;

  private PromqlParseException(int offset, int line, int column, String reason) {
    super("%d:%d: parse error: %s".formatted(line, column, reason));
    this.offset = offset;
    this.line = line;
    this.column = column;
    this.reason = reason;
  }

  static PromqlParseException at(int offset, String text, String reason) {
    int line = 1;
    int lineStart = 0;
    for (int i = 0; i < Math.min(offset, text.length()); i++) {
      if (text.charAt(i) == '\n') {
        line++;
        lineStart = i + 1;
      }
    }
    return new PromqlParseException(offset, line, offset - lineStart + 1, reason);
  }

  /** Returns the position in characters from the start of the text. */
  public int offset() {
    return offset;
  }

  /** Counted from 1. */
  public int line() {
    return line;
  }

  /** Counted from 1. */
  public int column() {
    return column;
  }

  /** Returns the message without the position. */
  public String reason() {
    return reason;
  }
}
