package dev.skew.kernel.text;

import java.util.List;

/** Thrown for an invalid file, with all of its problems in source order. */
public final class BadFileException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<Problem> problems;

  public BadFileException(List<Problem> problems) {
    super(String.join("\n", problems.stream().map(Problem::toString).toList()));
    this.problems = List.copyOf(problems);
  }

  public List<Problem> problems() {
    return problems;
  }
}
