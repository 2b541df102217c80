package dev.skew.world.fault.spi;

import dev.skew.world.fault.FaultSyntaxException.Mistake;
import java.util.ArrayList;
import java.util.List;

/** A line split into words as by a shell, with no other shell syntax. */
public final class Words {

  private final List<Word> words;
  private int next;

  private Words(List<Word> words) {
    this.words = words;
  }

  /**
   * One word.
   *
   * @param offset the offset of its first character in the line
   */
  public record Word(String text, int offset, boolean quoted) {

    public boolean is(String other) {
      return !quoted && text.equals(other);
    }
  }

  public static List<Word> split(String line, List<Mistake> errors) {
    List<Word> words = new ArrayList<>();
    int at = 0;
    while (at < line.length()) {
      char c = line.charAt(at);
      if (Character.isWhitespace(c)) {
        at++;
      } else if (line.startsWith("&&", at)) {
        words.add(new Word("&&", at, /* quoted= */ false));
        at += 2;
      } else {
        at = readWord(line, at, words, errors);
      }
    }
    return words;
  }

  private static int readWord(String line, int start, List<Word> words, List<Mistake> errors) {
    StringBuilder text = new StringBuilder();
    boolean quoted = false;
    int at = start;
    while (at < line.length() && !Character.isWhitespace(line.charAt(at))) {
      char c = line.charAt(at);
      if (c == '\'' || c == '"') {
        int end = line.indexOf(c, at + 1);
        if (end < 0) {
          errors.add(new Mistake(at, "missing closing quote " + c));
          end = line.length();
        }
        text.append(line, at + 1, end);
        quoted = true;
        at = end + 1;
      } else if (line.startsWith("&&", at)) {
        break;
      } else {
        text.append(c);
        at++;
      }
    }
    words.add(new Word(text.toString(), start, quoted));
    return Math.min(at, line.length());
  }

  public static Words of(List<Word> words) {
    return new Words(List.copyOf(words));
  }

  public boolean hasNext() {
    return next < words.size();
  }

  public Word next() {
    return words.get(next++);
  }

  public Word peek() {
    return words.get(next);
  }

  /** Consumes the next word if it matches. */
  public boolean skip(String text) {
    boolean matches = hasNext() && peek().is(text);
    if (matches) {
      next++;
    }
    return matches;
  }

  /** The offset of the next word, or of the last one at the end. */
  public int offset() {
    return words.isEmpty() ? 0 : words.get(Math.min(next, words.size() - 1)).offset();
  }
}
