package dev.skew.observe.dashboard;

import dev.skew.observe.dashboard.PanelDefinition.Query;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.telemetry.Labels;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Runs the queries of a dashboard at one time. */
final class DashboardQuerier {
  private static final String EXPORTED = "exported_";

  private final Function<String, PromqlResult> source;

  private final UnaryOperator<String> shownQuery;

  DashboardQuerier(Function<String, PromqlResult> source, UnaryOperator<String> shownQuery) {
    this.source = source;
    this.shownQuery = shownQuery;
  }

  /** Returns the single value of a query, or NaN if it returns no data. */
  double value(String query) {
    PromqlResult result = source.apply(query);
    if (result instanceof PromqlResult.Scalar scalar) {
      return scalar.value();
    }
    List<Sample> samples = samples(result);
    return samples.isEmpty() ? Double.NaN : samples.get(0).value();
  }

  Figure figure(Query query, double value) {
    return new Figure(value, query.unit(), query.limits(), shownQuery.apply(query.text()));
  }

  /** Returns an unknown figure that still names its query. */
  Figure unevaluated(Unit unit, Limits limits, String query) {
    return new Figure(Double.NaN, unit, limits, shownQuery.apply(query));
  }

  /** Returns the samples of a range selector. */
  List<PromqlResult.Points> series(String query) {
    return source.apply(query) instanceof PromqlResult.Matrix matrix ? matrix.series() : List.of();
  }

  /** Returns the value of each series of a query, under the labels that its exporter gave it. */
  Map<Labels, Double> values(String query) {
    Map<Labels, Double> values = new LinkedHashMap<>();
    samples(source.apply(query))
        .forEach(each -> values.put(asExported(each.labels()), each.value()));
    return values;
  }

  /** Returns a figure for each series of a query, keyed by the name of its row. */
  Map<String, Figure> figures(Query query) {
    Map<String, Figure> figures = new TreeMap<>();
    values(query.text())
        .forEach(
            (labels, value) ->
                figures.put(NameTemplate.fill(query.row(), labels), figure(query, value)));
    return figures;
  }

  /** Restores exporter labels that collided with target labels. */
  static Labels asExported(Labels labels) {
    Labels restored = labels;
    for (String name : labels.names()) {
      if (name.startsWith(EXPORTED)) {
        restored = restored.with(name.substring(EXPORTED.length()), labels.get(name));
      }
    }
    return restored;
  }

  private static List<Sample> samples(PromqlResult result) {
    return result instanceof PromqlResult.Vector vector
        ? vector.samples().stream().sorted(Comparator.comparing(Sample::labels)).toList()
        : List.of();
  }
}
