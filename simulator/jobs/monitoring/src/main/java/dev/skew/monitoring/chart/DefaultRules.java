package dev.skew.monitoring.chart;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules that kube-prometheus-stack and victoria-metrics-k8s-stack install by default. */
public final class DefaultRules {
  public static final String READ_MONITOR = "installs default alerts that read these series";

  /** Their names have the form level:metric:operations, and vary in the last part by version. */
  private static final Pattern RECORDED =
      Pattern.compile(
          String.join(
              "|",
              ":node_memory_MemAvailable_bytes:sum",
              "apiserver_request:(availability30d|burnrate\\d+[mhd])",
              "cluster:namespace:pod_(cpu|memory):active:kube_pod_container_resource_(limits|requests)",
              "cluster:node_cpu:(ratio|ratio_rate5m|sum_rate5m)",
              "(cluster|node)_quantile:(apiserver|scheduler|kubelet)_\\w+:histogram_quantile",
              "(cluster_verb_scope(_le)?|code(_resource|_verb)?):apiserver_request_\\w+:(increase1h|increase30d|rate5m)",
              "count:up[01]",
              "instance:node_(cpu|network_(receive|transmit)_bytes):rate:sum",
              "instance:node_(cpu|load1_per_cpu|memory_utilisation):ratio",
              "instance:node_(cpu_utilisation|vmstat_pgmajfault|network_\\w+_(excluding_lo|physical)):rate5m",
              "(instance|node):node_num_cpu:sum",
              "instance_device:node_disk_io_time(_weighted)?_seconds:rate5m",
              "namespace_(cpu|memory):kube_pod_container_resource_(limits|requests):sum",
              "namespace_workload_pod:kube_pod_owner:relabel",
              "node:node_cpu_utilization:ratio_rate5m",
              "node_namespace_pod:kube_pod_info:",
              "node_namespace_pod_container:container_cpu_usage_seconds_total:sum_(irate|rate5m)",
              "node_namespace_pod_container:container_memory_(cache|rss|swap|working_set_bytes)"));

  private DefaultRules() {}

  /** A release that installs them, so that there are alerts which no file has. */
  public static Optional<Fact> in(Repository repository) {
    return installing(repository)
        .findFirst()
        .map(each -> each.origin().says("installs the default rules of " + each.chart()));
  }

  /** A release that installs Watchdog, which always fires and has the severity {@code none}. */
  public static Optional<Fact> watchdog(Repository repository) {
    return installing(repository)
        .filter(each -> !isOff(each, "defaultRules", "rules", "general"))
        .filter(each -> !isOff(each, "defaultRules", "groups", "general"))
        .filter(each -> !isOff(each, "defaultRules", "rules", "Watchdog"))
        .filter(
            each ->
                each.stated("defaultRules", "disabled", "Watchdog")
                    .filter(ConfigFile::isTrue)
                    .isEmpty())
        .findFirst()
        .map(each -> each.origin().says("installs the alert Watchdog, which always fires"));
  }

  /** A release whose default rules record a metric. */
  public static Optional<Fact> recording(String metric, Repository repository) {
    return RECORDED.matcher(metric).matches() ? in(repository) : Optional.empty();
  }

  /** The release that generates a monitor for its own default rules. No rule reads Grafana. */
  public static Optional<Fact> reading(Manifest monitor, Repository repository) {
    if (monitor.provenance().kind() != Provenance.Kind.RENDERED
        || monitor.name().endsWith("grafana")) {
      return Optional.empty();
    }
    Origin place = monitor.file().origin();
    return installing(repository)
        .filter(
            each ->
                each.origin().equals(place)
                    || each.layers().stream()
                        .flatMap(ConfigFile::descendants)
                        .anyMatch(value -> value.origin().equals(place)))
        .findFirst()
        .map(each -> each.origin().says(READ_MONITOR));
  }

  private static Stream<Release> installing(Repository repository) {
    return repository.releases().stream()
        .filter(each -> List.of(Release.STACK, Release.VICTORIA_STACK).contains(each.chart()))
        .filter(each -> !isOff(each, "defaultRules"));
  }

  private static boolean isOff(Release release, String... keys) {
    return release.layers().stream()
        .flatMap(layer -> layer.part(keys).stream())
        .flatMap(
            each ->
                each.root().isScalar()
                    ? Stream.of(each)
                    : Stream.of("create", "enabled").flatMap(key -> each.part(key).stream()))
        .reduce((first, last) -> last)
        .filter(ConfigFile::isFalse)
        .isPresent();
  }
}
