package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells whether it is better than last time. Works on the dashboards for every day, whose figures
 * are the better the smaller they are, shares excepted.
 */
public final class Trend {

  /** The dashboards for every day. */
  public static final List<String> DASHBOARDS = List.of("standup", "truth-audit");

  /** What runs differ by without a reason. */
  private static final double CHANCE = 0.05;

  private Trend() {}

  /**
   * What one run has come to.
   *
   * @param name as people know it from the others
   * @param figures as {@link #figures} gives them
   */
  public record Run(String name, Map<String, Double> figures) {}

  /** The figures of all dashboards for every day at one instant, by their queries. */
  public static Map<String, Double> figures(SeriesSource series, long atMillis) {
    return figures(new Dashboards(), series, atMillis);
  }

  /** The same under a monitoring profile. The keys do not depend on the profile. */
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
   * A dashboard with a column for each run. The last one is judged, and compared with the one
   * before it.
   *
   * @param name one of {@link #DASHBOARDS}
   * @param runs one at least, the latest last
   * @param atMillis the instant of the last one, since the epoch
   */
  public static DashboardView of(String name, List<Run> runs, long atMillis) {
    List<DashboardView> views =
        runs.stream().map(run -> Dashboards.recalled(name, run.figures(), atMillis)).toList();
    DashboardView last = views.get(views.size() - 1);
    List<Panel> panels = new ArrayList<>();
    for (int i = 0; i < last.panels().size(); i++) {
      int place = i;
      panels.add(
          panel(
              runs.stream().map(Run::name).toList(),
              views.stream().map(view -> view.panels().get(place)).toList()));
    }
    return new DashboardView(name, last.title(), atMillis, panels);
  }

  private static Panel panel(List<String> names, List<Panel> panels) {
    Panel last = panels.get(panels.size() - 1);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < last.rows().size(); i++) {
      int place = i;
      rows.add(row(panels.stream().map(panel -> panel.rows().get(place)).toList()));
    }
    return new Panel(last.title(), Panel.Form.TABLE, last.target(), names, rows);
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
    if (Math.abs(growth) <= CHANCE * larger) {
      return "unchanged";
    }
    return growth > 0 == (now.unit() == Unit.SHARE) ? "better" : "worse";
  }
}
