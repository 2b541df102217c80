package dev.skew.rehearse.scenario;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.AnchoredRegex;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metric names of services and exporters: the defaults, and what a profile adds to them. Its
 * type is not part of the Java API.
 *
 * @param absent the metrics that nothing exports
 * @param unaffected the metrics that exist, but that no simulated fault moves
 */
public record MetricSettings(List<Entry> entries, List<String> absent, List<String> unaffected) {

  public static final MetricSettings DEFAULT = new MetricSettings(List.of());

  /** The metrics that services have in the models without application metrics. */
  private static final Set<String> RELEASED =
      Set.of("http_server_active_requests", "http_server_request_duration_seconds");

  /** The prefix of a custom metric whose name a binding has taken. */
  static final String DISPLACED = "custom_";

  private static final String SUFFIX = "(_bucket|_sum|_count)?";

  /**
   * A preset, or one binding of the profile itself. The preset of an exporter has no bindings.
   *
   * @param preset its name; empty for an own binding
   * @param services the services that it applies to; empty for all
   * @param isAssumed whether nobody has confirmed that the metric means the signal
   */
  public record Entry(
      String preset, List<Binding> bindings, Optional<List<String>> services, boolean isAssumed) {
    Entry(String preset, List<Binding> bindings, Optional<List<String>> services) {
      this(preset, bindings, services, /* isAssumed= */ false);
    }

    /** Whether one of its bindings has series of this name. */
    public boolean exports(String sample) {
      return bindings.stream()
          .anyMatch(each -> sample.startsWith(each.name()) && each.sampleNames().contains(sample));
    }

    static Entry of(String preset) {
      return new Entry(preset, MetricPresets.bindingsOf(preset), Optional.empty());
    }

    private List<Binding> bindingsIn(Model model) {
      return MetricPresets.withLabelsOf(model, preset, bindings);
    }

    public boolean isOwn() {
      return preset.isEmpty();
    }

    boolean appliesTo(String service) {
      return services.map(names -> names.contains(service)).orElse(true);
    }

    boolean sharesServiceWith(Entry other) {
      return services
          .map(names -> names.stream().anyMatch(other::appliesTo))
          .orElse(other.services.map(names -> !names.isEmpty()).orElse(true));
    }
  }

  public MetricSettings {
    entries = List.copyOf(entries);
    absent = List.copyOf(absent);
    unaffected = List.copyOf(unaffected);
  }

  public MetricSettings(List<Entry> entries) {
    this(entries, List.of(), List.of());
  }

  /** The same settings with other presets and bindings. */
  public MetricSettings withEntries(List<Entry> others) {
    return new MetricSettings(others, absent, unaffected);
  }

  /** Whether a series has the name of a metric, or that name with the suffix of a histogram. */
  public static boolean isSampleOf(String metric, String sample) {
    return sample.startsWith(metric) && sample.substring(metric.length()).matches(SUFFIX);
  }

  public boolean isAbsent(String sample) {
    return absent.stream().anyMatch(each -> isSampleOf(each, sample));
  }

  public boolean isUnaffected(String sample) {
    return unaffected.stream().anyMatch(each -> isSampleOf(each, sample));
  }

  /** Whether a run has no series of this name, because it is absent or unaffected. */
  public boolean isLeftOut(String sample) {
    return isAbsent(sample) || isUnaffected(sample);
  }

  /** Adds the step that drops those series, if there are any, to some metric relabeling. */
  List<RelabelConfig> dropLeftOutAfter(List<RelabelConfig> steps) {
    if (absent.isEmpty() && unaffected.isEmpty()) {
      return steps;
    }
    String names =
        Stream.concat(absent.stream(), unaffected.stream())
            .collect(Collectors.joining("|", "(", ")" + SUFFIX));
    RelabelConfig drop =
        new RelabelConfig(
            RelabelConfig.Action.DROP,
            List.of(Labels.NAME),
            ";",
            AnchoredRegex.compile(names, /* dotAll= */ true),
            0,
            "",
            "$1");
    return Stream.concat(steps.stream(), Stream.of(drop)).toList();
  }

  /** The bindings of a service. An own binding replaces the metric of the same name in a preset. */
  public List<Binding> bindingsOf(String service, Model model) {
    List<Binding> own = bindings(entries, entry -> entry.isOwn() && entry.appliesTo(service));
    List<Binding> all = new ArrayList<>(bindings(implicitEntries(), entry -> true));
    all.removeIf(each -> !model.hasApplicationMetrics() && !RELEASED.contains(each.name()));
    entries.stream()
        .filter(entry -> !entry.isOwn() && entry.appliesTo(service))
        .forEach(entry -> all.addAll(entry.bindingsIn(model)));
    all.removeIf(each -> own.stream().anyMatch(other -> other.name().equals(each.name())));
    all.addAll(own);
    return all;
  }

  /** Whether a service has a metric from a preset, without an own binding that replaces it. */
  public boolean isFromPreset(String preset, String metric, String service) {
    List<Entry> exporting =
        entries.stream()
            .filter(entry -> entry.appliesTo(service) && entry.exports(metric))
            .toList();
    return !exporting.isEmpty()
        && exporting.stream().allMatch(entry -> entry.preset.equals(preset));
  }

  /** The bindings that any service has. */
  public List<Binding> allBindings(Model model) {
    return Stream.concat(
            bindingsOf("", model).stream(),
            entries.stream().flatMap(entry -> entry.bindingsIn(model).stream()))
        .distinct()
        .toList();
  }

  /** The version of a job's exporter that an entry names, if any. */
  public Optional<String> declaredVersion(ScrapeJob job) {
    return entries.stream().map(Entry::preset).filter(job.versions()::contains).findFirst();
  }

  /** The version of a job's exporter; empty if there is no choice. */
  public String versionOf(ScrapeJob job) {
    return declaredVersion(job).orElse(job.versions().isEmpty() ? "" : job.versions().get(0));
  }

  /** The entry that has series of this name; an own binding comes before a preset. */
  public Optional<Entry> entryOf(String sample) {
    return entries.stream()
        .filter(each -> each.exports(sample))
        .max(Comparator.comparing(Entry::isOwn));
  }

  /** The default presets that the profile does not list itself. */
  List<Entry> implicitEntries() {
    return MetricPresets.DEFAULTS.stream()
        .filter(name -> entries.stream().noneMatch(entry -> entry.preset().equals(name)))
        .map(Entry::of)
        .toList();
  }

  /** The services that entries are restricted to. */
  Stream<String> namedServices() {
    return entries.stream().flatMap(entry -> entry.services().orElse(List.of()).stream());
  }

  /**
   * The new names of the series of {@linkplain InHouseExporter custom metrics} that would otherwise
   * be mixed with those of a binding, and of their families.
   */
  public Map<String, String> displacedNames() {
    Set<String> bound = new HashSet<>();
    bindings(entries, entry -> true).forEach(each -> bound.addAll(each.sampleNames()));
    Map<String, String> renamed = new TreeMap<>();
    for (Metric metric : InHouseExporter.METRICS) {
      List<String> names =
          (metric.type() == Metric.Type.HISTOGRAM
                  ? Stream.of("", "_bucket", "_sum", "_count")
                  : Stream.of(""))
              .map(suffix -> metric.name() + suffix)
              .toList();
      if (!Collections.disjoint(bound, names)) {
        names.forEach(name -> renamed.put(name, DISPLACED + name));
      }
    }
    return renamed;
  }

  private static List<Binding> bindings(List<Entry> from, Predicate<Entry> filter) {
    return from.stream().filter(filter).flatMap(entry -> entry.bindings().stream()).toList();
  }
}
