package dev.skew.audit.trace;

import dev.skew.monitoring.chart.ExporterCharts;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Flags;
import dev.skew.monitoring.repository.Release;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The labels or the annotations of objects that the kube-state-metrics of a stack is told to
 * export.
 *
 * @param isOpen whether it can have entries that Skew cannot read
 */
record MetadataAllowlist(Kind kind, List<Entry> entries, boolean isOpen) {
  private static final String WILDCARD = "*";
  private static final Pattern ENTRY = Pattern.compile("([a-z]++|\\*)=\\[([\\w./*, -]*+)]");

  /** What an allowlist selects from. */
  enum Kind {
    LABEL("label", "metricLabelsAllowlist", "--metric-labels-allowlist"),
    ANNOTATION("annotation", "metricAnnotationsAllowList", "--metric-annotations-allowlist");

    final String word;
    final String chartKey;
    private final String flag;

    Kind(String word, String chartKey, String flag) {
      this.word = word;
      this.chartKey = chartKey;
      this.flag = flag;
    }
  }

  /** An entry such as {@code pods=[app,team]}. */
  record Entry(String resource, List<String> keys) {}

  static MetadataAllowlist of(Release stack, Kind kind) {
    ConfigFile values = stack.values();
    List<String> arguments = values.textsOrPlaceholder(ExporterCharts.STATE_METRICS, "extraArgs");
    List<String> lists =
        new ArrayList<>(values.textsOrPlaceholder(ExporterCharts.STATE_METRICS, kind.chartKey));
    lists.addAll(Flags.valuesOf(kind.flag, arguments));
    boolean isOpen =
        stack.provenance().doubt().isPresent()
            || values.isFalse("kubeStateMetrics", "enabled")
            || arguments.stream().anyMatch(MetadataAllowlist::mayAllowMore)
            || !lists.stream().allMatch(MetadataAllowlist::isReadable);
    return new MetadataAllowlist(
        kind, lists.stream().flatMap(MetadataAllowlist::entriesIn).toList(), isOpen);
  }

  private static boolean mayAllowMore(String argument) {
    return StateMetricsFlags.mayOverride(argument) || argument.startsWith("--custom-resource");
  }

  private static boolean isReadable(String list) {
    return ENTRY.matcher(list).find()
        && !Placeholders.areIn(list)
        && ENTRY.matcher(list).replaceAll("").matches("[\\s,]*");
  }

  private static Stream<Entry> entriesIn(String list) {
    return ENTRY
        .matcher(list)
        .results()
        .map(each -> new Entry(each.group(1), List.of(each.group(2).split(",", -1))));
  }

  /** Whether it may list the resource of a metric such as {@code kube_pod_labels}. */
  boolean mayCover(String metric) {
    return isOpen || entriesFor(metric).findAny().isPresent();
  }

  /** Whether it may give such a metric a label, such as {@code label_app}. */
  boolean mayCover(String metric, String label) {
    String withoutSuffix = label.replaceFirst("_conflict\\d+$", "");
    return isOpen
        || entriesFor(metric)
            .flatMap(entry -> entry.keys().stream())
            .anyMatch(
                key ->
                    key.contains(WILDCARD) || List.of(label, withoutSuffix).contains(labelOf(key)));
  }

  /** Any entry can be for a resource that Skew does not know. */
  private Stream<Entry> entriesFor(String metric) {
    Optional<String> resource = StateMetricsFlags.resourceOf(metric);
    return entries.stream()
        .filter(
            each ->
                each.resource().equals(WILDCARD)
                    || resource.map(each.resource()::equals).orElse(true));
  }

  /** A key is exported in snake case ({@code internal/store} of kube-state-metrics). */
  private String labelOf(String key) {
    String name = key.strip().replaceAll("\\W", "_").replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_");
    return kind.word + "_" + name.toLowerCase(Locale.ROOT);
  }
}
