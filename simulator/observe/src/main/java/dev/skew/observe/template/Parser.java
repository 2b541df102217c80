package dev.skew.observe.template;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.template.Node.Branch;
import dev.skew.observe.template.Node.Command;
import dev.skew.observe.template.Node.Invoke;
import dev.skew.observe.template.Node.Location;
import dev.skew.observe.template.Node.LoopControl;
import dev.skew.observe.template.Node.Operand;
import dev.skew.observe.template.Node.Output;
import dev.skew.observe.template.Node.Pipeline;
import dev.skew.observe.template.TemplateToken.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A recursive descent parser for templates ({@code text/template/parse}). */
final class Parser {

  private static final int MAX_DEPTH = 200;
  private static final Set<String> ENDS = Set.of("end", "else");

  private final String text;
  private final Predicate<String> isFunction;
  private final List<TemplateToken> tokens;
  private final Map<String, List<Node>> definitions = new HashMap<>();
  private final Deque<String> variables = new ArrayDeque<>(List.of("$"));
  private int next;
  private int depth;
  private int loops;

  private Parser(String text, Predicate<String> isFunction) {
    this.text = text;
    this.isFunction = isFunction;
    this.tokens = Lexer.tokens(text);
  }

  /**
   * A parsed template.
   *
   * @param definitions the templates named by {@code define}
   */
  record Parsed(List<Node> nodes, Map<String, List<Node>> definitions) {}

  static Parsed parse(String text, Predicate<String> isFunction) {
    Parser parser = new Parser(text, isFunction);
    List<Node> nodes = parser.nodes();
    if (parser.peek().kind() != Kind.END) {
      throw parser.unexpected("input");
    }
    return new Parsed(nodes, parser.definitions);
  }

  private TemplateToken peek() {
    return tokens.get(next);
  }

  private TemplateToken take() {
    return tokens.get(next++);
  }

  private TemplateException unexpected(String context) {
    TemplateToken token = peek();
    String found = token.kind() == Kind.END ? "EOF" : Quotes.quote(token.text());
    return new TemplateException(token.offset(), "unexpected " + found + " in " + context);
  }

  /**
   * Parses nodes up to the end of the text, or an {@code end} or {@code else}, which is not
   * consumed.
   */
  private List<Node> nodes() {
    descend(peek());
    List<Node> nodes = new ArrayList<>();
    while (peek().kind() != Kind.END && !isEnd()) {
      TemplateToken token = take();
      if (token.kind() == Kind.TEXT) {
        nodes.add(new Node.Text(token.text()));
      } else if (peek().is(Kind.WORD, "define")) {
        define();
      } else {
        nodes.add(action());
      }
    }
    depth--;
    return nodes;
  }

  private void descend(TemplateToken at) {
    if (++depth > MAX_DEPTH) {
      throw new TemplateException(at.offset(), "template nesting exceeds " + MAX_DEPTH + " levels");
    }
  }

  private boolean isEnd() {
    return peek().kind() == Kind.OPEN
        && tokens.get(next + 1).kind() == Kind.WORD
        && ENDS.contains(tokens.get(next + 1).text());
  }

  private void define() {
    take();
    TemplateToken name = take();
    if (name.kind() != Kind.STRING || depth > 1) {
      next--;
      throw unexpected("define clause");
    }
    close("define clause");
    definition(name, "define clause");
  }

  /** Parses the body of a named template, which sees nothing of its surroundings. */
  private void definition(TemplateToken name, String context) {
    Deque<String> outerVariables = new ArrayDeque<>(variables);
    int outerLoops = loops;
    variables.clear();
    variables.push("$");
    loops = 0;
    List<Node> body = nodes();
    end(context);
    if (isBlank(definitions.getOrDefault(string(name), List.of()))) {
      definitions.put(string(name), body);
    } else if (!isBlank(body)) {
      throw new TemplateException(name.offset(), "multiple definition of template " + name.text());
    }
    loops = outerLoops;
    variables.clear();
    variables.addAll(outerVariables);
  }

  private static boolean isBlank(List<Node> nodes) {
    return nodes.stream()
        .allMatch(each -> each instanceof Node.Text plain && plain.text().isBlank());
  }

