package dev.skew.rehearse.drill;

import java.util.List;

/** Thrown for an invalid drill script, and for a submission that is late, invalid or ambiguous. */
public final class DrillInputException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  DrillInputException(List<String> problems) {
    super(String.join("; ", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
