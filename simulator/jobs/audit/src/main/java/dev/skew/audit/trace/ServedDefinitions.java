package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.DefinedMetric.Exporter;
import dev.skew.monitoring.scrape.ExporterSettings;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;

/** Tells which metrics in the settings of exporters can reach a server. */
public final class ServedDefinitions {
  private final Wiring wiring;
  private final Scrapes scrapes;
  private final ExporterSettings settings;

  public ServedDefinitions(PrometheusServer server, Wiring wiring, ExporterSettings settings) {
    this(new Scrapes(server, new TargetPrograms(wiring.hosts())), wiring, settings);
  }

  ServedDefinitions(Scrapes scrapes, Wiring wiring, ExporterSettings settings) {
    this.wiring = wiring;
    this.scrapes = scrapes;
    this.settings = settings;
  }

  /** The definitions of a metric that one of the selected targets may serve. */
  public List<DefinedMetric> of(String metric, List<LabelMatcher> matchers) {
    return settings.definitionsOf(metric).stream()
        .filter(
            definition ->
                scrapes.select(matchers, /* isOfScrape= */ false).stream()
                    .anyMatch(scrape -> mayServe(scrape, definition)))
        .toList();
  }

  private boolean mayServe(Scrape scrape, DefinedMetric definition) {
    if (scrape.program().exporter().isPresent()
        || !definition.module().map(module -> mayRequest(scrape.job(), module)).orElse(true)) {
      return false;
    }
    // The JMX exporter also runs as an agent inside an application.
    boolean mayRunExporter =
        definition.exporter().seemsToRunAt(scrape.target(), scrape.program())
            || (definition.exporter() == Exporter.JMX
                && scrape.program().role() == TargetPrograms.Role.APPLICATION);
    List<Container> containers = wiring.hosts().of(scrape.target());
    if (containers.isEmpty()) {
      return mayRunExporter;
    }
    return containers.stream()
        .filter(each -> !lacksMapping(each, definition))
        .anyMatch(each -> mayRunExporter ? mayHave(each, definition) : mounts(each, definition));
  }

  /** Relabeling or a file of targets can also set the module. */
  private static boolean mayRequest(ScrapeConfig job, String module) {
    return job.settings()
        .filter(each -> !each.mentions("__param_module") && !each.has("file_sd_configs"))
        .map(each -> each.texts("params", "module").stream().findFirst().orElse("default"))
        .map(requested -> requested.equals(module) || Placeholders.areIn(requested))
        .orElse(true);
  }

  /** The StatsD exporter reads no mapping unless a flag names one. */
  private static boolean lacksMapping(Container container, DefinedMetric definition) {
    return definition.exporter() == Exporter.STATSD
        && container.program().equals("statsd-exporter")
        && !container.hasOtherFiles()
        && container.option("--statsd.mapping-config").isEmpty();
  }

  /** The image of an application has many files that it does not read. */
  private static boolean mounts(Container container, DefinedMetric definition) {
    return container.buildContext().isEmpty()
        && !container.pathsOf(definition.entry().id()).isEmpty();
  }

  private static boolean mayHave(Container container, DefinedMetric definition) {
    String file = definition.entry().id();
    return !container.pathsOf(file).isEmpty()
        || (container.hasOtherFiles()
            && container.buildContext().map(file::startsWith).orElse(true))
        || container.mounts().stream()
            .map(Mount::source)
            .anyMatch(
                source ->
                    source.isEmpty()
                        || (definition.isEmbedded() && Mount.isEmbedded(source.get())));
  }
}
