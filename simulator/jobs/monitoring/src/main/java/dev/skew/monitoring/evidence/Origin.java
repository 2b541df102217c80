package dev.skew.monitoring.evidence;

import dev.skew.kernel.text.Keyword;
import java.util.Comparator;

/**
 * Where a fact comes from.
 *
 * @param source a file, or the name of a server; empty for an assumption
 * @param line the line, counted from 1; 0 unless the source is a file
 */
public record Origin(Kind kind, String source, int line) implements Comparable<Origin> {
  public static final Origin ASSUMED = new Origin(Kind.ASSUMED, "", 0);

  private static final Comparator<Origin> ORDER =
      Comparator.comparing(Origin::kind)
          .thenComparing(Origin::source)
          .thenComparingInt(Origin::line);

  /** The kinds of origin, from the strongest to the weakest. */
  public enum Kind implements Keyword {
    MEASURED,
    STATED,
    ASSUMED
  }

  public Origin {
    if ((kind == Kind.STATED) != (line > 0)) {
      throw new IllegalArgumentException(
          "a " + kind.label() + " fact cannot have the line " + line);
    }
  }

  public static Origin stated(String file, int line) {
    return new Origin(Kind.STATED, file, line);
  }

  public static Origin measured(String server) {
    return new Origin(Kind.MEASURED, server, 0);
  }

  public boolean isInFile() {
    return kind == Kind.STATED;
  }

  public Fact says(String text) {
    return new Fact(text, this);
  }

  @Override
  public int compareTo(Origin other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return switch (kind) {
      case MEASURED -> source;
      case STATED -> source + ":" + line;
      case ASSUMED -> "assumed";
    };
  }
}
