package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An expression whose value is a Unix time.
 *
 * @param name the metric or function that the time comes from
 * @param unscaled the part of the expression that is inside any constant factors
 * @param perSecond the units of the value in one second
 * @param isProved false if only a loose resemblance of the name suggests a Unix time
 */
record UnixTime(String name, Expr unscaled, double perSecond, boolean isFuture, boolean isProved) {
  static final int MILLIS_PER_SECOND = 1_000;

  /** A number above ten years is taken for a date instead of a duration. */
  static final double MAX_DURATION_SECONDS = 10 * 365 * 86_400;

  /** The number of recording rules in a row that are looked through. */
  private static final int MAX_RECORDING_RULES = 1;

  /** The naming convention of Prometheus, which states the unit. */
  private static final Pattern CONVENTION =
      Pattern.compile(".*_((timestamp|unixtime)_(seconds|ms|millis|milliseconds)|unixtime)");

  private static final Pattern LIKELY =
      Pattern.compile(".*_(timestamp|(start|boot|last_success(ful)?)_time(_seconds)?)");
  private static final Pattern ELAPSED =
      Pattern.compile("(.*_)?(age|since|until|lag|delta|diff|skew|offset|drift|duration)_.*");
  private static final Pattern FUTURE = Pattern.compile(".*(expir|not_after|next_|deadline).*");
  private static final Pattern MILLIS = Pattern.compile(".*_(ms|millis|milliseconds)");

  /** Returns empty if nothing suggests that the expression returns a Unix time. */
  static Optional<UnixTime> of(Expr expression, LintContext context) {
    return of(expression, context, MAX_RECORDING_RULES);
  }

  private static Optional<UnixTime> of(Expr expression, LintContext context, int rulesLeft) {
    Expr bare = expression.withoutParens();
    if (bare instanceof Expr.Call call && ExprTrees.isCall(call, List.of("time", "timestamp"))) {
      String name = call.function().name() + "()";
      return Optional.of(new UnixTime(name, call, 1, /* isFuture= */ false, /* isProved= */ true));
    }
    if (bare instanceof VectorSelector selector) {
      return ofSelector(selector, context, rulesLeft);
    }
    if (bare instanceof Binary binary) {
      Range right = context.ranges().of(binary.right());
      if (!right.isExact() || binary.right().readsSeries() || binary.isBool()) {
        return Optional.empty();
      }
      return of(binary.left(), context, rulesLeft).flatMap(time -> time.after(binary, right.min()));
    }
    return ExprTrees.valueSource(bare)
        .flatMap(source -> of(source, context, rulesLeft))
        .map(time -> time.returnedBy(bare));
  }

  private static Optional<UnixTime> ofSelector(
      VectorSelector selector, LintContext context, int rulesLeft) {
    List<Rule> writers = context.recordingRules().writersOf(selector);
    if (writers.isEmpty()) {
      return ofMetric(selector, context.known(selector.metric()));
    }
    if (writers.size() > 1 || rulesLeft == 0) {
      return Optional.empty();
    }
    return of(writers.get(0).expression(), context, rulesLeft - 1)
        .map(time -> time.returnedBy(selector));
  }

  private static Optional<UnixTime> ofMetric(VectorSelector selector, KnownMetric known) {
    String name = selector.metric();
    if (known.has(Trait.Timestamp.class)) {
      boolean isFuture = known.is(Trait.Timestamp.FUTURE);
      return Optional.of(new UnixTime(name, selector, 1, isFuture, /* isProved= */ true));
    }
    boolean followsConvention = CONVENTION.matcher(name).matches();
    boolean isNamedAsTime =
        (followsConvention || LIKELY.matcher(name).matches()) && !ELAPSED.matcher(name).matches();
    if (!isNamedAsTime || known.type() != KnownMetric.Type.UNKNOWN) {
      return Optional.empty();
    }
    double perSecond = MILLIS.matcher(name).matches() ? MILLIS_PER_SECOND : 1;
    return Optional.of(
        new UnixTime(name, selector, perSecond, FUTURE.matcher(name).matches(), followsConvention));
  }

  boolean isNamedAsMillis() {
    return MILLIS.matcher(name).matches();
  }

  /** The result of an operation with a constant; empty if it is no longer a Unix time. */
  private Optional<UnixTime> after(Binary operation, double constant) {
    boolean isDuration = Math.abs(constant) <= MAX_DURATION_SECONDS * perSecond;
    return switch (operation.operator()) {
      case MULTIPLY -> constant > 0 ? Optional.of(times(constant)) : Optional.empty();
      case DIVIDE -> constant > 0 ? Optional.of(times(1 / constant)) : Optional.empty();
      case ADD, SUBTRACT -> isDuration ? Optional.of(returnedBy(operation)) : Optional.empty();
      // A comparison with 0 only drops the times that were never set.
      case GREATER, NOT_EQUAL ->
          constant == 0 ? Optional.of(returnedBy(operation)) : Optional.empty();
      default -> Optional.empty();
    };
  }

  private UnixTime times(double factor) {
    return new UnixTime(name, unscaled, perSecond * factor, isFuture, isProved);
  }

  private UnixTime returnedBy(Expr outer) {
    return new UnixTime(name, outer, perSecond, isFuture, isProved);
  }
}
