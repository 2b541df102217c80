package dev.skew.incidents.report;

/** Receives the lines of a text report. */
public interface TextOutput {

  /** What a highlighted text means. */
  enum Emphasis {
    STRONG,
    GOOD,
    BAD
  }

  void println(String line);

  /** Highlights a text, if the output supports that. */
  default String emphasize(Emphasis emphasis, String text) {
    return text;
  }

  /** Prints a line after an empty one. */
  default void paragraph(String line) {
    println("");
    println(line);
  }

  /** Prints a line that quotes the user's files, whose control characters a terminal would obey. */
  default void quote(String line) {
    println(line.replaceAll("\\p{Cc}", " "));
  }
}
