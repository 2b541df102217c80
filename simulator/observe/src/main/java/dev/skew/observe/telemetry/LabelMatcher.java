package dev.skew.observe.telemetry;

import com.google.re2j.Pattern;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A condition on a label's value. Regular expressions use RE2, which runs in linear time, and must
 * match the whole value. An absent label has the empty value.
 */
public final class LabelMatcher {

  /** How the value is compared. */
  public enum Kind {
    EQUAL("="),
    NOT_EQUAL("!="),
    MATCH("=~"),
    NO_MATCH("!~");

    private final String operator;

    Kind(String operator) {
      this.operator = operator;
    }

    public String operator() {
      return operator;
    }
  }

  private final Kind kind;
  private final String name;
  private final String value;
  private final List<String> literals;
  private final @Nullable Pattern pattern;

  private LabelMatcher(Kind kind, String name, String value, boolean dotAll) {
    this.kind = kind;
    this.name = name;
    this.value = value;
    this.literals = kind == Kind.EQUAL || kind == Kind.NOT_EQUAL ? List.of(value) : words(value);
    this.pattern = literals.isEmpty() ? AnchoredRegex.compile(value, dotAll) : null;
  }

  /** The alternatives of an expression such as {@code etcd|store}; none for any other. */
  private static List<String> words(String expression) {
    boolean isPlain =
        expression.chars().allMatch(c -> Character.isLetterOrDigit(c) || "|_-:/ ".indexOf(c) >= 0);
    return isPlain
        ? Arrays.stream(expression.split("\\|", -1)).distinct().sorted().toList()
        : List.of();
  }

  /**
   * Creates a matcher in which {@code .} also matches a newline, as in Prometheus 3.
   *
   * @throws IllegalArgumentException if the regular expression is invalid
   */
  public static LabelMatcher of(Kind kind, String name, String value) {
    return of(kind, name, value, /* dotAll= */ true);
  }

  /**
   * Creates a matcher.
   *
   * @param dotAll whether {@code .} matches a newline, as it does since Prometheus 3.0
   */
  public static LabelMatcher of(Kind kind, String name, String value, boolean dotAll) {
    return new LabelMatcher(kind, name, value, dotAll);
  }

  public static LabelMatcher equal(String name, String value) {
    return of(Kind.EQUAL, name, value);
  }

  public Kind kind() {
    return kind;
  }

  public String name() {
    return name;
  }

  public String value() {
    return value;
  }

  /** All values that it accepts, sorted; empty if it does not list them. */
  public List<String> listedValues() {
    return isNegated() ? List.of() : literals;
  }

  public boolean isNegated() {
    return kind == Kind.NOT_EQUAL || kind == Kind.NO_MATCH;
  }

  /** The values that it compares with, sorted; empty if it needs a regular expression. */
  List<String> literals() {
    return literals;
  }

  public boolean matches(String actual) {
    boolean isFound = pattern == null ? literals.contains(actual) : pattern.matcher(actual).find();
    return isFound != isNegated();
  }

  public boolean matches(Labels labels) {
    return matches(labels.get(name));
  }

  /** Whether matchers may select a series of which only some labels are known. */
  public static boolean allow(List<LabelMatcher> matchers, Labels known) {
    return matchers.stream().allMatch(each -> !known.has(each.name) || each.matches(known));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LabelMatcher that
        && kind == that.kind
        && name.equals(that.name)
        && value.equals(that.value);
  }

  @Override
  public int hashCode() {
    return Objects.hash(kind, name, value);
  }

  /** Formats as PromQL: {@code job=~"etcd|store"}. */
  @Override
  public String toString() {
    return Labels.printedName(name) + kind.operator() + Labels.quoted(value);
  }
}
