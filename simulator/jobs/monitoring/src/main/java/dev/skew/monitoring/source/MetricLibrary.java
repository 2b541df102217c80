package dev.skew.monitoring.source;

import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An entry of {@code libraries.yaml}, which describes the fields. */
public record MetricLibrary(Pattern metrics, String needs, List<String> signs) {
  private static final String FILE = "libraries.yaml";
  static final List<MetricLibrary> ALL =
      BundledYaml.beside(MetricLibrary.class, FILE).readItems(MetricLibrary::read);

  private static MetricLibrary read(YamlValue entry) {
    return new MetricLibrary(
        Pattern.compile(entry.textAt("metrics")),
        entry.textAt("needs"),
        entry.itemsAt("signs").stream().map(YamlValue::text).toList());
  }

  public static Optional<MetricLibrary> of(String metric) {
    return ALL.stream().filter(each -> each.metrics.matcher(metric).matches()).findFirst();
  }
}
