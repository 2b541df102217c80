package dev.skew.observe.telemetry;

import com.google.re2j.Pattern;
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
  private final @Nullable Pattern pattern;

  private LabelMatcher(Kind kind, String name, String value, @Nullable Pattern pattern) {
    this.kind = kind;
    this.name = name;
    this.value = value;
    this.pattern = pattern;
  }

  /**
   * Creates a matcher in which {@code .} also matches a newline, as in Prometheus 3.
   *
   * @throws IllegalArgumentException if the regular expression is invalid
   */
  public static LabelMatcher of(Kind kind, String name, String value) {
    return of(kind, name, value, true);
  }

  /**
   * Creates a matcher.
   *
   * @param dotAll whether {@code .} matches a newline, as it does since Prometheus 3.0
   */
  public static LabelMatcher of(Kind kind, String name, String value, boolean dotAll) {
    boolean literal = kind == Kind.EQUAL || kind == Kind.NOT_EQUAL;
    return new LabelMatcher(
        kind, name, value, literal ? null : AnchoredRegex.compile(value, dotAll));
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

  public boolean matches(String actual) {
    return switch (kind) {
      case EQUAL -> value.equals(actual);
      case NOT_EQUAL -> !value.equals(actual);
      case MATCH -> regexMatches(actual);
      case NO_MATCH -> !regexMatches(actual);
    };
  }

  public boolean matches(Labels labels) {
    return matches(labels.get(name));
  }

  private boolean regexMatches(String actual) {
    return pattern != null && pattern.matcher(actual).find();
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
