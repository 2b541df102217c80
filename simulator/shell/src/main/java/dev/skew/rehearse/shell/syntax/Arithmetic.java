package dev.skew.rehearse.shell.syntax;

import java.math.BigInteger;
import java.util.regex.Pattern;

/** Evaluates bash's arithmetic on 64-bit integers, which wrap around. */
public final class Arithmetic {

  /** The variables of an expression. A name can end in a subscript such as {@code [i]}. */
  public interface Store {
    String get(String name);

    void set(String name, long value);
  }

  private static final int MAX_DEPTH = 200;
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*(?:\\[[^\\]]*])?");
  private static final Pattern NUMBER = Pattern.compile("\\d[\\w#]*");
  private static final Pattern ASSIGNING = Pattern.compile("(?:[-+*/%&|^]|<<|>>)?=(?!=)");
  private static final Pattern BINARY =
      Pattern.compile("\\|\\||&&|[=!<>]=|<<|>>|\\*\\*|[-+*/%&|^<>]");
  private static final Pattern STEP = Pattern.compile("\\+\\+|--");
  private static final Pattern PREFIX_STEP = Pattern.compile("(?:\\+\\+|--)(?=\\s*[A-Za-z_])");
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private final Source in;
  private final Store store;
  private int depth;

  /** Whether this part is only parsed, as the right side of {@code 0 && x++} is. */
  private boolean isSkipped;

  private Arithmetic(String expression, Store store, int depth) {
    this.in = new Source(expression.replace("\"", ""));
    this.store = store;
    this.depth = depth;
  }

  public static long evaluate(String expression, Store store) throws SyntaxException {
    return new Arithmetic(expression, store, 0).evaluateAll();
  }

  private long evaluateAll() throws SyntaxException {
    long value = in.text.isBlank() ? 0 : sequence();
    in.take(BLANKS);
    if (!in.isAtEnd()) {
      throw error(
          in.peek() == '.'
              ? "syntax error: invalid arithmetic operator"
              : "syntax error in expression");
    }
    return value;
  }

  private long sequence() throws SyntaxException {
    long value = assignment();
    while (take(",")) {
      value = assignment();
    }
    return value;
  }

  private long assignment() throws SyntaxException {
    descend();
    int start = in.at;
    String name = take(NAME);
    String operator = name.isEmpty() ? "" : take(ASSIGNING);
    long value;
    if (operator.isEmpty()) {
      in.at = start;
      value = ternary();
    } else if (operator.equals("=")) {
      value = assign(name, assignment());
    } else {
      value = assign(name, apply(operator.replace("=", ""), read(name), assignment()));
    }
    depth--;
    return value;
  }

  private long ternary() throws SyntaxException {
    long condition = binary(1);
    if (!take("?")) {
      return condition;
    }
    boolean wasSkipped = isSkipped;
    isSkipped = wasSkipped || condition == 0;
    long ifTrue = sequence();
    if (!take(":")) {
      throw error("`:' expected for conditional expression");
    }
    isSkipped = wasSkipped || condition != 0;
    long ifFalse = assignment();
    isSkipped = wasSkipped;
    return condition != 0 ? ifTrue : ifFalse;
  }

  private long binary(int lowest) throws SyntaxException {
    descend();
    long left = unary();
    while (true) {
      int start = in.at;
      String operator = take(BINARY);
      int level = precedence(operator);
      if (level < lowest) {
        in.at = start;
        depth--;
        return left;
      }
      boolean wasSkipped = isSkipped;
      isSkipped |= operator.equals(left == 0 ? "&&" : "||");
      long right = binary(operator.equals("**") ? level : level + 1);
      isSkipped = wasSkipped;
      left = apply(operator, left, right);
    }
  }

  private static int precedence(String operator) {
    return switch (operator) {
      case "||" -> 1;
      case "&&" -> 2;
      case "|" -> 3;
      case "^" -> 4;
      case "&" -> 5;
      case "==", "!=" -> 6;
      case "<", ">", "<=", ">=" -> 7;
      case "<<", ">>" -> 8;
      case "+", "-" -> 9;
      case "*", "/", "%" -> 10;
      case "**" -> 11;
      default -> 0;
    };
  }

  private long apply(String operator, long left, long right) throws SyntaxException {
    if (isSkipped) {
      return 0;
    }
    if (right == 0 && (operator.equals("/") || operator.equals("%"))) {
      throw error("division by 0");
    }
    return switch (operator) {
      case "||" -> truth(left != 0 || right != 0);
      case "&&" -> truth(left != 0 && right != 0);
      case "|" -> left | right;
      case "^" -> left ^ right;
      case "&" -> left & right;
      case "==" -> truth(left == right);
      case "!=" -> truth(left != right);
      case "<" -> truth(left < right);
      case ">" -> truth(left > right);
      case "<=" -> truth(left <= right);
      case ">=" -> truth(left >= right);
      case "<<" -> left << right;
      case ">>" -> left >> right;
      case "+" -> left + right;
      case "-" -> left - right;
      case "*" -> left * right;
      case "/" -> left / right;
      case "%" -> left % right;
      default -> power(left, right);
    };
  }

  private long power(long base, long exponent) throws SyntaxException {
    if (exponent < 0) {
      throw error("exponent less than 0");
    }
    return BigInteger.valueOf(base)
        .modPow(BigInteger.valueOf(exponent), BigInteger.ONE.shiftLeft(64))
        .longValue();
  }

  private long unary() throws SyntaxException {
    descend();
    String step = take(PREFIX_STEP);
    long value;
    if (!step.isEmpty()) {
      String name = take(NAME);
      value = assign(name, read(name) + (step.equals("++") ? 1 : -1));
    } else if (take("-")) {
      value = -unary();
    } else if (take("+")) {
      value = unary();
    } else if (take("!")) {
      value = truth(unary() == 0);
    } else if (take("~")) {
      value = ~unary();
    } else {
      value = operand();
    }
    depth--;
    return value;
  }

  private long operand() throws SyntaxException {
    if (take("(")) {
      long value = sequence();
      if (!take(")")) {
        throw error("missing `)'");
      }
      return value;
    }
    String name = take(NAME);
    if (name.isEmpty()) {
      return number(take(NUMBER));
    }
    long value = read(name);
    String step = take(STEP);
    if (!step.isEmpty()) {
      assign(name, value + (step.equals("++") ? 1 : -1));
    }
    return value;
  }

  private long number(String text) throws SyntaxException {
    if (text.isEmpty()) {
      throw error("syntax error: operand expected");
    }
    int hash = text.indexOf('#');
    boolean isHex = text.startsWith("0x") || text.startsWith("0X");
    int base;
    if (isHex) {
      base = 16;
    } else if (text.startsWith("0")) {
      base = 8;
    } else {
      base = 10;
    }
    if (text.matches("\\d{1,2}#.+")) {
      base = Integer.parseInt(text.substring(0, hash));
    }
    long value = 0;
    for (int i = isHex ? 2 : hash + 1; i < text.length(); i++) {
      int digit = Character.digit(text.charAt(i), base);
      if (digit < 0) {
        in.at -= text.length();
        throw error("value too great for base");
      }
      value = value * base + digit;
    }
    return value;
  }

  private long read(String name) throws SyntaxException {
    return isSkipped ? 0 : new Arithmetic(store.get(name), store, depth).evaluateAll();
  }

  private long assign(String name, long value) {
    if (!isSkipped) {
      store.set(name, value);
    }
    return value;
  }

  private static long truth(boolean value) {
    return value ? 1 : 0;
  }

  private void descend() throws SyntaxException {
    if (++depth > MAX_DEPTH) {
      throw error("expression recursion level exceeded");
    }
  }

  private boolean take(String text) {
    in.take(BLANKS);
    return in.take(text);
  }

  private String take(Pattern pattern) {
    in.take(BLANKS);
    return in.take(pattern);
  }

  private SyntaxException error(String reason) {
    String token = in.isAtEnd() ? "" : " (error token is \"" + in.text.substring(in.at) + "\")";
    return SyntaxException.malformed(in.text.strip() + ": " + reason + token);
  }
}
