package dev.skew.setup.metrics;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.MetricGuess;
import dev.skew.rehearse.scenario.MetricPresets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The series of one metric of one program.
 *
 * @param series the series, by the suffix of their name; the value of a counter is its count or its
 *     rate
 */
record Family(String name, Binding.Form form, Map<String, Map<Labels, Double>> series) {

  private static final Pattern SUFFIX = Pattern.compile("_(bucket|sum|count)$");

  private static final Pattern BOUND =
      Pattern.compile("\\d{0,20}\\.?\\d{1,20}([eE][-+]?\\d{1,2})?");

  /** The metrics of a program. A declared type wins over the one that a name suggests. */
  static List<Family> of(Map<String, Map<Labels, Double>> samples, Map<String, String> types) {
    Map<String, Map<String, Map<Labels, Double>>> grouped = new TreeMap<>();
    samples.forEach(
        (sample, series) -> {
          String stem = SUFFIX.matcher(sample).replaceFirst("");
          boolean isPart =
              samples.containsKey(stem + "_bucket")
                  || (samples.containsKey(stem + "_sum") && samples.containsKey(stem + "_count"));
          String name = isPart ? stem : sample;
          grouped
              .computeIfAbsent(name, key -> new TreeMap<>())
              .put(sample.substring(name.length()), series);
        });
    List<Family> families = new ArrayList<>();
    grouped.forEach(
        (name, parts) -> families.add(new Family(name, form(name, parts, types), parts)));
    return families;
  }

  private static Binding.Form form(String name, Map<String, ?> parts, Map<String, String> types) {
    if (parts.containsKey("_bucket")) {
      return Binding.Form.HISTOGRAM;
    }
    if (parts.containsKey("_sum")) {
      return Binding.Form.SUMMARY;
    }
    return isCounter(name, types) ? Binding.Form.COUNTER : Binding.Form.GAUGE;
  }

  /** Whether a series only grows. */
  static boolean isCounter(String sample, Map<String, String> types) {
    String type = types.getOrDefault(sample, "");
    return type.equals("counter")
        || (!type.equals("gauge") && (sample.endsWith("_total") || SUFFIX.matcher(sample).find()));
  }

  /** The presets that have a metric of this name, without Skew's own. */
  static Stream<String> presetsOf(String name) {
    return MetricPresets.NAMES.stream()
        .filter(preset -> !preset.equals(MetricPresets.GENERIC))
        .filter(preset -> bindingIn(preset, name).isPresent());
  }

  static Optional<Binding> bindingIn(String preset, String name) {
    return MetricPresets.bindingsOf(preset).stream()
        .filter(each -> each.name().equals(name))
        .findFirst();
  }

  /** Whether a series could belong to a metric that has a meaning. */
  static boolean isOfInterest(String sample) {
    String stem = SUFFIX.matcher(sample).replaceFirst("");
    return !sample.startsWith("promhttp_")
        && !sample.contains(":")
        && (MetricGuess.of(sample).isPresent()
            || presetsOf(stem).findAny().isPresent()
            || presetsOf(sample).findAny().isPresent());
  }

  /** What it measures, if a preset or its name says so and its type agrees. */
  Optional<MetricGuess> meaning() {
    boolean isDistribution = form == Binding.Form.HISTOGRAM || form == Binding.Form.SUMMARY;
    return presetsOf(name)
        .flatMap(preset -> bindingIn(preset, name).stream())
        .findFirst()
        .map(each -> MetricGuess.of(each, ""))
        .or(() -> MetricGuess.of(isDistribution ? name + "_sum" : name))
        .filter(
            each ->
                each.form() == form
                    || (isDistribution
                        && each.form() != Binding.Form.COUNTER
                        && each.form() != Binding.Form.GAUGE));
  }

  Map<Labels, Double> part(String suffix) {
    return series.getOrDefault(suffix, Map.of());
  }

  /** The series that count its events, or the gauge's own. */
  Map<Labels, Double> counts() {
    return series.containsKey("_count") ? part("_count") : part("");
  }

  Set<String> labelNames() {
    Set<String> names = new TreeSet<>();
    series.values().forEach(part -> part.keySet().forEach(each -> names.addAll(each.names())));
    names.removeAll(List.of(Labels.NAME, "le", "quantile"));
    return names;
  }

  List<String> valuesOf(String label) {
    return series.values().stream()
        .flatMap(part -> part.keySet().stream())
        .map(each -> each.get(label))
        .filter(value -> !value.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** The finite, positive bounds of its buckets. */
  List<Double> bounds() {
    return valuesOf("le").stream()
        .map(Family::bound)
        .filter(each -> each > 0 && Double.isFinite(each))
        .distinct()
        .sorted()
        .toList();
  }

  static double bound(String text) {
    return BOUND.matcher(text).matches() ? Double.parseDouble(text) : Double.POSITIVE_INFINITY;
  }
}
