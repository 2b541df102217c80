package dev.skew.observe.binding;

import com.google.re2j.Pattern;
import dev.skew.observe.telemetry.Labels;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Exports a signal as a metric. Bindings with the same name form one metric, and series with the
 * same labels are combined.
 *
 * @param where the expressions that attributes must match
 * @param buckets the ascending bounds of a histogram, in its unit
 */
public record Binding(
    String name,
    Signal signal,
    Form form,
    String help,
    Map<String, LabelRule> labels,
    Map<String, Pattern> where,
    Unit unit,
    List<Double> buckets,
    Flag flag) {

  /** The variables that describe the process instead of a series. */
  public static final List<String> PROCESS_VARIABLES = List.of("service", "node");

  private static final String STATUS = "status";
  private static final String STATUS_CLASS = "status_class";

  /** The type of the exported metric. */
  public enum Form {
    /** A counter; for a histogram signal, its count. */
    COUNTER(List.of("")),
    GAUGE(List.of("")),
    HISTOGRAM(List.of("_bucket", "_sum", "_count")),
    /** A count and a sum, without quantiles. */
    SUMMARY(List.of("_count", "_sum"));

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> suffixes;

    Form(List<String> suffixes) {
      this.suffixes = suffixes;
    }

    /** The forms that a signal can take, starting with the usual one. */
    public static List<Form> of(Signal signal) {
      return switch (signal.type()) {
        case COUNTER -> List.of(COUNTER);
        case GAUGE -> List.of(GAUGE);
        case HISTOGRAM -> List.of(HISTOGRAM, SUMMARY, COUNTER);
      };
    }
  }

  /** The unit of durations and timestamps. */
  public enum Unit {
    SECONDS(1),
    MILLISECONDS(1_000);

    private final int perSecond;

    Unit(int perSecond) {
      this.perSecond = perSecond;
    }

    /** The default buckets of the Prometheus client libraries. */
    public List<Double> defaultBuckets() {
      return IntStream.of(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000)
          .mapToObj(millis -> millis * perSecond / 1e3)
          .toList();
    }

    double fromSeconds(double seconds) {
      return seconds * perSecond;
    }

    long toNanos(double value) {
      return Math.round(value * 1e9 / perSecond);
    }
  }

  /** Turns a gauge into 1 while a condition holds, and otherwise into 0. */
  public enum Flag {
    NONE,
    ZERO,
    NONZERO;

    double apply(double value) {
      return switch (this) {
        case NONE -> value;
        case ZERO -> value == 0 ? 1 : 0;
        case NONZERO -> value != 0 ? 1 : 0;
      };
    }
  }

  public Binding {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    where = Collections.unmodifiableMap(new TreeMap<>(where));
    buckets = List.copyOf(buckets);
  }

  /** The names that the labels and filters of a signal can refer to. */
  public static List<String> variablesOf(Signal signal) {
    List<String> names = new ArrayList<>(signal.attributes());
    if (names.contains(STATUS)) {
      names.add(STATUS_CLASS);
    }
    names.addAll(PROCESS_VARIABLES);
    return names;
  }

  /** The names of its series, such as {@code latency_seconds_bucket}. */
  public List<String> sampleNames() {
    return form.suffixes.stream().map(suffix -> name + suffix).toList();
  }

  /** A copy that is a histogram with these buckets, if it is a histogram or a summary. */
  public Binding withBuckets(List<Double> bounds) {
    return form == Form.HISTOGRAM || form == Form.SUMMARY
        ? new Binding(name, signal, Form.HISTOGRAM, help, labels, where, unit, bounds, flag)
        : this;
  }

  /** A copy in which some labels are added or replaced. */
  public Binding withLabels(Map<String, LabelRule> others) {
    Map<String, LabelRule> all = new TreeMap<>(labels);
    all.putAll(others);
    return new Binding(name, signal, form, help, all, where, unit, buckets, flag);
  }

  /** The labels that some attributes determine; empty if the filter excludes those values. */
  public Optional<Map<String, String>> labelsFor(Map<String, String> attributes) {
    Map<String, String> variables = new HashMap<>(attributes); // never iterated
    if (attributes.containsKey(STATUS)) {
      variables.put(STATUS_CLASS, statusClass(attributes));
    }
    Map<String, String> values = new TreeMap<>();
    labels.forEach(
        (label, rule) -> {
          if (variables.keySet().containsAll(rule.variables())) {
            values.put(label, rule.valueOf(variables));
          }
        });
    boolean isExcluded =
        where.entrySet().stream()
            .anyMatch(
                each ->
                    variables.containsKey(each.getKey())
                        && !each.getValue().matches(variables.get(each.getKey())));
    return isExcluded ? Optional.empty() : Optional.of(values);
  }

  private static String statusClass(Map<String, String> variables) {
    return variables.getOrDefault(STATUS, "").replaceFirst("..$", "xx");
  }

  /**
   * The labels of one series of the signal, followed by those of the series that exist with it.
   *
   * @param process the values of {@link #PROCESS_VARIABLES}
   * @return empty if the filter excludes the series
   */
  List<Labels> labelsOf(List<String> attributes, Map<String, String> process) {
    Map<String, String> variables = new HashMap<>(process); // never iterated
    for (int i = 0; i < attributes.size(); i++) {
      variables.put(signal.attributes().get(i), attributes.get(i));
    }
    variables.put(STATUS_CLASS, statusClass(variables));
    if (!where.entrySet().stream()
        .allMatch(each -> each.getValue().matches(variables.getOrDefault(each.getKey(), "")))) {
      return List.of();
    }

    Map<String, String> values = new TreeMap<>();
    labels.forEach((label, rule) -> values.put(label, rule.valueOf(variables)));
    Labels own = Labels.of(values);
    List<Labels> all = new ArrayList<>(List.of(own));
    labels.forEach((label, rule) -> rule.always().forEach(each -> all.add(own.with(label, each))));
    return all;
  }
}
