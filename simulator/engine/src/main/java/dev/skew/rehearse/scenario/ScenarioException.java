package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Problem;
import java.util.List;

/** Thrown for an invalid scenario file, with all its problems in file order. */
public final class ScenarioException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<Problem> problems;

  public ScenarioException(List<Problem> problems) {
    super(String.join("\n", problems.stream().map(Problem::toString).toList()));
    this.problems = List.copyOf(problems);
  }

  public List<Problem> problems() {
    return problems;
  }
}
