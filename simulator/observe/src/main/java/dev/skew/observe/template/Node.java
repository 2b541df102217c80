package dev.skew.observe.template;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node of a template's syntax tree. */
sealed interface Node {

  record Text(String text) implements Node {}

  /** An action whose value is written, unless it is assigned to a variable. */
  record Output(Pipeline pipeline) implements Node {}

  /** {@code if}, {@code with} and {@code range}. */
  record Branch(Kind kind, Pipeline pipeline, List<Node> body, List<Node> otherwise)
      implements Node {

    enum Kind {
      IF,
      WITH,
      RANGE
    }
  }

  /**
   * A {@code template} action.
   *
   * @param pipeline its dot, or null
   */
  record Invoke(String name, @Nullable Pipeline pipeline, Location location) implements Node {}

  /** {@code break} and {@code continue}. */
  enum LoopControl implements Node {
    BREAK,
    CONTINUE
  }

  /**
   * A source position and the text there, for error messages.
   *
   * @param offset the offset, in characters from the start
   */
  record Location(int offset, String text) {}

  /**
   * A sequence of commands, each of which receives the previous result as its last argument.
   *
   * @param variables the variables that are assigned the result; a {@code range} can have two
   * @param isDeclaration whether the variables are new
   */
  record Pipeline(List<String> variables, boolean isDeclaration, List<Command> commands) {}

  /** A single operand, or a function and its arguments. */
  record Command(List<Operand> operands, Location location) {}

  /** An expression in a command. */
  sealed interface Operand {

    Location location();

    record Dot(Location location) implements Operand {}

    record Constant(Object value, Location location) implements Operand {}

    record Variable(String name, Location location) implements Operand {}

    record Function(String name, Location location) implements Operand {}

    record Nested(Pipeline pipeline, Location location) implements Operand {}

    /** A field chain such as {@code .Labels.job}, on the dot, a variable or a nested pipeline. */
    record Fields(Operand receiver, List<String> names, Location location) implements Operand {}
  }
}
