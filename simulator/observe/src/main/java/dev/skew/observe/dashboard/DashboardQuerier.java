package dev.skew.observe.dashboard;

import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs the queries of a dashboard at one time. */
final class DashboardQuerier {
  /** Stored runs keep their figures under the queries of the release that stored them. */
  private static final Map<String, String> FORMER_QUERIES =
      Map.of(
          TruthHealthDashboard.STALENESS,
          TruthHealthDashboard.RELEASED_STALENESS,
          StandupDashboard.STORMS,
          StandupDashboard.RELEASED_STORMS,
          TruthAuditDashboard.MARKED_DOWN,
          "max(store_down_members) or vector(0)");

  private static final String EXPORTED = "exported_";

  private final Function<String, PromqlResult> source;

  private final UnaryOperator<String> shownQuery;

  DashboardQuerier(Function<String, PromqlResult> source, UnaryOperator<String> shownQuery) {
    this.source = source;
    this.shownQuery = shownQuery;
  }

  /** Returns a querier over stored values, keyed by query. */
  static DashboardQuerier fromStored(Map<String, Double> figures) {
    return new DashboardQuerier(
        query -> {
          String key =
              figures.containsKey(query) ? query : FORMER_QUERIES.getOrDefault(query, query);
          return new PromqlResult.Scalar(0, figures.getOrDefault(key, Double.NaN));
        },
        UnaryOperator.identity());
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

  Figure figure(Unit unit, Limits limits, String query) {
    return new Figure(value(query), unit, limits, shownQuery.apply(query));
  }

  /** Returns an unknown figure that still names its query. */
  Figure unevaluated(Unit unit, Limits limits, String query) {
    return new Figure(Double.NaN, unit, limits, shownQuery.apply(query));
  }

  /** Returns the samples of a range selector. */
  List<PromqlResult.Points> series(String query) {
    return source.apply(query) instanceof PromqlResult.Matrix matrix ? matrix.series() : List.of();
  }

  /** Returns a table with a row for each name that any column has a series for. */
  Panel table(String id, String title, Function<Labels, String> name, Column... columns) {
    return Panel.table(
        id,
        title,
        Stream.of(columns).map(Column::title).toList(),
        join(
            Stream.of(columns)
                .map(column -> figures(name, column.unit(), column.limits(), column.query()))
                .toList()));
  }

  Row row(String label, Unit unit, Limits limits, String query) {
    return new Row(label, figure(unit, limits, query));
  }

  /** Returns a figure for each series of a query, keyed by a function of its labels. */
  Map<String, Figure> figures(
      Function<Labels, String> name, Unit unit, Limits limits, String query) {
    Map<String, Figure> figures = new TreeMap<>();
    for (Sample sample : samples(source.apply(query))) {
      figures.put(
          name.apply(asExported(sample.labels())),
          new Figure(sample.value(), unit, limits, shownQuery.apply(query)));
    }
    return figures;
  }

  /** Returns a row for each series of a query, named by a label. */
  List<Row> rows(String label, Unit unit, Limits limits, String query) {
    List<Row> rows = new ArrayList<>();
    figures(labels -> labels.get(label), unit, limits, query)
        .forEach((name, figure) -> rows.add(new Row(name, figure)));
    return rows;
  }

  /** Joins columns into rows by name, with unknown figures for missing cells. */
  static List<Row> join(List<Map<String, Figure>> columns) {
    Set<String> names = new TreeSet<>();
    columns.forEach(column -> names.addAll(column.keySet()));
    List<Row> rows = new ArrayList<>();
    for (String name : names) {
      List<Figure> figures = new ArrayList<>();
      columns.forEach(column -> figures.add(column.getOrDefault(name, Figure.UNKNOWN)));
      rows.add(new Row(name, figures, ""));
    }
    return rows;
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
