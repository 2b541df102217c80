package dev.skew.system.etcd.fidelity;

import java.util.List;

/** Thrown for invalid recordings; the message lists every problem. */
public final class RecordingException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  RecordingException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  /** One line per problem, with its location and the expected value. */
  public List<String> problems() {
    return problems;
  }
}
