package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * A range query that divides its series if they exceed the sample limit, as in a long window, where
 * fewer steps do not help. Series are divided by the labels that every aggregation and match keeps,
 * so those that affect each other stay together.
 */
public record ShardedQuery(
    PromqlEngine engine, SeriesSource source, Expr expression, long stepMillis) {
  /** A longer query should be divided by time, which also makes its result smaller. */
  private static final int MAX_STEPS = 320;

  private static final int MAX_SHARDS = 256;
  private static final long MAX_RESULT_SAMPLES = 2_000_000;

  /** These depend on all series, create one, or change labels. */
  private static final Set<String> INDIVISIBLE =
      Set.of("absent", "absent_over_time", "scalar", "vector", "label_replace", "label_join");

  /**
   * The result between two inclusive times.
   *
   * @throws SampleLimitException if the time must be divided instead
   */
  public List<Points> between(long fromMillis, long toMillis) {
    PromqlRange range = new PromqlRange(fromMillis, toMillis, stepMillis);
    try {
      return engine.range(expression, source, range).series();
    } catch (SampleLimitException e) {
      if (range.steps() > MAX_STEPS || !isDivisible(expression)) {
        throw e;
      }
      return divide(range, new Shard(0, 1), e);
    }
  }

  /** The series whose hash has a given remainder. */
  private record Shard(int remainder, int modulus) {
    List<Shard> halves() {
      return List.of(
          new Shard(remainder, 2 * modulus), new Shard(remainder + modulus, 2 * modulus));
    }
  }

  private List<Points> divide(PromqlRange range, Shard shard, SampleLimitException cause) {
    if (shard.modulus == MAX_SHARDS) {
      throw cause;
    }
    List<Points> all = new ArrayList<>();
    for (Shard half : shard.halves()) {
      try {
        all.addAll(engine.range(expression, seriesOf(half), range).series());
      } catch (SampleLimitException e) {
        all.addAll(divide(range, half, e));
      }
    }
    if (all.stream().mapToLong(each -> each.samples().size()).sum() > MAX_RESULT_SAMPLES) {
      throw cause;
    }
    all.sort(Comparator.comparing(Points::labels));
    return all;
  }

  private SeriesSource seriesOf(Shard shard) {
    return (matchers, fromMillis, toMillis) ->
        source.select(matchers, fromMillis, toMillis).stream()
            .filter(each -> hash(each.labels()) % shard.modulus == shard.remainder)
            .toList();
  }

  private long hash(Labels series) {
    CRC32 hash = new CRC32();
    for (String name : series.names()) {
      if (!name.equals(Labels.NAME) && !name.equals("le") && keeps(expression, name)) {
        series.get(name).chars().forEach(hash::update);
      }
    }
    return hash.getValue();
  }

  private static boolean keeps(Expr node, String label) {
    if (node instanceof Expr.Aggregate aggregate && !aggregate.grouping().keeps(label)) {
      return false;
    }
    if (node instanceof Expr.Binary binary && !binary.matching().compares(label)) {
      return false;
    }
    return node.children().stream().allMatch(child -> keeps(child, label));
  }

  private static boolean isDivisible(Expr node) {
    if (!node.readsSeries()) {
      return PromqlEngine.typeOf(node) == ValueType.SCALAR;
    }
    boolean isIndivisible =
        node instanceof Expr.Call call && INDIVISIBLE.contains(call.function().name());
    boolean addsLabel =
        node instanceof Expr.Aggregate aggregate
            && aggregate.operator() == AggregateOperator.COUNT_VALUES;
    return !isIndivisible
        && !addsLabel
        && node.children().stream().allMatch(ShardedQuery::isDivisible);
  }
}
