package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.text.ToolException;
import dev.skew.rehearse.shell.text.awk.Lexer.Kind;
import dev.skew.rehearse.shell.text.awk.Statement.Flow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Compiles rules, functions and statements. */
final class ProgramParser {

  private static final Statement NOTHING = state -> Flow.NORMAL;
  private static final Node TRUE = state -> 1.0;

  private static final Set<String> GAWK_FUNCTIONS =
      Set.of(
          ("gensub asort asorti patsplit mktime strtonum typeof isarray and or xor compl lshift"
                  + " rshift")
              .split(" "));

  private final Lexer lexer;
  private final ExpressionParser expressions;
  private final Program program =
      new Program(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>());

  private ProgramParser(String source) {
    this.lexer = new Lexer(source);
    this.expressions = new ExpressionParser(lexer);
  }

  static Program parse(String source) {
    return new ProgramParser(source).program();
  }

  private Program program() {
    lexer.skip("\n", ";");
    while (lexer.kind() != Kind.END) {
      if (lexer.accept("BEGIN")) {
        program.begin().add(block());
      } else if (lexer.accept("END")) {
        program.end().add(block());
      } else if (lexer.accept("function", "func")) {
        function();
      } else {
        rule();
      }
      lexer.skip("\n", ";");
    }
    for (String name : expressions.called()) {
      if (!program.functions().containsKey(name)) {
        throw GAWK_FUNCTIONS.contains(name)
            ? ToolException.unsupported("the gawk function " + name)
            : new ToolException(2, "function " + name + " never defined");
      }
    }
    return program;
  }

  private void function() {
    String name = lexer.takeName();
    List<String> parameters = new ArrayList<>();
    lexer.expect("(");
    while (!lexer.accept(")")) {
      parameters.add(lexer.takeName());
      lexer.skip(",", "\n");
    }
    lexer.skip("\n");
    program.functions().put(name, new Program.Function(parameters, block()));
  }

  private void rule() {
    Node pattern = lexer.is("{") ? TRUE : expressions.expression();
    Node until = lexer.accept(",") ? expressions.expression() : null;
    Statement action;
    if (lexer.is("{")) {
      action = block();
    } else {
      action = simple(state -> state.invocation().print(state.printed(List.of())));
      endStatement();
    }
    program.rules().add(new Program.Rule(pattern, until, action));
  }

  private Statement block() {
    List<Statement> statements = new ArrayList<>();
    lexer.expect("{");
    lexer.skip("\n", ";");
    while (!lexer.accept("}")) {
      statements.add(statement());
      lexer.skip("\n", ";");
    }
    return state -> {
      for (Statement each : statements) {
        state.budget().spend(1);
        Flow flow = each.execute(state);
        if (flow != Flow.NORMAL) {
          return flow;
        }
      }
      return Flow.NORMAL;
    };
  }

  private Statement statement() {
    lexer.enter();
    lexer.skip("\n");
    Statement statement;
    if (lexer.is("{")) {
      statement = block();
    } else if (lexer.accept(";")) {
      statement = NOTHING;
    } else if (lexer.accept("if")) {
      statement = branch();
    } else if (lexer.accept("while")) {
      Node test = condition();
      statement = loop(test, statement(), TRUE, /* runsOnce= */ false);
    } else if (lexer.accept("for")) {
      statement = forLoop();
    } else {
      statement = terminated();
      endStatement();
    }
    lexer.leave();
    return statement;
  }

  private boolean isAtEnd() {
    return lexer.is(";", "\n", "}") || lexer.kind() == Kind.END;
  }

  private void endStatement() {
    if (!isAtEnd()) {
      throw lexer.error();
    }
    lexer.accept(";", "\n");
  }

  private Node condition() {
    lexer.expect("(");
    Node test = expressions.expression();
    lexer.expect(")");
    return test;
  }

  private Statement branch() {
    Node test = condition();
    Statement yes = statement();
    lexer.skip("\n", ";");
    Statement no = lexer.accept("else") ? statement() : NOTHING;
    return state -> (state.isTrue(test) ? yes : no).execute(state);
  }

  private Statement forLoop() {
    lexer.expect("(");
    int start = lexer.position();
    if (lexer.kind() == Kind.NAME) {
      String variable = lexer.take();
      if (lexer.accept("in")) {
        String array = lexer.takeName();
        lexer.expect(")");
        return forEach(variable, array, statement());
      }
      lexer.seek(start);
    }
    Node first = optionalBefore(";");
    Node test = optionalBefore(";");
    Node step = optionalBefore(")");
    Statement loop = loop(test, statement(), step, /* runsOnce= */ false);
    return state -> {
      first.evaluate(state);
      return loop.execute(state);
    };
  }

