package dev.skew.rehearse.shell;

/** The comparison operators that the languages of several tools share. */
public final class RelationalOperator {

  private RelationalOperator() {}

  /**
   * Evaluates an operator such as {@code <=} or {@code !=}.
   *
   * @param order the result of comparing the left operand with the right one
   */
  public static boolean holds(String operator, int order) {
    if (order == 0) {
      return operator.contains("=") && !operator.equals("!=");
    }
    return operator.equals("!=") || operator.contains(order < 0 ? "<" : ">");
  }
}
