package dev.skew.serve.agent;

/** Thrown for a tool call that cannot be served. The message tells the agent what to do instead. */
final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;

  Refusal(String message) {
    super(message);
  }
}
