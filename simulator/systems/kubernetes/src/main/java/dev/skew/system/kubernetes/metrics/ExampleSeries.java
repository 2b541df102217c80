package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.SeriesListing;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a simulated cluster can export, from a resource that a test generates. */
public final class ExampleSeries {
  private static final Map<String, List<Labels>> BY_JOB =
      SeriesListing.read(ExampleSeries.class, "reference-series.txt");
  private static final Set<String> METRICS =
      BY_JOB.values().stream()
          .flatMap(List::stream)
          .map(Labels::metric)
          .filter(name -> name.matches("(kube|kubelet|container|machine)_.*"))
          .collect(Collectors.toSet());

  /** What a cluster needs to have the metrics whose names match a pattern. */
  private static final List<Map.Entry<String, String>> NEEDS =
      List.of(
          Map.entry("kube_job_.*", " and a Job or CronJob"),
          Map.entry("kube_cronjob_.*", " and a CronJob"),
          Map.entry("kube_horizontalpodautoscaler_.*", " and a HorizontalPodAutoscaler"),
          Map.entry("kube_poddisruptionbudget_.*", " and a PodDisruptionBudget"),
          Map.entry("kube_resourcequota", " and a ResourceQuota"),
          Map.entry("kube_(service|endpoint)_.*", " and a Service"),
          Map.entry(
              "kubelet_volume_.*|.*persistentvolumeclaim.*",
              " and a pod with a PersistentVolumeClaim"),
          Map.entry(
              "container_cpu_cfs_.*|container_spec_cpu_quota", " and a container with a CPU limit"),
          Map.entry("kube_pod_container_resource_.*", " and a container with resources"));

  private ExampleSeries() {}

  public static List<Labels> of(ScrapeJob job) {
    return BY_JOB.getOrDefault(job.label(), List.of());
  }

  /** Why a scenario may lack the series with a metric name and labels. */
  public static Optional<String> explainAbsence(Labels wanted) {
    String metric = wanted.metric();
    if (metric.equals("container_oom_events_total")) {
      return Optional.of(
          "a real cAdvisor drops it with the killed container, so use kube_pod_container_status_last_terminated_reason");
    }
    if (!isOfCluster(wanted)) {
      return Optional.empty();
    }
    return Optional.of(
        "it needs a scenario with nodes of role "
            + KubernetesSettings.ROLE
            + NEEDS.stream()
                .filter(each -> metric.matches(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("")
            + ", and a profile that scrapes them");
  }

  /** Other labels name objects, which a scenario chooses freely. */
  private static boolean isOfCluster(Labels wanted) {
    if (wanted.metric().equals("up")) {
      return List.of(KubernetesTargets.KUBELET, KubernetesTargets.CADVISOR)
          .contains(wanted.get("job"));
    }
    return METRICS.contains(wanted.metric())
        && List.of(Labels.NAME, "condition", "reason").containsAll(wanted.names())
        && BY_JOB.values().stream()
            .flatMap(List::stream)
            .anyMatch(each -> each.keeping(wanted.names()).equals(wanted));
  }
}
