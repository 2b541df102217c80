package dev.skew.rehearse.init;

import dev.skew.kernel.text.YamlValue;

/**
 * Where a user's files state something.
 *
 * @param line the line, counted from 1; 0 if only the file is known
 */
public record SourceLine(String file, int line) {
  /** The line of a value's key. */
  public static SourceLine of(YamlValue value) {
    return new SourceLine(value.problem(0, "").file(), value.line());
  }

  /** The first line of a text in a scalar, if the file has the lines of that text one by one. */
  public static SourceLine ofText(YamlValue value) {
    boolean isLiteral = value.isScalar() && value.source().startsWith("|");
    return new SourceLine(of(value).file, isLiteral ? value.line() + 1 : 0);
  }

  /** A later line of the same file. */
  public SourceLine below(int lines) {
    return line == 0 ? this : new SourceLine(file, line + lines);
  }

  public String text() {
    return line == 0 ? file : file + ":" + line;
  }
}
