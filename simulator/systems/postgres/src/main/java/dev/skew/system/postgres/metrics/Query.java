package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * One query of an exporter. Each row has labels, and each column is a metric.
 *
 * @param <S> the state that it reads
 * @param <R> a row
 */
final class Query<S, R> {
  /** Passes each row of a state, with its labels, to a consumer. */
  @FunctionalInterface
  interface Rows<S, R> {
    void of(S state, BiConsumer<Labels, R> row);
  }

  private final String prefix;
  private final List<Labels> examples;
  private final Rows<S, R> rows;
  private final List<Metric> metrics = new ArrayList<>();
  private final List<ToDoubleFunction<R>> values = new ArrayList<>();

  /**
   * @param examples the labels of the rows that it can have
   */
  Query(String prefix, List<Labels> examples, Rows<S, R> rows) {
    this.prefix = prefix;
    this.examples = examples;
    this.rows = rows;
  }

  /** A query with one row. */
  static <S> Query<S, S> single(String prefix, Labels labels) {
    return new Query<>(prefix, List.of(labels), (state, row) -> row.accept(labels, state));
  }

  Query<S, R> gauge(String name, String help, ToDoubleFunction<R> value) {
    return column(Metric.gauge(prefix + name, help), value);
  }

  Query<S, R> startTime(String name, String help, ToDoubleFunction<R> seconds) {
    return column(Metric.startTime(prefix + name, help), seconds);
  }

  Query<S, R> eventTime(String name, String help, ToDoubleFunction<R> seconds) {
    return column(Metric.eventTime(prefix + name, help), seconds);
  }

  Query<S, R> counter(String name, String help, ToDoubleFunction<R> value) {
    return column(Metric.counter(prefix + name, help), value);
  }

  Query<S, R> flag(String name, String help, Predicate<R> isSet) {
    return gauge(name, help, row -> isSet.test(row) ? 1 : 0);
  }

  private Query<S, R> column(Metric metric, ToDoubleFunction<R> value) {
    metrics.add(metric);
    values.add(value);
    return this;
  }

  /**
   * @param constant further labels of all its series
   */
  void collect(S state, Labels constant, MetricSink sink) {
    if (sink.needsAny(metrics)) {
      rows.of(
          state,
          (own, row) -> {
            Labels labels = merge(own, constant);
            for (int i = 0; i < metrics.size(); i++) {
              sink.sample(metrics.get(i), labels, values.get(i).applyAsDouble(row));
            }
          });
    }
  }

  Stream<Labels> exampleSeries(Labels constant) {
    return examples.stream()
        .flatMap(
            own ->
                metrics.stream().map(each -> merge(own, constant).with(Labels.NAME, each.name())));
  }

  private static Labels merge(Labels own, Labels constant) {
    Labels merged = own;
    for (String name : constant.names()) {
      merged = merged.with(name, constant.get(name));
    }
    return merged;
  }
}
