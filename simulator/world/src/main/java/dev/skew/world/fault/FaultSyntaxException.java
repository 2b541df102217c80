package dev.skew.world.fault;

import java.util.List;

/** Reports all syntax errors of a command line. */
public final class FaultSyntaxException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient List<Mistake> mistakes;

  public FaultSyntaxException(List<Mistake> mistakes) {
    super(String.join("; ", mistakes.stream().map(Mistake::message).toList()));
    this.mistakes = List.copyOf(mistakes);
  }

  public List<Mistake> mistakes() {
    return mistakes;
  }

  /**
   * One syntax error.
   *
   * @param offset the position of the offending word, in characters from the start of the line
   * @param message the error and how to fix it
   */
  public record Mistake(int offset, String message) {}
}
