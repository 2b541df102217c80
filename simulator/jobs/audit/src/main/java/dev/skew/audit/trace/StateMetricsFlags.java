package dev.skew.audit.trace;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Flags;
import dev.skew.observe.telemetry.AnchoredRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The flags with which kube-state-metrics limits its metrics.
 *
 * @param words its command line
 * @param assumptions under which it gets these flags
 */
record StateMetricsFlags(List<String> words, Origin origin, List<Fact> assumptions) {
  private static final String RESOURCES = "--resources";
  private static final String ALLOWLIST = "--metric-allowlist";
  private static final String DENYLIST = "--metric-denylist";

  /** Each has the metrics {@code kube_KIND_*} ({@code internal/store} of kube-state-metrics). */
  private static final List<String> KINDS =
      List.of(
          "certificatesigningrequest",
          "clusterrole",
          "clusterrolebinding",
          "configmap",
          "cronjob",
          "daemonset",
          "deployment",
          "endpoint",
          "endpointslice",
          "horizontalpodautoscaler",
          "ingress",
          "ingressclass",
          "job",
          "lease",
          "limitrange",
          "mutatingwebhookconfiguration",
          "namespace",
          "networkpolicy",
          "node",
          "persistentvolume",
          "persistentvolumeclaim",
          "pod",
          "poddisruptionbudget",
          "replicaset",
          "replicationcontroller",
          "resourcequota",
          "role",
          "rolebinding",
          "secret",
          "service",
          "serviceaccount",
          "statefulset",
          "storageclass",
          "validatingwebhookconfiguration",
          "volumeattachment");

  /** Why a metric is left out. */
  record Exclusion(String reason, String fix) {}

  /** The flags that the chart passes. A key that Skew does not know can change the collectors. */
  static StateMetricsFlags ofChart(ConfigFile values, List<Fact> assumptions) {
    List<String> words = new ArrayList<>(values.textsOrPlaceholder("extraArgs"));
    if (values.entries().keySet().stream().noneMatch(key -> key.matches("collectors.+"))
        && values.has("collectors")) {
      words.add(RESOURCES + "=" + String.join(",", values.textsOrPlaceholder("collectors")));
    } else {
      words.add(
          RESOURCES
              + "="
              + String.join(",", KINDS.stream().map(StateMetricsFlags::plural).toList()));
    }
    words.add(ALLOWLIST + "=" + String.join(",", values.textsOrPlaceholder("metricAllowlist")));
    words.add(DENYLIST + "=" + String.join(",", values.textsOrPlaceholder("metricDenylist")));
    return new StateMetricsFlags(words, values.origin(), assumptions);
  }

  /** The resource from which it derives a metric; empty if that is not one of its own. */
  static Optional<String> resourceOf(String metric) {
    return KINDS.stream()
        .filter(kind -> (metric + "_").startsWith("kube_" + kind + "_"))
        .map(StateMetricsFlags::plural)
        .findFirst();
  }

  private static String plural(String kind) {
    return kind.endsWith("s") ? kind + "es" : kind.replaceFirst("y$", "ie") + "s";
  }

  /** Returns empty if it may export the metric. */
  Optional<Exclusion> exclusionOf(String metric, String resource) {
    if (words.stream().anyMatch(StateMetricsFlags::mayOverride)) {
      return Optional.empty();
    }
    List<String> resources = listAt(RESOURCES);
    List<String> allowed = listAt(ALLOWLIST);
    if (!resources.isEmpty()
        && resources.stream()
            .noneMatch(each -> each.equals(resource) || Placeholders.areIn(each))) {
      return Optional.of(
          new Exclusion(
              "kube-state-metrics does not collect " + resource,
              "add %s to collectors in the values of its chart, or to %s"
                  .formatted(resource, RESOURCES)));
    }
    if (listAt(DENYLIST).stream().anyMatch(each -> matches(each, metric) == Answer.YES)) {
      return Optional.of(
          new Exclusion(
              "the denylist of kube-state-metrics matches " + metric,
              "narrow metricDenylist in the values of its chart, or " + DENYLIST));
    }
    return !allowed.isEmpty()
            && allowed.stream().allMatch(each -> matches(each, metric) == Answer.NO)
        ? Optional.of(
            new Exclusion(
                "the allowlist of kube-state-metrics lacks " + metric,
                "add it to metricAllowlist in the values of its chart, or to " + ALLOWLIST))
        : Optional.empty();
  }

  /** A configuration file overrides the flags, and a placeholder can stand for further ones. */
  static boolean mayOverride(String word) {
    return word.startsWith("--config") || Placeholders.areIn(word.split("=", -1)[0]);
  }

  private List<String> listAt(String flag) {
    return Flags.valuesOf(flag, words).stream()
        .flatMap(each -> Stream.of(each.split(",", -1)))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Its patterns are not anchored ({@code pkg/allowdenylist}). */
  private static Answer matches(String pattern, String metric) {
    if (Placeholders.areIn(pattern) || pattern.contains("{")) {
      return Answer.UNKNOWN;
    }
    try {
      return Answer.of(AnchoredRegex.compile(".*(?:" + pattern + ").*", true).matches(metric));
    } catch (IllegalArgumentException e) {
      return Answer.UNKNOWN;
    }
  }
}
