package dev.skew.rehearse.drill;

import java.util.List;

/** Thrown for an invalid claim or drill script; each problem states what was expected. */
public final class DrillSyntaxException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  DrillSyntaxException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
