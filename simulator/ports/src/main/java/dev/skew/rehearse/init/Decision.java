package dev.skew.rehearse.init;

import java.util.List;

/**
 * One thing that a question asks about, with the answers that are ready to be applied.
 *
 * @param subject the subject, as a correction names it, such as {@code web} or {@code web:stock}
 * @param prompt a question that can be read on its own
 */
public record Decision(Kind kind, String subject, String prompt, List<Choice> choices) {
  /** What the subject is. */
  public enum Kind {
    ENVIRONMENT,
    /** A component that no request or job reaches. */
    UNREACHED,
    COMPONENT,
    CALL,
    /** A number of the whole system, such as that of its zones. */
    SYSTEM,
    /** A target, a metric or a receiver. */
    MONITORING,
    /** A correction that the user has given, and that has no effect. */
    CORRECTION
  }

  /** An answer, and the corrections that state it. */
  public record Choice(String label, List<String> corrections) {
    public static Choice of(String label, String... corrections) {
      return new Choice(label, List.of(corrections));
    }
  }

  public Decision {
    choices = List.copyOf(choices);
  }
}
