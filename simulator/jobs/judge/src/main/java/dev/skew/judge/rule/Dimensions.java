package dev.skew.judge.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives what an expression measures from Prometheus's conventions for metric names. Whatever they
 * do not settle is unknown, because a wrong unit misleads more than none.
 */
final class Dimensions {
  private static final Pattern INSTANT =
      Pattern.compile(
          ".*(timestamp|(start|boot|creation|completion|expiry|expiration)_time|not_after|not_before)(_seconds)?");
  private static final Pattern KEEPS_UNIT =
      Pattern.compile(
          "abs|ceil|floor|round|clamp.*|sort.*|label_.*|increase|i?delta|predict_linear|scalar|vector"
              + "|(avg|min|max|last|first|quantile|stddev)_over_time");

  enum Base {
    UNKNOWN,
    COUNT,
    SECONDS,
    /** Seconds since the epoch. */
    INSTANT,
    BYTES,
    SHARE
  }

  /**
   * What a value measures.
   *
   * @param factor the constant by which the base has been multiplied
   */
  record Dimension(Base base, boolean isPerSecond, double factor) {
    static final Dimension UNKNOWN = of(Base.UNKNOWN);

    static Dimension of(Base base) {
      return new Dimension(base, false, 1);
    }

    Dimension times(double constant) {
      return new Dimension(base, isPerSecond, factor * constant);
    }

    ValueUnit unit() {
      if (factor != 1) {
        return equals(of(Base.SHARE).times(100)) ? ValueUnit.PERCENT : ValueUnit.NONE;
      }
      return switch (base) {
        case COUNT -> isPerSecond ? ValueUnit.PER_SECOND : ValueUnit.NONE;
        case BYTES -> isPerSecond ? ValueUnit.BYTES_PER_SECOND : ValueUnit.BYTES;
        case SECONDS -> isPerSecond ? ValueUnit.NONE : ValueUnit.SECONDS;
        case SHARE -> isPerSecond ? ValueUnit.NONE : ValueUnit.RATIO;
        case INSTANT, UNKNOWN -> ValueUnit.NONE;
      };
    }
  }

  private final RecordingRules recordings;

  /** A rule is unknown while it is being followed, which ends any recursion. */
  private final IdentityHashMap<Rule, Dimension> followed = new IdentityHashMap<>();

  Dimensions(RecordingRules recordings) {
    this.recordings = recordings;
  }

  Dimension of(Expr node) {
    if (node instanceof Expr.VectorSelector selector) {
      return ofSelector(selector);
    }
    if (node instanceof Expr.Binary binary) {
      return ofBinary(binary);
    }
    if (node instanceof Expr.Call call) {
      return ofCall(call);
    }
    if (node instanceof Expr.Aggregate aggregate) {
      return switch (aggregate.operator()) {
        case SUM, AVG, MIN, MAX, TOPK, BOTTOMK, QUANTILE, STDDEV -> of(aggregate.operand());
        case COUNT -> Dimension.of(Base.COUNT);
        default -> Dimension.UNKNOWN;
      };
    }
    return node.children().size() == 1 ? of(node.children().get(0)) : Dimension.UNKNOWN;
  }

  private Dimension ofSelector(Expr.VectorSelector selector) {
    List<Dimension> written =
        recordings.writersOf(selector).stream().map(this::ofRule).distinct().toList();
    if (written.isEmpty()) {
      return Dimension.of(baseOf(selector.metric()));
    }
    return written.size() == 1 ? written.get(0) : Dimension.UNKNOWN;
  }

  private Dimension ofRule(Rule rule) {
    Dimension known = followed.putIfAbsent(rule, Dimension.UNKNOWN);
    if (known == null) {
      known = of(rule.expression());
      followed.put(rule, known);
    }
    return known;
  }

  /** The name of a recorded series ends with operations, which can change its unit. */
  private static Base baseOf(String metric) {
    if (metric.contains(":") || metric.contains("_per_")) {
      return Base.UNKNOWN;
    }
    if (INSTANT.matcher(metric).matches()) {
      return Base.INSTANT;
    }
    if (metric.matches(".*_seconds(_total|_sum)?")) {
      return Base.SECONDS;
    }
    if (metric.matches(".*_bytes(_total|_sum)?")) {
      return Base.BYTES;
    }
    if (metric.endsWith("_ratio")) {
      return Base.SHARE;
    }
    boolean hasOtherUnit = metric.matches(".*(seconds|bytes|_ms|_millis|_time).*_total");
    return metric.matches(".*_(total|count|bucket)") && !hasOtherUnit ? Base.COUNT : Base.UNKNOWN;
  }

