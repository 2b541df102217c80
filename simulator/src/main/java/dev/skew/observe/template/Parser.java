package dev.skew.observe.template;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.template.Node.Branch;
import dev.skew.observe.template.Node.Command;
import dev.skew.observe.template.Node.Invoke;
import dev.skew.observe.template.Node.Leave;
import dev.skew.observe.template.Node.Operand;
import dev.skew.observe.template.Node.Output;
import dev.skew.observe.template.Node.Pipeline;
import dev.skew.observe.template.Node.Place;
import dev.skew.observe.template.Token.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a template by recursive descent ({@code text/template/parse}). */
final class Parser {

  private static final int DEPTH_MAX = 200;
  private static final Set<String> ENDS = Set.of("end", "else");

  private final String text;
  private final List<Token> tokens;
  private final Map<String, List<Node>> definitions = new HashMap<>();
  private final Deque<String> variables = new ArrayDeque<>(List.of("$"));
  private int next;
  private int depth;
  private int loops;

  private Parser(String text) {
    this.text = text;
    this.tokens = Lexer.tokens(text);
  }

  /**
   * A template that was read.
   *
   * @param definitions what {@code define} has named
   */
  record Parsed(List<Node> nodes, Map<String, List<Node>> definitions) {}

  static Parsed parse(String text) {
    Parser parser = new Parser(text);
    List<Node> nodes = parser.nodes();
    if (parser.peek().kind() != Kind.END) {
      throw parser.unexpected("input");
    }
    return new Parsed(nodes, parser.definitions);
  }

  private Token peek() {
    return tokens.get(next);
  }

  private Token take() {
    return tokens.get(next++);
  }

  private TemplateException unexpected(String context) {
    Token token = peek();
    String words = token.kind() == Kind.END ? "EOF" : Quotes.quote(token.text());
    return new TemplateException(token.offset(), "unexpected " + words + " in " + context);
  }

