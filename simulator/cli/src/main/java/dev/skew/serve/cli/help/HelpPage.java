package dev.skew.serve.cli.help;

import dev.skew.kernel.text.LineWrap;
import picocli.CommandLine.Help.Ansi;

/** Lays out help text. Lines break only at spaces, so that paths and values can be copied. */
final class HelpPage {

  private static final String INDENT = "  ";

  private final StringBuilder text = new StringBuilder();
  private final Ansi ansi;

  HelpPage(Ansi ansi) {
    this.ansi = ansi;
  }

  void heading(String title) {
    blankLine();
    text.append(ansi.string("@|bold " + title + ":|@")).append('\n');
  }

  void blankLine() {
    text.append('\n');
  }

  void prose(String words) {
    wrap("", words);
  }

  /** An indented line that is never broken. */
  void verbatim(String line) {
    text.append(INDENT).append(line).append('\n');
  }

  /** A term and its description, which starts on the next line if the term is too wide. */
  void entry(String term, int termWidth, String description) {
    boolean fits = term.length() <= termWidth;
    if (!fits) {
      verbatim(term);
    }
    String label = fits ? term : "";
    wrap(INDENT + label + " ".repeat(termWidth - label.length()) + INDENT, description);
  }

  private void wrap(String prefix, String words) {
    LineWrap.lines(prefix + words, LineWrap.COLUMNS, prefix.length())
        .forEach(line -> text.append(line).append('\n'));
  }

  String text() {
    return text.toString();
  }
}