  private Dimension ofCall(Expr.Call call) {
    String name = call.function().name();
    if (name.matches("time|timestamp")) {
      return Dimension.of(Base.INSTANT);
    }
    if (name.equals("histogram_quantile")) {
      return ofBuckets(call.arguments().get(1));
    }
    if (call.arguments().isEmpty()) {
      return Dimension.UNKNOWN;
    }
    Dimension operand = of(call.arguments().get(name.equals("quantile_over_time") ? 1 : 0));
    if (name.matches("i?rate|deriv") && !operand.isPerSecond) {
      return new Dimension(operand.base, true, operand.factor);
    }
    return KEEPS_UNIT.matcher(name).matches() ? operand : Dimension.UNKNOWN;
  }

  /** A quantile has the unit of the bounds of its buckets. */
  private Dimension ofBuckets(Expr buckets) {
    List<Base> bases =
        Stream.concat(Stream.of(buckets), recordings.readBy(buckets).stream().map(Rule::expression))
            .flatMap(ExpressionTraits::selectors)
            .map(Expr.VectorSelector::metric)
            .filter(each -> each.endsWith("_bucket"))
            .map(each -> baseOf(each.substring(0, each.lastIndexOf('_'))))
            .distinct()
            .toList();
    return bases.size() == 1 ? Dimension.of(bases.get(0)) : Dimension.UNKNOWN;
  }

  private Dimension ofBinary(Expr.Binary binary) {
    Dimension left = of(binary.left());
    Dimension right = of(binary.right());
    Optional<Double> first = Threshold.number(binary.left());
    Optional<Double> second = Threshold.number(binary.right());
    if (binary.operator().isComparison()) {
      return binary.isBool() ? Dimension.UNKNOWN : (first.isPresent() ? right : left);
    }
    return switch (binary.operator()) {
      case AND, UNLESS -> left;
      case OR -> left.equals(right) || !binary.right().readsSeries() ? left : Dimension.UNKNOWN;
      case ADD, SUBTRACT -> {
        if (first.isPresent() || second.isPresent()) {
          yield first.isPresent() ? right : left;
        }
        yield ofSum(binary.operator(), left, right);
      }
      case MULTIPLY ->
          first
              .map(right::times)
              .or(() -> second.map(left::times))
              .orElse(addsOnlyLabels(binary.right()) ? left : Dimension.UNKNOWN);
      case DIVIDE ->
          second.map(each -> left.times(1 / each)).orElseGet(() -> ofQuotient(left, right));
      default -> Dimension.UNKNOWN;
    };
  }

  private static boolean addsOnlyLabels(Expr operand) {
    return operand.withoutParens() instanceof Expr.VectorSelector info
        && info.metric().endsWith("_info");
  }

  /** Whatever is subtracted from the time, or the time from it, is in seconds as well. */
  private static Dimension ofSum(BinaryOperator operator, Dimension left, Dimension right) {
    Dimension instant = Dimension.of(Base.INSTANT);
    if (operator == BinaryOperator.SUBTRACT && (left.equals(instant) || right.equals(instant))) {
      return Dimension.of(Base.SECONDS);
    }
    return left.equals(right) ? left : Dimension.UNKNOWN;
  }

  private static Dimension ofQuotient(Dimension dividend, Dimension divisor) {
    if (dividend.base == Base.UNKNOWN || dividend.isPerSecond != divisor.isPerSecond) {
      return Dimension.UNKNOWN;
    }
    double factor = dividend.factor / divisor.factor;
    if (dividend.base == divisor.base) {
      return Dimension.of(Base.SHARE).times(factor);
    }
    // A sum over a count is a mean.
    return divisor.base == Base.COUNT
        ? Dimension.of(dividend.base).times(factor)
        : Dimension.UNKNOWN;
  }
}
