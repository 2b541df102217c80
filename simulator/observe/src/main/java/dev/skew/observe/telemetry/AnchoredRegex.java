package dev.skew.observe.telemetry;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Compiles RE2 expressions that must match a whole value. */
public final class AnchoredRegex {
  private static final int MAX_REPEATS = 1_000;

  /** Quoted text, an escape, a character class, a counted repetition, or any other character. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\\\Q.*?\\\\E|\\\\[xpP]\\{\\w*\\}|\\\\.|\\[\\^?\\]?(?:\\[:\\w+:\\]|\\\\.|[^\\]])*\\]"
              + "|\\{(?:\\d+,)?(\\d{1,4}),?\\}|.",
          Pattern.DOTALL);

  private AnchoredRegex() {}

  /**
   * Compiles an expression.
   *
   * @param dotAll whether {@code .} matches a newline
   * @throws IllegalArgumentException if it is invalid, with the message of Prometheus
   */
  public static Pattern compile(String expression, boolean dotAll) {
    if (expression.contains("{")) {
      checkRepeats(expression);
    }
    try {
      return Pattern.compile("^(?:" + expression + ")$", dotAll ? Pattern.DOTALL : 0);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** The expression from which {@link #compile} made a pattern. */
  public static String expressionOf(Pattern anchored) {
    String text = anchored.pattern();
    return text.substring("^(?:".length(), text.length() - ")$".length());
  }

  /** Go limits the product of nested repetitions. RE2/J expands them until memory runs out. */
  private static void checkRepeats(String expression) {
    Deque<Integer> enclosing = new ArrayDeque<>();
    int largest = 1;
    int operand = 1;
    Matcher token = TOKEN.matcher(expression);
    while (token.find()) {
      if (token.group(1) != null) {
        operand *= Math.max(1, Integer.parseInt(token.group(1)));
      } else if (token.group().equals(")") && !enclosing.isEmpty()) {
        operand = largest;
        largest = enclosing.pop();
      } else {
        operand = 1;
        if (token.group().equals("(")) {
          enclosing.push(largest);
          largest = 1;
        }
      }
      if (operand > MAX_REPEATS) {
        throw new IllegalArgumentException(
            "error parsing regexp: invalid repeat count: `" + token.group() + "`");
      }
      largest = Math.max(largest, operand);
    }
  }
}