  private Node action() {
    String word = peek().kind() == Kind.WORD ? peek().text() : "";
    return switch (word) {
      case "if" -> branch(Branch.Kind.IF);
      case "with" -> branch(Branch.Kind.WITH);
      case "range" -> branch(Branch.Kind.RANGE);
      case "template" -> invoke();
      case "block" -> block();
      case "break" -> loopControl(LoopControl.BREAK);
      case "continue" -> loopControl(LoopControl.CONTINUE);
      default -> output();
    };
  }

  private Node output() {
    Pipeline pipeline = pipeline("command");
    close("command");
    return new Output(pipeline);
  }

  private Node loopControl(LoopControl control) {
    TemplateToken word = take();
    if (loops == 0) {
      throw new TemplateException(word.offset(), "{{" + word.text() + "}} outside {{range}}");
    }
    close(word.text());
    return control;
  }

  /** A block defines a template, and calls it in place. */
  private Node block() {
    TemplateToken name = tokens.get(next + 1);
    Node call = invoke();
    definition(name, "block clause");
    return call;
  }

  private Node invoke() {
    take();
    TemplateToken name = take();
    if (name.kind() != Kind.STRING) {
      next--;
      throw unexpected("template clause");
    }
    Pipeline pipeline = peek().kind() == Kind.CLOSE ? null : pipeline("template clause");
    String source = "{{template " + name.text() + "}}";
    close("template clause");
    return new Invoke(string(name), pipeline, new Location(name.offset(), source));
  }

  private Branch branch(Branch.Kind kind) {
    String context = take().text();
    int mark = variables.size();
    Pipeline pipeline = pipeline(context);
    close(context);
    loops += kind == Branch.Kind.RANGE ? 1 : 0;
    List<Node> body = nodes();
    loops -= kind == Branch.Kind.RANGE ? 1 : 0;
    List<Node> otherwise = List.of();
    if (tokens.get(Math.min(next + 1, tokens.size() - 1)).is(Kind.WORD, "else")) {
      take();
      take();
      if (kind != Branch.Kind.RANGE && peek().is(Kind.WORD, context)) {
        // A single end closes both branches.
        otherwise = List.of(branch(kind));
        popVariables(mark);
        return new Branch(kind, pipeline, body, otherwise);
      }
      close("else");
      otherwise = nodes();
    }
    end(context);
    popVariables(mark);
    return new Branch(kind, pipeline, body, otherwise);
  }

  private void popVariables(int mark) {
    while (variables.size() > mark) {
      variables.pop();
    }
  }

  private void end(String context) {
    if (peek().kind() == Kind.END || !tokens.get(next + 1).is(Kind.WORD, "end")) {
      throw unexpected(context);
    }
    take();
    take();
    close("end");
  }

  private void close(String context) {
    if (peek().kind() != Kind.CLOSE) {
      throw unexpected(context);
    }
    take();
  }

  private Pipeline pipeline(String context) {
    List<String> targets = new ArrayList<>();
    boolean isDeclaration = targets(targets, context);
    // Go notices only at execution that such a variable has no value yet.
    targets.forEach(variables::push);
    List<Command> commands = new ArrayList<>();
    do {
      commands.add(command(context));
    } while (takeIf("|") && peek().kind() != Kind.CLOSE && !peek().is(Kind.SIGN, ")"));
    for (Command each : commands.subList(1, commands.size())) {
      Operand operand = each.operands().get(0);
      if (operand instanceof Operand.Constant || operand instanceof Operand.Dot) {
        throw new TemplateException(
            operand.location().offset(), "non executable command in pipeline stage 2");
      }
    }
    return new Pipeline(targets, isDeclaration, commands);
  }

  /** Reads {@code $x :=}, {@code $x =} or {@code $i, $x :=} if present; true for a declaration. */
  private boolean targets(List<String> targets, String context) {
    TemplateToken sign = tokens.get(Math.min(next + 1, tokens.size() - 1));
    boolean isPair = sign.is(Kind.SIGN, ",") && context.equals("range");
    if (peek().kind() != Kind.VARIABLE
        || !(isPair || sign.is(Kind.SIGN, ":=") || sign.is(Kind.SIGN, "="))) {
      return false;
    }
    targets.add(take().text());
    if (isPair) {
      take();
      if (peek().kind() != Kind.VARIABLE) {
        throw unexpected("range");
      }
      targets.add(take().text());
    }
    boolean isDeclaration = peek().is(Kind.SIGN, ":=");
    take();
    return isDeclaration;
  }

