package dev.skew.serve.cli.help;

import picocli.CommandLine.Help.Ansi;

/** Lays out help text. Lines break only at spaces, so that paths and values can be copied. */
final class HelpPage {

  private static final int COLUMNS = 100;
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
    String line = prefix;
    String separator = "";
    for (String word : words.split(" ", -1)) {
      if (line.length() + separator.length() + word.length() > COLUMNS) {
        text.append(line).append('\n');
        line = " ".repeat(prefix.length()) + word;
      } else {
        line += separator + word;
      }
      separator = " ";
    }
    text.append(line).append('\n');
  }

  String text() {
    return text.toString();
  }
}
