package dev.skew.training.exam;

/** Thrown for a tool call that cannot be served. The message tells the agent what to do instead. */
public final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;

  public Refusal(String message) {
    super(message);
  }
}
