package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import java.util.Set;

/**
 * A file about monitoring that could not be read, so that what it configures is unknown.
 *
 * @param id the id, as in {@link ConfigFile#id}
 */
public record UnreadFile(
    String id, Origin origin, Set<Subject> subjects, Cause cause, String detail) {

  public UnreadFile(Origin origin, Set<Subject> subjects, Cause cause, String detail) {
    this(origin.source(), origin, subjects, cause, detail);
  }

  /** Why the file was not read. */
  public enum Cause {
    /** It has to be rendered or decrypted first. */
    TEMPLATE,
    INVALID,
    /** It cannot be opened as text. */
    UNREADABLE
  }
}
