package dev.skew.monitoring.scrape;

import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.repository.Container;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An entry of {@code exporters.yaml}, which describes the fields. */
public record KnownExporter(
    String title,
    Pattern names,
    String port,
    Pattern metrics,
    boolean isExclusive,
    boolean describesObjects,
    List<String> servers,
    String upMetric) {
  private static final String FILE = "exporters.yaml";
  private static final List<KnownExporter> ALL =
      BundledYaml.beside(KnownExporter.class, FILE).readItems(KnownExporter::read);

  private static KnownExporter read(YamlValue entry) {
    return new KnownExporter(
        entry.textAt("title"),
        Pattern.compile(entry.textAt("names"), Pattern.CASE_INSENSITIVE),
        entry.textAt("port"),
        Pattern.compile(entry.textAt("metrics")),
        Boolean.parseBoolean(entry.textAt("exclusive")),
        Boolean.parseBoolean(entry.textAt("objects")),
        entry.itemsAt("servers").stream().map(YamlValue::textAt).toList(),
        entry.textAt("up"));
  }

  /** A name with a colon is that of a recording rule. */
  public static Optional<KnownExporter> ofMetric(String metric) {
    return ALL.stream()
        .filter(each -> !metric.contains(":") && each.metrics.matcher(metric).matches())
        .findFirst();
  }

  /** The image {@code node} is Node.js, although a job of that name is node_exporter's. */
  public static Optional<KnownExporter> in(Container container) {
    return container.program().equals("node") ? Optional.empty() : named(container.program());
  }

  public static Optional<KnownExporter> ofServer(String image) {
    return ALL.stream().filter(each -> each.servers.stream().anyMatch(image::contains)).findFirst();
  }

  static KnownExporter titled(String title) {
    return ALL.stream().filter(each -> each.title.equals(title)).findFirst().orElseThrow();
  }

  public static Optional<KnownExporter> named(String name) {
    return ALL.stream().filter(each -> each.names.matcher(name).find()).findFirst();
  }
}
