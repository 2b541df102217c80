package dev.skew.rehearse.shell.syntax;

import java.util.List;
import java.util.regex.Pattern;

/** Reads the expression between {@code [[} and {@code ]]}. */
final class ConditionParser {

  private static final Pattern BINARY =
      Pattern.compile("[<>]|(?:==?|!=|=~|-(?:eq|ne|lt|le|gt|ge|nt|ot|ef))(?=\\s)");

  private final Source in;

  private ConditionParser(Source in) {
    this.in = in;
  }

  static Command read(Source in) throws SyntaxException {
    Command expression = new ConditionParser(in).or();
    in.expectKeyword("]]");
    return new Command.Conditional(expression);
  }

  private Command or() throws SyntaxException {
    Command left = and();
    while (in.take("||")) {
      left = new Command.AndOr(left, /* isAnd= */ false, and());
    }
    return left;
  }

  private Command and() throws SyntaxException {
    Command left = term();
    while (in.take("&&")) {
      left = new Command.AndOr(left, /* isAnd= */ true, term());
    }
    return left;
  }

  private Command term() throws SyntaxException {
    in.descend();
    in.skipLines();
    Command term;
    if (in.takeKeyword("!")) {
      term = new Command.Not(term());
    } else if (in.take("(")) {
      term = or();
      in.expect(")");
    } else {
      term = comparison();
    }
    in.skipLines();
    in.ascend();
    return term;
  }

  private Command comparison() throws SyntaxException {
    Word left = operand();
    in.skipBlanks();
    String operator = in.take(BINARY);
    in.skipBlanks();
    if (!operator.isEmpty()) {
      return new Command.Comparison(
          operator, List.of(left, operator.equals("=~") ? WordParser.regex(in) : operand()));
    }
    return left.source().matches("-[a-zA-Z]")
        ? new Command.Comparison(left.source(), List.of(operand()))
        : new Command.Comparison("-n", List.of(left));
  }

  private Word operand() throws SyntaxException {
    if (in.token().equals("]]")) {
      throw in.unexpected("an operand");
    }
    return SimpleParser.required(in);
  }
}
