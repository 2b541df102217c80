package dev.skew.history.overlay;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides whether a rule watches for an effect: the largest fault must bring each of its conditions
 * closer to being true, except those that only require traffic. A rule on a band of values must
 * fire for some size instead.
 *
 * @param probes the start times at which the fault is tried
 */
record Suitability(WatchedTraffic traffic, Effect effect, List<Long> probes) {

  private static final double TOLERANCE = 1e-7;

  boolean holds() {
    return !probes.isEmpty()
        && (suits(traffic.rule().rule().expression()) || (mayBeBand() && firesAtSomeSize()));
  }

  /** Whether a fault may be too large for the rule, as for the lower of two severity tiers. */
  boolean mayBeBand() {
    return effect.sizes().size() > 1 && mayBeBand(traffic.rule().rule().expression());
  }

  private boolean mayBeBand(Expr condition) {
    if (limitsIn(condition) < 2) {
      return false;
    }
    if (condition.withoutParens() instanceof Expr.Binary set && set.operator().isSet()) {
      return mayBeBand(set.left()) || mayBeBand(set.right()) || !suits(set);
    }
    return true;
  }

  /** Counts the comparisons of values that the effect changes, also in recording rules. */
  private long limitsIn(Expr condition) {
    Stream<Expr> recorded =
        traffic.rule().requests().reads().recordingsOf(condition).stream().map(Rule::expression);
    return Stream.concat(Stream.of(condition), recorded)
        .flatMap(each -> ExprTrees.walk(each, Expr.Binary.class))
        .filter(
            each ->
                each.operator().isComparison() && readsOf(each).stream().anyMatch(this::seesEffect))
        .count();
  }

  private boolean firesAtSomeSize() {
    return probes.stream()
        .flatMap(start -> effect.sizes().stream().map(size -> traffic.fault(effect, size, start)))
        .anyMatch(traffic.rule()::firesIn);
  }

  private boolean suits(Expr condition) {
    if (condition instanceof Expr.Parens parens) {
      return suits(parens.inner());
    }
    if (condition instanceof Expr.Binary set && set.operator().isSet()) {
      return switch (set.operator()) {
        case OR -> suits(set.left()) || suits(set.right());
        case AND ->
            suits(set.left())
                ? isGuard(set.right()) || suits(set.right())
                : isGuard(set.left()) && suits(set.right());
        default -> isGuard(set.right()) && suits(set.left());
      };
    }
    List<RequestRead> reads = readsOf(condition);
    if (reads.stream().noneMatch(this::seesEffect)) {
      return false;
    }
    // Any change in the mix of requests moves a latency a little.
    boolean movesByChance =
        effect != Effect.LATENCY && reads.stream().anyMatch(RequestRead::readsDurations);
    return (!movesByChance && probes.stream().anyMatch(start -> comesCloser(condition, start)))
        || probes.stream().allMatch(start -> becomesTrue(condition, start));
  }

  private boolean seesEffect(RequestRead read) {
    return switch (effect) {
      case ERRORS ->
          read.countsErrors()
              || statusesOf(read)
                  .anyMatch(status -> read.matchers().anyMatch(status::isToldApartBy));
      case LATENCY -> read.readsDurations();
      case NO_TRAFFIC -> !read.countsErrors();
    };
  }

  /** Whether a condition depends only on the time and the number of requests. */
  private boolean isGuard(Expr condition) {
    return readsOf(condition).stream()
        .allMatch(read -> !read.countsErrors() && !read.readsDurations() && acceptsAnyResult(read));
  }

  private boolean acceptsAnyResult(RequestRead read) {
    return read.matchers()
        .filter(matcher -> read.metric().isStatus(matcher.name()))
        .allMatch(matcher -> statusesOf(read).anyMatch(status -> status.isAcceptedBy(matcher)));
  }

  private boolean comesCloser(Expr condition, long startMillis) {
    if (!(condition instanceof Expr.Binary test) || directionOf(test) == 0) {
      return false;
    }
    Expr margin = test.withOperator(BinaryOperator.SUBTRACT);
    OverlaidFault fault = traffic.fault(effect, effect.largest(), startMillis);
    Map<Labels, Double> after =
        traffic.rule().replayWith(fault).values(margin, fault.range().toMillis());
    if (after.isEmpty()) {
      return false;
    }
    Map<Labels, Double> before =
        traffic.rule().replayAsRecorded().values(margin, fault.range().toMillis());
    return after.entrySet().stream()
        .anyMatch(
            each -> {
              Double healthy = before.get(each.getKey());
              // An error series may not exist before the first error.
              return healthy == null
                  ? effect == Effect.ERRORS && directionOf(test) > 0
                  : directionOf(test) * (each.getValue() - healthy) > TOLERANCE;
            });
  }

  /** 1 if the left side must rise, -1 if it must fall, and otherwise 0. */
  private static int directionOf(Expr.Binary test) {
    return switch (test.operator()) {
      case GREATER, GREATER_OR_EQUAL -> 1;
      case LESS, LESS_OR_EQUAL -> -1;
      default -> 0;
    };
  }

  private boolean becomesTrue(Expr condition, long startMillis) {
    RequestRule rule = traffic.rule();
    OverlaidFault fault = traffic.fault(effect, effect.largest(), startMillis);
    return rule.holds(condition, rule.replayWith(fault), fault.range())
        && !rule.holds(condition, rule.replayAsRecorded(), fault.range());
  }

  private List<RequestRead> readsOf(Expr condition) {
    return traffic.rule().requests().reads().of(condition);
  }

  private Stream<StatusLabel> statusesOf(RequestRead read) {
    return traffic.rule().requests().statusesOf(read.metric(), traffic.service()).stream();
  }
}
