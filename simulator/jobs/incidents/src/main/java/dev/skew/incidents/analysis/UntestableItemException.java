package dev.skew.incidents.analysis;

import dev.skew.kernel.text.Problem;
import java.util.List;
import java.util.stream.Collectors;

/** A replay cannot test an action item. The message tells the user why. */
final class UntestableItemException extends RuntimeException {

  private static final long serialVersionUID = 1;

  UntestableItemException(String reason) {
    super(reason);
  }

  /** Leaves out the positions, which are in generated text. */
  UntestableItemException(List<Problem> problems) {
    this(problems.stream().map(Problem::message).collect(Collectors.joining("\n")));
  }
}
