package dev.skew.serve.prometheus;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.SimTime;
import dev.skew.observe.dashboard.DashboardView;
import dev.skew.observe.dashboard.Dashboards;
import dev.skew.observe.dashboard.Figure;
import dev.skew.observe.dashboard.Panel;
import dev.skew.observe.dashboard.Row;
import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Writes the built-in dashboards as Grafana JSON, for the archive. The build runs it as a single
 * source file, so that it works when tests are not compiled; it must use no test classes.
 */
public final class GrafanaFiles {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long AT = 180 * SimTime.SECOND;

  private static final int COLUMNS = 24;
  private static final int WIDTH = 12;
  private static final int HEIGHT = 8;

  /** A panel is exported if one of these gives it data. */
  private static final List<String> SCENARIOS =
      List.of(
          "../scenarios/truth-crisis.yaml",
          "../scenarios/retry-storm.yaml",
          "src/test/resources/application.yaml",
          "src/test/resources/kubernetes-objects.yaml");

  private GrafanaFiles() {}

  /** Takes the output directory, and must run in the directory {@code simulator}. */
  public static void main(String[] args) throws IOException, ScenarioException {
    Path directory = Files.createDirectories(Path.of(args[0]));
    List<Monitoring> runs = new ArrayList<>();
    for (String scenario : SCENARIOS) {
      runs.add(monitor(scenario));
    }
    for (String name : Dashboards.titles().keySet()) {
      Path file = directory.resolve(name + ".json");
      String written =
          JSON.writerWithDefaultPrettyPrinter().writeValueAsString(dashboard(name, runs)) + "\n";
      Files.writeString(file, written);
    }
  }

  private static Monitoring monitor(String scenario) throws IOException, ScenarioException {
    String text = Files.readString(Path.of(scenario));
    RunRequest request =
        new RunRequest(ScenarioReader.read(scenario, text), 42, List.of(), OptionalLong.of(AT));
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    return monitoring;
  }

  private static ObjectNode dashboard(String name, List<Monitoring> runs) {
    List<DashboardView> views =
        runs.stream()
            .map(run -> new Dashboards().view(name, run.series(), run.millisAt(AT)))
            .toList();
    ObjectNode dashboard = JSON.createObjectNode();
    dashboard.put("uid", "skew-" + name).put("title", views.get(0).title());
    dashboard.putArray("tags").add("skew");
    dashboard.put("schemaVersion", 39).put("refresh", "5s").put("timezone", "utc");
    dashboard.putObject("time").put("from", "now-15m").put("to", "now");
    ObjectNode source = dashboard.putObject("templating").putArray("list").addObject();
    source.put("name", "datasource").put("type", "datasource").put("query", "prometheus");
    ArrayNode panels = dashboard.putArray("panels");
    Map<String, Chart> charts = new LinkedHashMap<>();
    views.stream().flatMap(view -> view.panels().stream()).forEach(panel -> collect(panel, charts));
    for (Chart chart : charts.values()) {
      if (chart.of().id().equals("changes")) {
        chart.targets().keySet().forEach(query -> annotate(dashboard, query));
      } else {
        panels.add(panel(chart, panels.size()));
      }
    }
    return dashboard;
  }

  private record Target(String legend, Unit unit) {}

  /** A Grafana panel, with its targets by query. */
  private record Chart(String title, Panel of, Map<String, Target> targets) {}

  /**
   * Gives each column of a table with several queries its own chart. Skips past values, which are
   * already points of the series that Grafana draws.
   */
  private static void collect(Panel panel, Map<String, Chart> charts) {
    boolean isSplit =
        panel.form() == Panel.Form.TABLE
            && panel.rows().stream()
                    .flatMap(row -> row.figures().stream())
                    .map(Figure::query)
                    .filter(query -> !query.isEmpty())
                    .distinct()
                    .count()
                > 1;
    for (Row row : panel.rows()) {
      for (int i = 0; i < row.figures().size(); i++) {
        Figure figure = row.figures().get(i);
        boolean isPast = panel.form() == Panel.Form.HEATMAP && i < row.figures().size() - 1;
        if (!figure.query().isEmpty() && !isPast) {
          String title = panel.title() + (isSplit ? ": " + panel.columns().get(i) : "");
          charts
              .computeIfAbsent(title, first -> new Chart(title, panel, new LinkedHashMap<>()))
              .targets()
              .putIfAbsent(figure.query(), new Target(legend(panel, row), figure.unit()));
        }
      }
    }
  }

  private static String legend(Panel panel, Row row) {
    return switch (panel.id()) {
      case "clock-offsets" -> "{{instance}}";
      case "burn-rates", "error-budget" -> row.label().replaceFirst("\\S+", "{{app}}");
      default -> panel.form() == Panel.Form.FIGURES ? row.label() : "__auto";
    };
  }

  private static void annotate(ObjectNode dashboard, String query) {
    boolean isRelease = query.contains("version");
    ObjectNode annotation = dashboard.withObject("/annotations").withArray("list").addObject();
    annotation.put("name", isRelease ? "Releases" : "Configuration changes").put("enable", true);
    annotation
        .put("iconColor", isRelease ? "blue" : "purple")
        .put("expr", query)
        .put("step", "15s");
    annotation.put("titleFormat", isRelease ? "{{app}} {{version}}" : "{{app}} configuration");
    annotation.putObject("datasource").put("type", "prometheus").put("uid", "${datasource}");
  }

  private static ObjectNode panel(Chart chart, int index) {
    Map<String, Target> targets = chart.targets();
    String goal = chart.of().target();
    ObjectNode node = JSON.createObjectNode();
    node.put("id", index + 1).put("title", chart.title()).put("type", "timeseries");
    node.put("description", goal.isEmpty() ? "" : "Target: " + goal);
    int perLine = COLUMNS / WIDTH;
    node.putObject("gridPos")
        .put("x", index % perLine * WIDTH)
        .put("y", index / perLine * HEIGHT)
        .put("w", WIDTH)
        .put("h", HEIGHT);
    node.putObject("datasource").put("type", "prometheus").put("uid", "${datasource}");
    ArrayNode queries = node.putArray("targets");
    targets.forEach(
        (query, target) ->
            queries
                .addObject()
                .put("refId", String.valueOf((char) ('A' + queries.size() - 1)))
                .put("expr", target.unit() == Unit.RATE ? "1e6 * (" + query + ")" : query)
                .put("legendFormat", target.legend()));
    String unit =
        targets.values().stream()
            .findFirst()
            .map(target -> grafanaUnit(target.unit()))
            .orElse("none");
    ObjectNode fields = node.putObject("fieldConfig");
    fields.putObject("defaults").put("unit", unit);
    char id = 'A';
    for (Target target : targets.values()) {
      if (!grafanaUnit(target.unit()).equals(unit)) {
        ObjectNode override = fields.withArray("overrides").addObject();
        override.putObject("matcher").put("id", "byFrameRefID").put("options", String.valueOf(id));
        override
            .putArray("properties")
            .addObject()
            .put("id", "unit")
            .put("value", grafanaUnit(target.unit()));
      }
      id++;
    }
    return node;
  }

  private static String grafanaUnit(Unit unit) {
    return switch (unit) {
      case SHARE -> "percentunit";
      case SECONDS, OFFSET_SECONDS -> "s";
      case PER_SECOND -> "ops";
      case RATE -> "ppm";
      case COUNT, FACTOR -> "none";
    };
  }
}
