package dev.skew.rehearse.init;

import java.util.List;

/** Thrown for inputs from which no scenario can be drafted, with each cause and its remedy. */
public final class InitException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  public InitException(String problem) {
    this(List.of(problem));
  }

  public InitException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
