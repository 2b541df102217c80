package dev.skew.observe.lint;

import dev.skew.observe.telemetry.Labels;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Information about a system's metrics, for linting rules and adapting built-in queries. */
public interface MetricFacts extends Plugin {

  /** The metrics whose only values are 0 and 1. */
  default List<String> flagMetrics() {
    return List.of();
  }

  /**
   * What the real exporters guarantee, which is more than what is simulated. Each entry is a line,
   * continued on indented lines: names with shell braces, a type, labels and traits, and after
   * {@code --} a remark for users. The type is {@code counter}, {@code gauge}, {@code flag} (0 or
   * 1), {@code count} (used both as a gauge and as a counter) or {@code unknown}. Only the last has
   * negative values. {@code real} says only that the metric exists, and {@code gone} that it once
   * did.
   *
   * <ul>
   *   <li>{@code label}, or {@code label?} if some series lack it
   *   <li>{@code label=a|b|100..599;c}: all its values; those after the semicolon are unusual
   *   <li>{@code label!=a|b;c|d}: values that it never has, and some that it has
   *   <li>{@code +open}: it may have other labels
   *   <li>{@code +min:N +max:N}, {@code +top:N}: its range, or its largest finite bucket
   *   <li>{@code +within:METRIC}: it never exceeds that metric
   *   <li>{@code +time}: it grows by at most 1 per second
   *   <li>{@code +shares:LABEL}: so does its sum over a label
   *   <li>{@code +past}, {@code +future}, {@code +clock}: it is a Unix time in seconds that has
   *       passed, that lies ahead while all is well, or that may be either
   *   <li>{@code +peak:METRIC}: it is the highest value of that metric so far
   *   <li>{@code +podless:EXPORTER}: it describes no pod, so {@code pod} and {@code container} can
   *       only be those of that exporter
   *   <li>{@code +states:LABEL}: it has a series for each value of a label, of which one is 1
   *   <li>{@code +lost:METRIC,LABEL,VALUE}: its condition {@code Ready} is unknown in the case that
   *       the remark names, which that series also shows
   *   <li>{@code +zero:METRIC,... +per:LABEL,...}: it is a limit on those metrics for what one of
   *       the labels identifies, and 0 in the case that the remark names
   *   <li>{@code +removed:EXPORTER:VERSION +new:SELECTOR}: its removal and its replacement, in
   *       which {@code *} stands for the braces of the name. A remark says how that differs. The
   *       name {@code PREFIX_*:LABEL} stands for a label.
   *   <li>{@code +unsure}: many installations differ, so a limit or a removal is only worth a note
   *   <li>{@code +complete:EXPORTER}: all its metrics with the name {@code PREFIX_*} are listed
   *   <li>{@code +needs:SETTING}: it exists only with a setting that is off by default
   *   <li>{@code +sparse}: its series exist only while something is the case
   *   <li>{@code +backoff:T +backoff-max:T +per:LABEL}: it counts restarts whose delay doubles
   * </ul>
   */
  default String knownMetrics() {
    return "";
  }

  /** The metrics that have series only while there is a problem. */
  default List<String> problemMetrics() {
    return List.of();
  }

  /** The exporter's labels that built-in queries group by, and a target label may displace. */
  default List<String> groupingLabels() {
    return List.of();
  }

  /**
   * Why a selector may match nothing, such as what a scenario needs for it.
   *
   * @param wanted the metric name and, if that is known, the labels that none of its series has
   */
  default Optional<String> explainAbsence(Labels wanted) {
    return Optional.empty();
  }

  /** The name of a metric in the latest version of its exporter, which may have renamed it. */
  default String latestName(String metric) {
    return metric;
  }

  /** Whether two names mean the same metric in different versions of an exporter. */
  static boolean areSameMetric(String one, String other) {
    return Plugins.of(MetricFacts.class).stream()
        .anyMatch(each -> each.latestName(one).equals(each.latestName(other)));
  }

  /** Whether any system lists the metric under a fact. */
  static boolean lists(Function<MetricFacts, List<String>> fact, String metric) {
    return Plugins.of(MetricFacts.class).stream()
        .anyMatch(each -> fact.apply(each).contains(metric));
  }
}
