package dev.skew.observe.lint;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The series that an expression could return for any sample values.
 *
 * @param labels their label sets; null if these depend on values or templates
 */
record PossibleSeries(State state, @Nullable Set<Labels> labels, List<Gap> gaps) {

  /** Bounds the gaps that deeply nested recording rules accumulate. */
  private static final int MAX_GAPS = 50;

  static final PossibleSeries CONSTANT =
      new PossibleSeries(State.CONSTANT, Set.of(Labels.EMPTY), List.of());

  /** What the result depends on. An operation that needs both operands takes the later state. */
  enum State {
    /** No sample. */
    CONSTANT,
    /** Samples of the monitored system. */
    MEASURED,
    /** A default in place of missing series, as in {@code missing or vector(0)}. */
    DEFAULTED,
    /** The absence of series that never exist. */
    ABSENT,
    /** Series that never exist, so it is always empty. */
    EMPTY;

    State and(State other) {
      return compareTo(other) >= 0 ? this : other;
    }

    boolean isTestable() {
      return this == CONSTANT || this == MEASURED;
    }

    boolean isSpurious() {
      return this == DEFAULTED || this == ABSENT;
    }
  }

  static PossibleSeries empty(Gap... gaps) {
    return empty(List.of(gaps));
  }

  static PossibleSeries empty(List<Gap> gaps) {
    return new PossibleSeries(State.EMPTY, Set.of(), gaps);
  }

  PossibleSeries withState(State other) {
    return new PossibleSeries(other, labels, gaps);
  }

  PossibleSeries withLabels(@Nullable Set<Labels> other) {
    return new PossibleSeries(state, state == State.EMPTY ? Set.of() : other, gaps);
  }

  PossibleSeries map(UnaryOperator<Labels> change) {
    return labels == null
        ? this
        : withLabels(new LinkedHashSet<>(labels.stream().map(change).toList()));
  }

  PossibleSeries through(String rule) {
    return new PossibleSeries(state, labels, gaps.stream().map(gap -> gap.through(rule)).toList());
  }

  /** These series, computed with another operand or argument. */
  PossibleSeries requiring(PossibleSeries other) {
    return new PossibleSeries(state.and(other.state), labels, gapsWith(other)).withLabels(labels);
  }

  /** The series that either of the two can have. */
  PossibleSeries union(PossibleSeries other) {
    Set<Labels> both = null;
    if (labels != null && other.labels != null) {
      both = new LinkedHashSet<>(labels);
      both.addAll(other.labels);
    }
    State either =
        state == State.EMPTY
            ? other.state
            : other.state == State.EMPTY ? state : state.and(other.state);
    return new PossibleSeries(either, both, gapsWith(other));
  }

  List<Gap> gapsWith(PossibleSeries other) {
    Map<Expr, Gap> distinct = new LinkedHashMap<>();
    gaps.forEach(gap -> distinct.putIfAbsent(gap.expression(), gap));
    other.gaps.forEach(gap -> distinct.putIfAbsent(gap.expression(), gap));
    return distinct.values().stream().limit(MAX_GAPS).toList();
  }
}
