package dev.skew.rehearse.whatif;

import java.util.List;

/** Thrown for an invalid fork, with all its problems. */
public final class ForkException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  ForkException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
