package dev.skew.system.pekko.process;

import org.jspecify.annotations.Nullable;

/** The code of a node cannot be simulated, so the run has no result. */
public final class NodeCodeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String remedy;

  /**
   * @param problem what the node does, as the predicate of a sentence
   * @param remedy whole sentences
   */
  public NodeCodeException(String problem, String remedy) {
    this(problem, remedy, null);
  }

  public NodeCodeException(String problem, String remedy, @Nullable Throwable cause) {
    super("a simulated node " + problem + ". " + remedy, cause);
    this.problem = problem;
    this.remedy = remedy;
  }

  public String problem() {
    return problem;
  }

  public String remedy() {
    return remedy;
  }
}