  /** Up to an {@code end} or {@code else}, which are left there, or the end of the text. */
  private List<Node> nodes() {
    if (++depth > DEPTH_MAX) {
      throw new TemplateException(
          peek().offset(), "template nesting exceeds " + DEPTH_MAX + " levels");
    }
    List<Node> nodes = new ArrayList<>();
    while (peek().kind() != Kind.END && !isEnd()) {
      Token token = take();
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

  private boolean isEnd() {
    return peek().kind() == Kind.OPEN
        && tokens.get(next + 1).kind() == Kind.WORD
        && ENDS.contains(tokens.get(next + 1).text());
  }

  private void define() {
    take();
    Token name = take();
    if (name.kind() != Kind.STRING || depth > 1) {
      next--;
      throw unexpected("define clause");
    }
    close("define clause");
    Deque<String> outside = new ArrayDeque<>(variables);
    variables.clear();
    variables.push("$");
    definitions.put(string(name), nodes());
    end("define clause");
    variables.clear();
    variables.addAll(outside);
  }

  private Node action() {
    String word = peek().kind() == Kind.WORD ? peek().text() : "";
    return switch (word) {
      case "if" -> branch(Branch.Kind.IF);
      case "with" -> branch(Branch.Kind.WITH);
      case "range" -> branch(Branch.Kind.RANGE);
      case "template" -> invoke();
      case "break" -> leave(Leave.BREAK);
      case "continue" -> leave(Leave.CONTINUE);
      default -> output();
    };
  }

  private Node output() {
    Pipeline pipeline = pipeline("command");
    close("command");
    return new Output(pipeline);
  }

  private Node leave(Leave how) {
    Token word = take();
    if (loops == 0) {
      throw new TemplateException(word.offset(), "{{" + word.text() + "}} outside {{range}}");
    }
    close(word.text());
    return how;
  }

  private Node invoke() {
    take();
    Token name = take();
    if (name.kind() != Kind.STRING) {
      next--;
      throw unexpected("template clause");
    }
    Pipeline pipeline = peek().kind() == Kind.CLOSE ? null : pipeline("template clause");
    String words = "{{template " + name.text() + "}}";
    close("template clause");
    return new Invoke(string(name), pipeline, new Place(name.offset(), words));
  }

  private Branch branch(Branch.Kind kind) {
    String context = take().text();
    int outside = variables.size();
    Pipeline pipeline = pipeline(context);
    close(context);
    loops += kind == Branch.Kind.RANGE ? 1 : 0;
    List<Node> body = nodes();
    loops -= kind == Branch.Kind.RANGE ? 1 : 0;
    List<Node> otherwise = List.of();
    if (tokens.get(Math.min(next + 1, tokens.size() - 1)).is(Kind.WORD, "else")) {
      take();
      take();
      if (kind == Branch.Kind.IF && peek().is(Kind.WORD, "if")) {
        // The one end closes both.
        otherwise = List.of(branch(kind));
        forget(outside);
        return new Branch(kind, pipeline, body, otherwise);
      }
      close("else");
      otherwise = nodes();
    }
    end(context);
    forget(outside);
    return new Branch(kind, pipeline, body, otherwise);
  }

  private void forget(int outside) {
    while (variables.size() > outside) {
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
    Token first = peek();
    List<String> targets = new ArrayList<>();
    boolean isDeclaration = targets(targets, context);
    List<Command> commands = new ArrayList<>();
    do {
      commands.add(command(context));
    } while (takeIf("|"));
    for (Command each : commands.subList(1, commands.size())) {
      Operand operand = each.operands().get(0);
      if (operand instanceof Operand.Constant || operand instanceof Operand.Dot) {
        throw new TemplateException(
            operand.place().offset(), "non executable command in pipeline stage 2");
      }
    }
    if (isDeclaration) {
      targets.forEach(variables::push);
    }
    return new Pipeline(targets, isDeclaration, commands, place(first));
  }

  /** Reads {@code $x :=}, {@code $x =} or {@code $i, $x :=}, where one of them stands. */
  private boolean targets(List<String> targets, String context) {
    Token sign = tokens.get(Math.min(next + 1, tokens.size() - 1));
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
    if (!isDeclaration) {
      targets.forEach(name -> requireVariable(name, peek()));
    }
    take();
    return isDeclaration;
  }

  private boolean takeIf(String sign) {
    boolean is = peek().is(Kind.SIGN, sign);
    next += is ? 1 : 0;
    return is;
  }

  private Command command(String context) {
    Token first = peek();
    List<Operand> operands = new ArrayList<>();
    while (peek().kind() != Kind.CLOSE
        && !peek().is(Kind.SIGN, "|")
        && !peek().is(Kind.SIGN, ")")) {
      if (!operands.isEmpty() && !peek().isApart()) {
        throw unexpected("operand");
      }
      operands.add(operand(context));
    }
    if (operands.isEmpty()) {
      throw new TemplateException(first.offset(), "missing value for " + context);
    }
    return new Command(operands, place(first));
  }

  private Operand operand(String context) {
    Operand operand = term(context);
    Token first = peek();
    List<String> fields = new ArrayList<>();
    while (peek().kind() == Kind.FIELD && !peek().isApart()) {
      fields.add(take().text().substring(1));
    }
    if (fields.isEmpty()) {
      return operand;
    }
    if (operand instanceof Operand.Constant || operand instanceof Operand.Dot) {
      throw new TemplateException(
          first.offset(), "unexpected . after term " + Quotes.quote(operand.place().words()));
    }
    Place place = new Place(first.offset(), words(operand.place().offset()));
    return new Operand.Fields(operand, fields, place);
  }

  private Operand term(String context) {
    Token token = take();
    Place place = place(token);
    return switch (token.kind()) {
      case FIELD ->
          new Operand.Fields(new Operand.Dot(place), List.of(token.text().substring(1)), place);
      case VARIABLE -> {
        requireVariable(token.text(), token);
        yield new Operand.Variable(token.text(), place);
      }
      case STRING -> new Operand.Constant(string(token), place);
      case NUMBER, CHARACTER -> new Operand.Constant(Constants.number(token), place);
      case WORD -> word(token, place);
      default -> sign(token, place, context);
    };
  }

  private Operand sign(Token token, Place place, String context) {
    if (token.is(Kind.SIGN, ".")) {
      return new Operand.Dot(place);
    }
    if (token.is(Kind.SIGN, "(")) {
      return nested(token);
    }
    next--;
    throw unexpected(context);
  }

  private Operand nested(Token open) {
    if (++depth > DEPTH_MAX) {
      throw new TemplateException(
          open.offset(), "template nesting exceeds " + DEPTH_MAX + " levels");
    }
    Pipeline pipeline = pipeline("parenthesized pipeline");
    if (!takeIf(")")) {
      throw unexpected("parenthesized pipeline");
    }
    depth--;
    return new Operand.Nested(pipeline, place(open));
  }

  private static Operand word(Token token, Place place) {
    return switch (token.text()) {
      case "true", "false" -> new Operand.Constant(Boolean.valueOf(token.text()), place);
      case "nil" -> new Operand.Constant(Nothing.NIL, place);
      default -> {
        if (!Functions.isKnown(token.text())) {
          throw new TemplateException(
              token.offset(), "function " + Quotes.quote(token.text()) + " not defined");
        }
        yield new Operand.Function(token.text(), place);
      }
    };
  }

  private void requireVariable(String name, Token where) {
    if (!variables.contains(name)) {
      throw new TemplateException(where.offset(), "undefined variable " + Quotes.quote(name));
    }
  }

  private static String string(Token token) {
    try {
      return Constants.string(token.text());
    } catch (IllegalArgumentException e) {
      throw new TemplateException(token.offset(), "invalid syntax in " + token.text());
    }
  }

  /** From a token to the last one taken. */
  private Place place(Token first) {
    return new Place(first.offset(), words(first.offset()));
  }

  private String words(int from) {
    Token last = tokens.get(next - 1);
    return text.substring(from, Math.max(from, last.offset() + last.text().length()));
  }
}
