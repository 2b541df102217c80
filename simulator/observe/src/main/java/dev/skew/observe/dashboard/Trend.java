package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the daily dashboards across runs. Smaller values are better, except for fractions. */
public final class Trend {

  /** The daily dashboards. */
  public static final List<String> DASHBOARDS = List.of("standup", "truth-audit");

  /** Relative changes up to this size are treated as noise. */
  private static final double NOISE_THRESHOLD = 0.05;

  private Trend() {}

  /**
   * The results of one run.
   *
   * @param name its display name
   * @param figures the figures, as returned by {@link #figures}
   */
  public record Run(String name, Map<String, Double> figures) {}

  /** The values of all daily dashboards, keyed by their queries in the default profile. */
  public static Map<String, Double> figures(
      Dashboards dashboards, SeriesSource series, long atMillis) {
    Map<String, Double> figures = new TreeMap<>();
    for (String name : DASHBOARDS) {
      for (Panel panel : dashboards.view(name, series, atMillis, query -> query).panels()) {
        for (Row row : panel.rows()) {
          row.figures().stream()
              .filter(Figure::isKnown)
              .forEach(figure -> figures.put(figure.query(), figure.value()));
        }
      }
    }
    return figures;
  }

  /**
   * Returns a dashboard with a column per run. Only the last run has severities, and it is compared
   * with the previous one.
   *
   * @param name one of {@link #DASHBOARDS}
   * @param runs the runs, at least one, oldest first
   * @param atMillis the time of the last run, since the epoch
   */
  public static DashboardView of(
      Dashboards dashboards, String name, List<Run> runs, long atMillis) {
    List<DashboardView> views =
        runs.stream().map(run -> dashboards.fromStored(name, run.figures(), atMillis)).toList();
    DashboardView last = views.get(views.size() - 1);
    List<Panel> panels = new ArrayList<>();
    for (int i = 0; i < last.panels().size(); i++) {
      int index = i;
      panels.add(
          panel(
              runs.stream().map(Run::name).toList(),
              views.stream().map(view -> view.panels().get(index)).toList()));
    }
    return new DashboardView(name, last.title(), atMillis, panels);
  }

  private static Panel panel(List<String> names, List<Panel> panels) {
    Panel last = panels.get(panels.size() - 1);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < last.rows().size(); i++) {
      int index = i;
      rows.add(row(panels.stream().map(panel -> panel.rows().get(index)).toList()));
    }
    return new Panel(last.id(), last.title(), Panel.Form.TABLE, last.target(), names, rows);
  }

  private static Row row(List<Row> rows) {
    int last = rows.size() - 1;
    List<Figure> figures = new ArrayList<>();
    for (int i = 0; i <= last; i++) {
      Figure figure = rows.get(i).figures().get(0);
      figures.add(i == last ? figure : figure.with(Severity.NONE));
    }
    String change = last == 0 ? "" : change(figures.get(last - 1), figures.get(last));
    return new Row(rows.get(last).label(), figures, change);
  }

  private static String change(Figure before, Figure now) {
    if (!before.isKnown() || !now.isKnown()) {
      return "";
    }
    double growth = now.value() - before.value();
    double larger = Math.max(Math.abs(now.value()), Math.abs(before.value()));
    if (Math.abs(growth) <= NOISE_THRESHOLD * larger) {
      return "unchanged";
    }
    return growth > 0 == (now.unit() == Unit.SHARE) ? "better" : "worse";
  }
}
