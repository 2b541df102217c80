package dev.skew.rehearse.shell.text.awk;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A compiled program. */
record Program(
    List<Statement> begin, List<Rule> rules, List<Statement> end, Map<String, Function> functions) {

  /**
   * A pattern and its action.
   *
   * @param until the second pattern of a range
   */
  record Rule(Node pattern, @Nullable Node until, Statement action) {}

  record Function(List<String> parameters, Statement body) {}
}
