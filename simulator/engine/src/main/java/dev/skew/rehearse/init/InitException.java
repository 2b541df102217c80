package dev.skew.rehearse.init;

import java.util.List;
import java.util.stream.Stream;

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

  /** The same problems, with further lines. */
  public InitException followedBy(List<String> remedies) {
    return new InitException(Stream.concat(problems.stream(), remedies.stream()).toList());
  }

  public List<String> problems() {
    return problems;
  }
}
