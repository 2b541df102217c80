package dev.skew.rehearse.shell.syntax;

import java.util.List;

/** A node of the syntax tree. */
public sealed interface Command {

  /**
   * A command name with arguments, or only assignments and redirections.
   *
   * @param arrays array values among the arguments of {@code declare} and its relatives
   */
  record Simple(
      List<Assignment> assignments,
      List<Word> words,
      List<Assignment> arrays,
      List<Redirect> redirects)
      implements Command {}

  /** Two or more commands joined by {@code |}. */
  record Pipeline(List<Command> stages) implements Command {}

  record Not(Command command) implements Command {}

  /** The {@code time} keyword. */
  record Timed(Command command, boolean isPosix) implements Command {}

  /** {@code left && right} or {@code left || right}. */
  record AndOr(Command left, boolean isAnd, Command right) implements Command {}

  record Sequence(List<Command> commands) implements Command {}

  record Subshell(Command body) implements Command {}

  record Redirected(Command command, List<Redirect> redirects) implements Command {}

  record If(Command condition, Command then, Command otherwise) implements Command {}

  /**
   * {@code while}, {@code until} and the arithmetic {@code for}.
   *
   * @param step runs after each iteration
   */
  record Loop(Command condition, Command body, Command step) implements Command {}

  record For(String name, List<Word> words, Command body) implements Command {}

  record Case(Word subject, List<Arm> arms) implements Command {}

  /**
   * One clause of a {@code case}.
   *
   * @param terminator {@code ;;}, {@code ;&} or {@code ;;&}
   */
  record Arm(List<Word> patterns, Command body, String terminator) {}

  /** The definition of a function. */
  record Definition(String name, Command body, String source) implements Command {}

  /** {@code (( expression ))}. */
  record Calculation(Word expression) implements Command {}

  /** {@code [[ ... ]]}: comparisons combined by {@link AndOr} and {@link Not}. */
  record Conditional(Command expression) implements Command {}

  /** A unary or binary test inside {@code [[ ... ]]}. */
  record Comparison(String operator, List<Word> operands) implements Command {}
}
