package dev.skew.kernel;

import org.jspecify.annotations.Nullable;

/**
 * A message in a trace event, with a code that makes the trace hash independent of its wording.
 *
 * @param code identifies the kind of message and never changes
 * @param text the text shown to users
 * @param releasedText the wording of the first release, which model 1 hashes
 * @param isUnsupported whether it refuses a command that can never work on its target, as opposed
 *     to one that came at the wrong time. No hash includes it.
 */
public record Reason(String code, String text, String releasedText, boolean isUnsupported) {

  /** No message. */
  public static final Reason NONE = new Reason("", "", "");

  public Reason(String code, String text, String releasedText) {
    this(code, text, releasedText, /* isUnsupported= */ false);
  }

  /**
   * Output of a simulated program, such as a database error. It is part of the model: only a new
   * model may change it. Messages in Skew's own words come from a {@link ReasonCode}.
   */
  public static Reason verbatim(String text) {
    return text.isEmpty() ? NONE : new Reason("verbatim", text, text);
  }

  /** The same message, for a command that can never work on its target. */
  public Reason asUnsupported() {
    return new Reason(code, text, releasedText, /* isUnsupported= */ true);
  }

  public boolean is(ReasonCode kind) {
    return code.equals(kind.name());
  }

  public boolean isEmpty() {
    return code.isEmpty();
  }

  /** Compares by text, so that an event equals one that a caller builds from a plain string. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Reason reason && text.equals(reason.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
