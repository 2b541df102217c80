package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.RelationalOperator;
import dev.skew.rehearse.shell.ToolSpec;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** {@code bc} as a calculator: arithmetic, comparisons and variables, with bc's rules for scale. */
final class Bc {

  static final ToolSpec TOOL =
      Invocation.tool(
          "bc",
          "calculate with decimal numbers",
          "echo 'scale=2; 100 * 3 / 7' | bc [-l]\n",
          Options.gnu("bc").flags("-l --mathlib", "-q --quiet").unsupported("-i -s -w"),
          Bc::run);

  private static final int MAX_DIGITS = 1_000;
  private static final int MAX_NESTING = 100;

  private static final Pattern TOKEN =
      Pattern.compile("\\d+\\.?\\d*|\\.\\d+|[a-z]\\w*|[-+*/%^<>=!]=|&&|\\|\\||\\+\\+|--|\\S");

  private final Budget budget;
  private final Map<String, BigDecimal> variables = new HashMap<>();
  private final Deque<String> tokens = new ArrayDeque<>();
  private int nesting;

  private Bc(Budget budget) {
    this.budget = budget;
  }

  private static void run(Invocation io, Arguments args) {
    Bc bc = new Bc(io.budget());
    bc.variables.put("scale", BigDecimal.valueOf(args.has("-l") ? 20 : 0));
    for (String line : io.lines(args.operands())) {
      for (String statement : Lines.split(line.replaceFirst("#.*", ""), ";")) {
        if (statement.strip().equals("quit")) {
          return;
        }
        bc.execute(statement).ifPresent(value -> io.println(text(value)));
      }
    }
  }

  private static String text(BigDecimal value) {
    return value.signum() == 0 ? "0" : value.toPlainString().replaceFirst("^(-?)0\\.", "$1.");
  }

  private Optional<BigDecimal> execute(String statement) {
    List<String> all = TOKEN.matcher(statement).results().map(MatchResult::group).toList();
    for (String token : all) {
      if (token.matches(
          "[io]base|if|for|while|define|print|[-+*/%^]=|&&|\\|\\||\\+\\+|--|[A-F\"\\[{!]")) {
        throw ToolException.unsupported(token);
      }
    }
    if (all.isEmpty()) {
      return Optional.empty();
    }
    boolean assigns = all.size() > 2 && all.get(1).equals("=") && isName(all.get(0));
    tokens.addAll(all.subList(assigns ? 2 : 0, all.size()));
    BigDecimal value = comparison();
    if (!tokens.isEmpty()) {
      throw syntaxError();
    }
    if (assigns) {
      variables.put(all.get(0), value);
    }
    return assigns ? Optional.empty() : Optional.of(value);
  }

  private static boolean isName(String token) {
    return Character.isLetter(token.charAt(0));
  }

  private static ToolException syntaxError() {
    return new ToolException(1, "syntax error");
  }

  private boolean isNext(String pattern) {
    return !tokens.isEmpty() && tokens.element().matches(pattern);
  }

  private BigDecimal comparison() {
    BigDecimal left = sum();
    if (!isNext("[<>]=?|[=!]=")) {
      return left;
    }
    String operator = tokens.remove();
    boolean holds = RelationalOperator.holds(operator, left.compareTo(sum()));
    return holds ? BigDecimal.ONE : BigDecimal.ZERO;
  }

  private BigDecimal sum() {
    BigDecimal value = product();
    while (isNext("[-+]")) {
      value = tokens.remove().equals("+") ? value.add(product()) : value.subtract(product());
    }
    return value;
  }

  private BigDecimal product() {
    BigDecimal value = power();
    while (isNext("[*/%]")) {
      String operator = tokens.remove();
      BigDecimal right = power();
      value =
          switch (operator) {
            case "*" -> truncated(value.multiply(right), Math.max(value.scale(), right.scale()));
            case "/" -> divided(value, right);
            default -> value.subtract(divided(value, right).multiply(right));
          };
      checkDigits(Math.max(value.precision(), value.scale()));
    }
    return value;
  }

  private BigDecimal power() {
    if (++nesting > MAX_NESTING) {
      throw new ToolException(2, "stopped: the expression is nested too deeply");
    }
    BigDecimal value = operand();
    if (isNext("\\^")) {
      tokens.remove();
      BigDecimal exponent = power();
      checkDigits(exponent.abs().doubleValue() * Math.max(value.precision(), value.scale()));
      BigDecimal raised = value.pow(exponent.abs().intValue());
      value =
          exponent.signum() < 0
              ? divided(BigDecimal.ONE, raised)
              : truncated(raised, value.scale());
    }
    nesting--;
    return value;
  }

  private BigDecimal operand() {
    boolean isNegative = isNext("-");
    if (isNegative) {
      tokens.remove();
    }
    if (!isNext("\\(|[a-z]\\w*|\\.?\\d.*")) {
      throw syntaxError();
    }
    String token = tokens.remove();
    checkDigits(token.length());
    BigDecimal value;
    if (token.equals("(")) {
      value = comparison();
      if (!")".equals(tokens.poll())) {
        throw syntaxError();
      }
    } else if (isName(token) && isNext("\\(")) {
      throw ToolException.unsupported("the function " + token);
    } else {
      value =
          isName(token) ? variables.getOrDefault(token, BigDecimal.ZERO) : new BigDecimal(token);
    }
    return isNegative ? value.negate() : value;
  }

  private int scale() {
    BigDecimal scale = variables.getOrDefault("scale", BigDecimal.ZERO).max(BigDecimal.ZERO);
    checkDigits(scale.doubleValue());
    return scale.intValue();
  }

  private BigDecimal truncated(BigDecimal value, int scaleOfOperands) {
    return value.setScale(
        Math.min(value.scale(), Math.max(scale(), scaleOfOperands)), RoundingMode.DOWN);
  }

  private BigDecimal divided(BigDecimal dividend, BigDecimal divisor) {
    if (divisor.signum() == 0) {
      throw new ToolException(1, "Divide by zero");
    }
    return dividend.divide(divisor, scale(), RoundingMode.DOWN);
  }

  private void checkDigits(double digits) {
    if (digits > MAX_DIGITS) {
      throw new ToolException(2, "stopped: numbers are limited to " + MAX_DIGITS + " digits");
    }
    budget.spend(10 + (long) digits);
  }
}