  private Node optionalBefore(String symbol) {
    lexer.skip("\n");
    Node node = lexer.is(symbol) ? TRUE : expressions.expression();
    lexer.expect(symbol);
    return node;
  }

  private static Statement loop(Node test, Statement body, Node step, boolean runsOnce) {
    return state -> {
      for (boolean isFirst = runsOnce; isFirst || state.isTrue(test); isFirst = false) {
        state.budget().spend(1);
        Flow flow = body.execute(state);
        if (flow == Flow.BREAK || flow == Flow.RETURN) {
          return flow == Flow.BREAK ? Flow.NORMAL : flow;
        }
        step.evaluate(state);
      }
      return Flow.NORMAL;
    };
  }

  private static Statement forEach(String variable, String array, Statement body) {
    return state -> {
      List<String> keys = List.copyOf(state.array(array).keySet());
      state.budget().spend(keys.size());
      for (String key : keys) {
        state.set(variable, new Values.Input(key));
        Flow flow = body.execute(state);
        if (flow == Flow.BREAK || flow == Flow.RETURN) {
          return flow == Flow.BREAK ? Flow.NORMAL : flow;
        }
      }
      return Flow.NORMAL;
    };
  }

  /** A statement that ends with a semicolon or a line break. */
  private Statement terminated() {
    if (lexer.is("print", "printf")) {
      return print(lexer.take().equals("printf"));
    }
    if (lexer.is("break", "continue")) {
      Flow flow = lexer.take().equals("break") ? Flow.BREAK : Flow.CONTINUE;
      return state -> flow;
    }
    if (lexer.is("next", "nextfile", "exit", "return")) {
      return jump(lexer.take());
    }
    if (lexer.accept("delete")) {
      return delete();
    }
    if (lexer.accept("do")) {
      Statement body = statement();
      lexer.skip("\n", ";");
      lexer.expect("while");
      return loop(condition(), body, TRUE, /* runsOnce= */ true);
    }
    Node node = expressions.expression();
    return simple(node::evaluate);
  }

  private Statement jump(String keyword) {
    Node value = keyword.startsWith("next") || isAtEnd() ? null : expressions.expression();
    return state -> {
      if (keyword.equals("return")) {
        state.setResult(value == null ? Values.UNSET : value.evaluate(state));
        return Flow.RETURN;
      }
      if (value != null) {
        state.invocation().setExitCode((int) state.number(value) & 0xff);
      }
      if (keyword.equals("nextfile")) {
        state.input().skipFile();
      }
      throw new Statement.Jump(keyword.equals("exit"));
    };
  }

  private Statement delete() {
    Node target = expressions.target();
    if (target instanceof Node.Element element) {
      return simple(state -> state.array(element.array()).remove(state.text(element.subscript())));
    }
    if (target instanceof Node.Variable variable) {
      return simple(state -> state.array(variable.name()).clear());
    }
    throw lexer.error();
  }

  private Statement print(boolean isFormatted) {
    List<Node> arguments = printArguments();
    if (isFormatted && arguments.isEmpty()) {
      throw lexer.error();
    }
    Node text =
        isFormatted ? Builtins.call("sprintf", arguments) : state -> state.printed(arguments);
    if (!lexer.is(">", ">>")) {
      return simple(state -> state.invocation().print(state.text(text)));
    }
    boolean appends = lexer.take().equals(">>");
    Node file = expressions.concatenation();
    return simple(state -> state.write(state.text(file), state.text(text), appends));
  }

  private List<Node> printArguments() {
    if (isAtEnd() || lexer.is(">", ">>", "|")) {
      return List.of();
    }
    int start = lexer.position();
    if (lexer.accept("(")) {
      List<Node> enclosed = expressions.list(/* isOfPrint= */ false);
      lexer.expect(")");
      if (isAtEnd() || lexer.is(">", ">>", "|")) {
        return enclosed;
      }
      lexer.seek(start);
    }
    return expressions.list(/* isOfPrint= */ true);
  }

  private static Statement simple(Consumer<State> action) {
    return state -> {
      action.accept(state);
      return Flow.NORMAL;
    };
  }
}
