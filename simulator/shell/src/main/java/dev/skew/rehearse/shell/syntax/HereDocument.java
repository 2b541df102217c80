package dev.skew.rehearse.shell.syntax;

import java.util.function.Supplier;

/** The body of {@code <<DELIMITER}, read when the parser reaches the end of the line. */
final class HereDocument implements Supplier<Word> {

  private final String delimiter;
  private final boolean isLiteral;
  private final boolean stripsTabs;
  private Word body = Word.of("");

  HereDocument(Word delimiter, boolean stripsTabs) {
    this.delimiter = delimiter.source().replaceAll("['\"\\\\]", "");
    this.isLiteral = !this.delimiter.equals(delimiter.source());
    this.stripsTabs = stripsTabs;
  }

  void read(Source in) throws SyntaxException {
    StringBuilder text = new StringBuilder();
    while (!in.isAtEnd()) {
      int end = in.text.indexOf('\n', in.at);
      String line = in.text.substring(in.at, end < 0 ? in.text.length() : end);
      in.at = end < 0 ? in.text.length() : end + 1;
      line = stripsTabs ? line.replaceFirst("^\t+", "") : line;
      if (line.equals(delimiter)) {
        body = isLiteral ? Word.of(text.toString()) : WordParser.text(in.inner(text.toString()));
        return;
      }
      text.append(line).append('\n');
    }
    throw unfinished();
  }

  SyntaxException unfinished() {
    return SyntaxException.unfinished("here-document is not closed; expected a line " + delimiter);
  }

  @Override
  public Word get() {
    return body;
  }
}
