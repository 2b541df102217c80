package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.RelationalOperator;
import dev.skew.rehearse.shell.text.ToolException;
import dev.skew.rehearse.shell.text.awk.Lexer.Kind;
import dev.skew.rehearse.shell.text.awk.Node.Slot;
import dev.skew.rehearse.shell.text.awk.Node.Target;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Compiles expressions, with one method per level of precedence. */
final class ExpressionParser {

  static final Target RECORD = new Node.Field(state -> 0.0);

  private final Lexer lexer;
  private final Set<String> called = new LinkedHashSet<>();

  /** In the arguments of {@code print}, {@code >} is a redirection. */
  private boolean isInPrint;

  ExpressionParser(Lexer lexer) {
    this.lexer = lexer;
  }

  /** The names of the user's functions that were called. */
  Set<String> called() {
    return called;
  }

  List<Node> list(boolean isOfPrint) {
    boolean outer = isInPrint;
    isInPrint = isOfPrint;
    List<Node> nodes = new ArrayList<>(List.of(expression()));
    while (lexer.accept(",")) {
      lexer.skip("\n");
      nodes.add(expression());
    }
    isInPrint = outer;
    return nodes;
  }

  Node expression() {
    return nested(this::conditional);
  }

  private Node conditional() {
    Node test = logical("||", () -> logical("&&", this::membership));
    if (!lexer.accept("?")) {
      return test;
    }
    lexer.skip("\n");
    Node yes = expression();
    lexer.expect(":");
    lexer.skip("\n");
    Node no = expression();
    return state -> (state.isTrue(test) ? yes : no).evaluate(state);
  }

  private Node logical(String operator, Supplier<Node> operand) {
    boolean decisive = operator.equals("||");
    Node node = operand.get();
    while (lexer.accept(operator)) {
      lexer.skip("\n");
      Node left = node;
      Node right = operand.get();
      node = state -> Values.of(state.isTrue(left) == decisive ? decisive : state.isTrue(right));
    }
    return node;
  }

  private Node membership() {
    Node node = match();
    while (lexer.accept("in")) {
      Node key = node;
      String array = lexer.takeName();
      node = state -> Values.of(state.array(array).containsKey(state.text(key)));
    }
    return node;
  }

  private Node match() {
    Node node = comparison();
    while (lexer.is("~", "!~")) {
      boolean wanted = lexer.take().equals("~");
      Node left = node;
      Node right = comparison();
      node = state -> Values.of(state.regex(right).isFoundIn(state.text(left)) == wanted);
    }
    return node;
  }

  private Node comparison() {
    Node left = concatenation();
    if (!lexer.is("<", "<=", "==", "!=", ">=") && (isInPrint || !lexer.is(">"))) {
      return left;
    }
    String operator = lexer.take();
    Node right = concatenation();
    return state -> {
      int order = state.compare(left.evaluate(state), right.evaluate(state));
      return Values.of(RelationalOperator.holds(operator, order));
    };
  }

  Node concatenation() {
    List<Node> parts = new ArrayList<>(List.of(sum()));
    while ((lexer.kind() != Kind.SYMBOL && lexer.kind() != Kind.END)
        || lexer.is("$", "(", "!", "++", "--")) {
      parts.add(sum());
    }
    return parts.size() == 1 ? parts.get(0) : state -> state.join(parts, "");
  }

  private Node sum() {
    return binary(() -> binary(this::unary, "*", "/", "%"), "+", "-");
  }

  private Node binary(Supplier<Node> operand, String... operators) {
    Node node = operand.get();
    while (lexer.is(operators)) {
      char operator = lexer.take().charAt(0);
      Node left = node;
      Node right = operand.get();
      node = state -> calculate(operator, state.number(left), state.number(right));
    }
    return node;
  }

  private static double calculate(char operator, double left, double right) {
    if (right == 0 && (operator == '/' || operator == '%')) {
      throw new ToolException(2, "division by zero");
    }
    return switch (operator) {
      case '+' -> left + right;
      case '-' -> left - right;
      case '*' -> left * right;
      case '/' -> left / right;
      case '%' -> left % right;
      default -> StrictMath.pow(left, right);
    };
  }

