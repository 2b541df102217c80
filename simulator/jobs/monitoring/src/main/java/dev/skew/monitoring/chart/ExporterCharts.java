package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Renders the exporters that monitoring charts depend on. Each method takes the values of that
 * dependency.
 */
public final class ExporterCharts {
  public static final String STATE_METRICS = "kube-state-metrics";
  public static final String NODE_EXPORTER = "prometheus-node-exporter";
  private static final String SCRAPE = "prometheus.io/scrape";

  private ExporterCharts() {}

  public static void addStateMetrics(Rendering out, ConfigFile values) {
    ConventionalChart chart = new ConventionalChart(out, STATE_METRICS, values);
    List<Mapping> ports = new ArrayList<>(List.of(chart.port("http", "8080")));
    List<String> names = new ArrayList<>(List.of("http"));
    if (values.isTrue("selfMonitor", "enabled")) {
      ports.add(out.port("metrics", "8081"));
      names.add("metrics");
    }
    chart.addService(
        ports, values.isFalse("prometheusScrape") ? out.map() : out.map(SCRAPE, "true"));
    MonitorSettings settings = MonitorSettings.at(values, "prometheus", "monitor");
    addMonitor(
        chart,
        "ServiceMonitor",
        settings,
        names.stream()
            .map(
                name ->
                    settings
                        .endpoint(name)
                        .mergedWith(MonitorSettings.at(settings.values(), name).endpoint()))
            .toList());
  }

  public static void addNodeExporter(Rendering out, ConfigFile values) {
    ConventionalChart chart = new ConventionalChart(out, NODE_EXPORTER, values);
    String port = chart.portName("metrics");
    String number = Values.text(values, "service", "port").orElse("9100");
    if (!values.isFalse("service", "enabled")) {
      chart.addService(List.of(out.port(port, number)), out.map(SCRAPE, "true"));
    }
    List<String> arguments =
        new ArrayList<>(List.of("--path.rootfs=/host/root", "--web.listen-address=:" + number));
    arguments.addAll(values.texts("extraArgs"));
    chart.addWorkload(
        "DaemonSet",
        out.map("name", "node-exporter", "image", "quay.io/prometheus/node-exporter")
            .withTexts("args", arguments)
            .withCopy("resources", values.part("resources"))
            .with("ports", List.of(out.map("name", port, "containerPort", number))),
        List.of());
    MonitorSettings ofService = MonitorSettings.at(values, "prometheus", "monitor");
    addMonitor(chart, "ServiceMonitor", ofService, List.of(ofService.endpoint(port)));
    MonitorSettings ofPods = MonitorSettings.at(values, "prometheus", "podMonitor");
    addMonitor(chart, "PodMonitor", ofPods, List.of(ofPods.endpoint(port)));
  }

  static void addGrafana(Rendering out, ConfigFile values) {
    ConventionalChart chart = new ConventionalChart(out, "grafana", values);
    chart.addService(List.of(chart.port("service", "80")), out.map());
    MonitorSettings settings = MonitorSettings.at(values, "serviceMonitor");
    if (settings.values().isTrue("enabled")) {
      PresumedMonitors.add(chart, "ServiceMonitor", settings);
    }
  }

  /** Adds the Service that every cluster has, and returns its labels. */
  public static Mapping addApiServer(Rendering out) {
    Mapping labels = out.map("component", "apiserver", "provider", "kubernetes");
    out.addService("kubernetes", Optional.of("default"), labels, out.port("https", "443"));
    return labels;
  }

  private static void addMonitor(
      ConventionalChart chart, String kind, MonitorSettings settings, List<Mapping> endpoints) {
    Rendering out = chart.out();
    if (settings.values().isTrue("enabled")) {
      out.add(
          out.map()
              .with("spec", out.map("jobLabel", "app.kubernetes.io/name"))
              .mergedWith(chart.monitor(kind, settings, endpoints)));
    }
  }
}
