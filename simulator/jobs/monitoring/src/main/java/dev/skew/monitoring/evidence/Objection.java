package dev.skew.monitoring.evidence;

import java.util.List;
import java.util.Optional;

/**
 * A setting that the real program refuses or ignores, or that Skew does not understand.
 *
 * @param parts the parts of the monitoring that it stops, or whose behavior it leaves open
 * @param message never quotes a value that can be a credential
 * @param unless why the program may get something else, such as a script that edits the file
 */
public record Objection(
    Kind kind, List<Part> parts, Origin place, String message, String fix, Optional<Fact> unless) {

  /** What becomes of the setting. */
  public enum Kind {
    /** The program refuses the file or the resource. */
    REFUSED,
    /** It does so because of a key that it does not have. */
    REFUSED_KEY,
    /** It ignores a key that is misspelled or misplaced. */
    IGNORED_KEY,
    /** The key can affect wiring, but Skew does not know how. */
    UNINTERPRETED_KEY;

    public Objection at(Origin place, String message, String fix) {
      return new Objection(this, List.of(), place, message, fix, Optional.empty());
    }
  }

  public Objection {
    parts = List.copyOf(parts);
  }

  public Objection against(List<Part> affected) {
    return new Objection(kind, affected, place, message, fix, unless);
  }

  public Objection unless(Optional<Fact> doubt) {
    return new Objection(kind, parts, place, message, fix, unless.or(() -> doubt));
  }
}
