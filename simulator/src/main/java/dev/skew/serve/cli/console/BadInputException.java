package dev.skew.serve.cli.console;

import dev.skew.kernel.text.BadFileException;
import java.util.List;

/** Thrown for invalid user input; each problem gives its location, the error and a fix. */
public final class BadInputException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  public BadInputException(String problem) {
    this(List.of(problem));
  }

  public BadInputException(BadFileException cause) {
    this(cause.problems().stream().map(Object::toString).toList());
  }

  public BadInputException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
