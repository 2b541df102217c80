package dev.skew.observe.lint;

import dev.skew.kernel.text.Keyword;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part of an expression that cannot return data.
 *
 * @param expression the selector, the function call or the binary operation
 * @param via the rules through which it is read, outermost first
 * @param mismatches the matchers that exclude every series of the metric
 * @param detail a description of the cause
 */
public record Gap(
    Cause cause, Expr expression, List<String> via, List<Mismatch> mismatches, String detail) {

  public Gap {
    via = List.copyOf(via);
    mismatches = List.copyOf(mismatches);
  }

  /** A gap in the expression itself that no matcher causes. */
  Gap(Cause cause, Expr expression, String detail) {
    this(cause, expression, List.of(), List.of(), detail);
  }

  /** Why there is no data. */
  public enum Cause implements Keyword {
    UNKNOWN_METRIC,
    LABEL_MISMATCH,
    /** Both operands have series, but vector matching pairs none of them. */
    VECTOR_MATCHING,
    /** A function needs two samples, but its range holds only one. */
    SHORT_RANGE,
    /** An offset reaches back before the first sample. */
    LONG_OFFSET,
    /** The input of a histogram function has no {@code le} label. */
    NO_BUCKETS
  }

  /**
   * A matcher that no series satisfies.
   *
   * @param values the values that its label has, nearest first; empty if no series has the label
   */
  public record Mismatch(LabelMatcher matcher, List<String> values) {}

  /** The expression on one line. */
  public String selector() {
    return PromqlEngine.format(expression).replaceAll("\\s*\\n\\s*", " ");
  }

  /** For example, {@code up{job="kube-etcd"} matches no series (nearest: job="etcd")}. */
  public String message() {
    String path = via.isEmpty() ? "" : ", read through " + String.join(" -> ", via) + ",";
    return selector()
        + path
        + (expression instanceof Expr.Call ? " is always empty (" : " matches no series (")
        + detail
        + ")";
  }

  Gap through(String rule) {
    List<String> path = Stream.concat(Stream.of(rule), via.stream()).toList();
    return new Gap(cause, expression, path, mismatches, detail);
  }
}
