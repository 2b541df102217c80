package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.syntax.Glob;
import java.util.ArrayList;
import java.util.List;

/** A part of an expanded word, before field splitting and pathname expansion. */
record WordFragment(String text, Kind kind) {

  /** The boundary between two elements of {@code "$@"}. */
  static final WordFragment BOUNDARY = new WordFragment(" ", Kind.BOUNDARY);

  /** Where the text comes from. */
  enum Kind {
    /** Neither split nor a pattern. */
    QUOTED,
    /** A pattern, but not split. */
    LITERAL,
    /** The result of an unquoted expansion: both. */
    EXPANDED,
    BOUNDARY
  }

  static WordFragment of(String text, boolean isQuoted) {
    return new WordFragment(text, isQuoted ? Kind.QUOTED : Kind.EXPANDED);
  }

  /** The text as a part of a glob or a regular expression. */
  String pattern() {
    return kind == Kind.QUOTED ? Glob.escape(text) : text;
  }

  /** Splits pieces into fields at the characters of IFS (POSIX XCU 2.6.5). */
  static List<List<WordFragment>> split(List<WordFragment> pieces, String separators) {
    Splitter splitter = new Splitter(separators);
    pieces.forEach(splitter::add);
    splitter.endField();
    return splitter.fields;
  }

  private static final class Splitter {

    private final String separators;
    private final List<List<WordFragment>> fields = new ArrayList<>();
    private List<WordFragment> field = new ArrayList<>();

    /** Whether white space ended the last field, so that one other separator belongs to it. */
    private boolean isAfterBlank;

    Splitter(String separators) {
      this.separators = separators;
    }

    void add(WordFragment piece) {
      if (piece.kind() == Kind.BOUNDARY) {
        endField();
      } else if (piece.kind() == Kind.EXPANDED) {
        split(piece.text());
      } else {
        field.add(piece);
      }
    }

    private void split(String text) {
      int start = 0;
      for (int i = 0; i <= text.length(); i++) {
        if (i == text.length() || separators.indexOf(text.charAt(i)) >= 0) {
          if (i > start) {
            field.add(new WordFragment(text.substring(start, i), Kind.EXPANDED));
          }
          if (i < text.length()) {
            separate(Character.isWhitespace(text.charAt(i)));
          }
          start = i + 1;
        }
      }
    }

    private void separate(boolean isBlank) {
      if (!isBlank && field.isEmpty() && !isAfterBlank) {
        field.add(new WordFragment("", Kind.QUOTED));
      }
      isAfterBlank = isBlank && (isAfterBlank || !field.isEmpty());
      endField();
    }

    void endField() {
      if (!field.isEmpty()) {
        fields.add(field);
        field = new ArrayList<>();
      }
    }
  }
}