  private Node unary() {
    if (!lexer.is("!", "-", "+")) {
      Node base = postfix();
      if (!lexer.accept("^")) {
        return base;
      }
      Node exponent = nested(this::unary);
      return state -> calculate('^', state.number(base), state.number(exponent));
    }
    String operator = lexer.take();
    Node operand = nested(this::unary);
    return switch (operator) {
      case "!" -> state -> Values.of(!state.isTrue(operand));
      case "-" -> state -> -state.number(operand);
      default -> state -> state.number(operand);
    };
  }

  private Node nested(Supplier<Node> parser) {
    lexer.enter();
    Node node = parser.get();
    lexer.leave();
    return node;
  }

  private Node postfix() {
    Node node = primary();
    if (node instanceof Target target) {
      if (lexer.is("++", "--")) {
        return increment(target, lexer.take(), /* isPrefix= */ false);
      }
      if (lexer.is("=", "+=", "-=", "*=", "/=", "%=", "^=")) {
        char operator = lexer.take().charAt(0);
        lexer.skip("\n");
        return assignment(target, operator, expression());
      }
    }
    return node;
  }

  private static Node assignment(Target target, char operator, Node source) {
    return state -> {
      Object value = source.evaluate(state);
      Slot slot = target.locate(state);
      if (operator != '=') {
        value = calculate(operator, Values.number(slot.reader().get()), Values.number(value));
      }
      slot.writer().accept(state.charged(value));
      return value;
    };
  }

  private static Node increment(Target target, String operator, boolean isPrefix) {
    double change = operator.equals("++") ? 1 : -1;
    return state -> {
      Slot slot = target.locate(state);
      double before = Values.number(state.charged(slot.reader().get()));
      slot.writer().accept(before + change);
      return isPrefix ? before + change : before;
    };
  }

  private Node primary() {
    if (lexer.kind() == Kind.NUMBER || lexer.kind() == Kind.STRING) {
      Object value = lexer.kind() == Kind.NUMBER ? Double.valueOf(lexer.take()) : lexer.take();
      return state -> state.charged(value);
    }
    if (lexer.kind() == Kind.NAME) {
      return named();
    }
    if (lexer.is("/", "/=")) {
      return new Node.Match(lexer.takeRegex());
    }
    if (lexer.accept("$")) {
      return new Node.Field(nested(lexer.is("-") ? this::unary : this::primary));
    }
    if (lexer.is("++", "--")) {
      String operator = lexer.take();
      return increment(target(), operator, /* isPrefix= */ true);
    }
    if (lexer.accept("getline")) {
      return getline();
    }
    lexer.expect("(");
    Node inner = subscript(")");
    return state -> state.charged(inner.evaluate(state)); // cannot be assigned to
  }

  Target target() {
    if (nested(this::primary) instanceof Target target) {
      return target;
    }
    throw lexer.error();
  }

  private Node getline() {
    Target target = lexer.kind() == Kind.NAME || lexer.is("$") ? target() : RECORD;
    if (lexer.accept("<")) {
      Node file = nested(this::primary);
      return state -> state.input().readInto(target, state.text(file));
    }
    return state -> Values.of(state.input().readInto(target));
  }

  private Node subscript(String closer) {
    List<Node> parts = list(/* isOfPrint= */ false);
    lexer.expect(closer);
    return parts.size() == 1 ? parts.get(0) : state -> state.join(parts, state.text("SUBSEP"));
  }

  private Node named() {
    boolean isCall = lexer.touchesParenthesis();
    String name = lexer.take();
    if (Builtins.has(name)) {
      return Builtins.call(name, name.equals("length") && !lexer.is("(") ? List.of() : arguments());
    }
    if (isCall) {
      called.add(name);
      List<Node> arguments = arguments();
      return state -> state.call(name, arguments);
    }
    if (Set.of("IGNORECASE", "FIELDWIDTHS", "FPAT", "PROCINFO", "RT", "ARGIND").contains(name)) {
      throw ToolException.unsupported("the gawk variable " + name);
    }
    if (!lexer.accept("[")) {
      return new Node.Variable(name);
    }
    Node element = new Node.Element(name, subscript("]"));
    if (lexer.is("[")) {
      throw ToolException.unsupported("an array of arrays");
    }
    return element;
  }

  private List<Node> arguments() {
    lexer.expect("(");
    List<Node> arguments = lexer.is(")") ? List.of() : list(/* isOfPrint= */ false);
    lexer.expect(")");
    return arguments;
  }
}
