package dev.skew.incidents.report;

import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Paint;

/** Receives the lines of a text report. */
public interface TextOutput {

  void println(String line);

  /** Highlights a text, if the output supports that. */
  default String emphasize(Paint paint, String text) {
    return text;
  }

  /** Prints a line after an empty one. */
  default void paragraph(String line) {
    println("");
    println(line);
  }

  /** Prints a line of prose, wrapped to the width of a report. It can quote the user's files. */
  default void prose(String text) {
    LineWrap.lines(text).forEach(this::println);
  }

  /** Prints a line that quotes the user's files, whose control characters a terminal would obey. */
  default void quote(String line) {
    println(line.replaceAll("\\p{Cc}", " "));
  }
}
