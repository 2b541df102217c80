package dev.skew.kernel;

/**
 * A kind of message that appears in trace events. Its template can be reworded freely; its name and
 * the order of its arguments are permanent.
 */
public interface ReasonCode {

  /** The code, unique among all kinds. */
  String name();

  /** The current wording, with {@code {0}} to {@code {9}} for the arguments. */
  String template();

  /** Whether it refuses a command that can never work on its target, whatever the run's state. */
  default boolean isUnsupported() {
    return false;
  }

  /** Creates a message. An argument can itself be a {@link Reason}. */
  default Reason with(Object... arguments) {
    return ReasonTemplates.fill(this, arguments);
  }
}