  private boolean takeIf(String sign) {
    boolean matches = peek().is(Kind.SIGN, sign);
    next += matches ? 1 : 0;
    return matches;
  }

  private Command command(String context) {
    TemplateToken first = peek();
    List<Operand> operands = new ArrayList<>();
    while (peek().kind() != Kind.CLOSE
        && !peek().is(Kind.SIGN, "|")
        && !peek().is(Kind.SIGN, ")")) {
      if (!operands.isEmpty() && !peek().followsSpace()) {
        throw unexpected("operand");
      }
      operands.add(operand(context));
    }
    if (operands.isEmpty()) {
      throw new TemplateException(first.offset(), "missing value for " + context);
    }
    return new Command(operands, location(first));
  }

  private Operand operand(String context) {
    Operand operand = term(context);
    TemplateToken first = peek();
    List<String> fields = new ArrayList<>();
    while (peek().kind() == Kind.FIELD && !peek().followsSpace()) {
      fields.add(take().text().substring(1));
    }
    if (fields.isEmpty()) {
      return operand;
    }
    if (operand instanceof Operand.Constant || operand instanceof Operand.Dot) {
      throw new TemplateException(
          first.offset(), "unexpected . after term " + Quotes.quote(operand.location().text()));
    }
    Location location = new Location(first.offset(), sourceFrom(operand.location().offset()));
    return new Operand.Fields(operand, fields, location);
  }

  private Operand term(String context) {
    TemplateToken token = take();
    Location location = location(token);
    return switch (token.kind()) {
      case FIELD ->
          new Operand.Fields(
              new Operand.Dot(location), List.of(token.text().substring(1)), location);
      case VARIABLE -> {
        requireVariable(token.text(), token);
        yield new Operand.Variable(token.text(), location);
      }
      case STRING -> new Operand.Constant(string(token), location);
      case NUMBER, CHARACTER -> new Operand.Constant(GoLiterals.number(token), location);
      case WORD -> word(token, location);
      default -> sign(token, location, context);
    };
  }

  private Operand sign(TemplateToken token, Location location, String context) {
    if (token.is(Kind.SIGN, ".")) {
      return new Operand.Dot(location);
    }
    if (token.is(Kind.SIGN, "(")) {
      return nested(token);
    }
    next--;
    throw unexpected(context);
  }

  private Operand nested(TemplateToken open) {
    descend(open);
    Pipeline pipeline = pipeline("parenthesized pipeline");
    if (!takeIf(")")) {
      throw unexpected("parenthesized pipeline");
    }
    depth--;
    return new Operand.Nested(pipeline, location(open));
  }

  private Operand word(TemplateToken token, Location location) {
    return switch (token.text()) {
      case "true", "false" -> new Operand.Constant(Boolean.valueOf(token.text()), location);
      case "nil" -> new Operand.Constant(GoNil.NIL, location);
      default -> {
        if (!isFunction.test(token.text())) {
          throw new TemplateException(
              token.offset(), "function " + Quotes.quote(token.text()) + " not defined");
        }
        yield new Operand.Function(token.text(), location);
      }
    };
  }

  private void requireVariable(String name, TemplateToken where) {
    if (!variables.contains(name)) {
      throw new TemplateException(where.offset(), "undefined variable " + Quotes.quote(name));
    }
  }

  private static String string(TemplateToken token) {
    try {
      return GoLiterals.string(token.text());
    } catch (IllegalArgumentException e) {
      throw new TemplateException(token.offset(), "invalid syntax in " + token.text());
    }
  }

  /** Returns the location from a token to the last consumed one. */
  private Location location(TemplateToken first) {
    return new Location(first.offset(), sourceFrom(first.offset()));
  }

  private String sourceFrom(int from) {
    TemplateToken last = tokens.get(next - 1);
    return text.substring(from, Math.max(from, last.offset() + last.text().length()));
  }
}
