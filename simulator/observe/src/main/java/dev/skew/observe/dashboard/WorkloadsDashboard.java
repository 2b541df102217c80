package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the replicas, containers, jobs, volumes and nodes of a container cluster. */
final class WorkloadsDashboard {
  private static final String POD = "namespace, pod, container";
  private static final Limits SATURATION = Limits.above(0.85, 0.95, Double.POSITIVE_INFINITY);
  private static final Limits ALERT_ABOVE_ZERO = Limits.above(0, 0, Double.POSITIVE_INFINITY);
  private static final Limits WARN_ABOVE_ZERO = Limits.warnAbove(0);

  private WorkloadsDashboard() {}

  /** All panels but the first are omitted if they have no data. */
  static List<Panel> panels(DashboardQuerier querier) {
    Stream<Panel> optional =
        Stream.of(
            pods(querier),
            containers(querier),
            autoscalers(querier),
            cronJobs(querier),
            volumes(querier),
            quotas(querier),
            nodes(querier));
    return Stream.concat(
            Stream.of(replicas(querier)), optional.filter(panel -> !panel.rows().isEmpty()))
        .toList();
  }

  /** Names a row by the namespace and those of the labels that its series has. */
  private static Function<Labels, String> named(String... names) {
    return labels ->
        labels.get("namespace")
            + "/"
            + Stream.of(names)
                .filter(labels::has)
                .map(labels::get)
                .collect(Collectors.joining(" "));
  }

  private static String ofWorkloads(String deployment, String set) {
    return "max by (namespace, deployment, statefulset)\n  (kube_deployment_%s or kube_statefulset_%s)"
        .formatted(deployment, set);
  }

  private static Panel replicas(DashboardQuerier querier) {
    String desired = ofWorkloads("spec_replicas", "replicas");
    String ready = ofWorkloads("status_replicas_ready", "status_replicas_ready");
    return querier.table(
        "replicas",
        "Replicas",
        named("deployment", "statefulset"),
        new Column("desired", Unit.COUNT, desired),
        new Column(
            "up to date",
            Unit.COUNT,
            ofWorkloads("status_replicas_updated", "status_replicas_updated")),
        new Column("ready", Unit.SHARE, Limits.below(1, 0.5), ready + "\n/ (" + desired + " > 0)"),
        new Column(
            "rollout stuck",
            Unit.COUNT,
            ALERT_ABOVE_ZERO,
            "max by (namespace, deployment)\n  (kube_deployment_status_condition{condition=\"Progressing\", status=\"false\"})"));
  }

  private static Panel pods(DashboardQuerier querier) {
    String query =
        """
        sum by (namespace, reason) (kube_pod_container_status_waiting_reason{reason!="ContainerCreating"}
          or kube_pod_status_reason == 1
          or label_replace(kube_pod_status_unschedulable, "reason", "Unschedulable", "", ""))""";
    return querier.table(
        "pod-problems",
        "Pods That Do Not Run",
        named("reason"),
        new Column("count", Unit.COUNT, WARN_ABOVE_ZERO, query));
  }

  private static Panel containers(DashboardQuerier querier) {
    String cpu = "rate(container_cpu_usage_seconds_total{container!=\"\"}[2m])";
    String memory = "container_memory_working_set_bytes{container!=\"\"}";
    String throttled =
        """
        max by (namespace, container) (rate(container_cpu_cfs_throttled_periods_total{container!=""}[2m])
          / (rate(container_cpu_cfs_periods_total[2m]) > 0))""";
    return querier
        .table(
            "containers",
            "Containers",
            named("container"),
            new Column(
                "restarts (1h)",
                Unit.COUNT,
                WARN_ABOVE_ZERO,
                "round(sum by (namespace, container) (increase(kube_pod_container_status_restarts_total[1h])))"),
            new Column("CPU of request", Unit.SHARE, highestShare(cpu, "requests", "cpu")),
            new Column("CPU of limit", Unit.SHARE, highestShare(cpu, "limits", "cpu")),
            new Column("throttled", Unit.SHARE, Limits.warnAbove(0.25), throttled),
            new Column("memory of request", Unit.SHARE, highestShare(memory, "requests", "memory")),
            new Column(
                "memory of limit",
                Unit.SHARE,
                SATURATION,
                highestShare(memory, "limits", "memory")))
        .withTarget("shares are those of the highest pod");
  }

  private static String highestShare(String usage, String setting, String resource) {
    return """
        max by (namespace, container) (max by (%1$s) (%2$s)
          / max by (%1$s) (kube_pod_container_resource_%3$s{resource="%4$s"}))"""
        .formatted(POD, usage, setting, resource);
  }

  private static Panel autoscalers(DashboardQuerier querier) {
    String series = "max by (namespace, horizontalpodautoscaler) (kube_horizontalpodautoscaler_%s)";
    return querier.table(
        "autoscalers",
        "Autoscalers",
        named("horizontalpodautoscaler"),
        new Column("min", Unit.COUNT, series.formatted("spec_min_replicas")),
        new Column("desired", Unit.COUNT, series.formatted("status_desired_replicas")),
        new Column("max", Unit.COUNT, series.formatted("spec_max_replicas")),
        new Column(
            "use of target",
            Unit.SHARE,
            Limits.warnAbove(1.1),
            series.formatted(
                "status_target_metric\n  / kube_horizontalpodautoscaler_spec_target_metric")));
  }

  private static Panel cronJobs(DashboardQuerier querier) {
    String series = "max by (namespace, cronjob) (kube_cronjob_%s)";
    String failed =
        """
        sum by (namespace, cronjob) (kube_job_failed{condition="true"} * on (namespace, job_name)
          group_left (cronjob) label_replace(kube_job_owner{owner_kind="CronJob"}, "cronjob", "$1", "owner_name", "(.+)"))""";
    return querier.table(
        "cron-jobs",
        "Cron Jobs",
        named("cronjob"),
        new Column("active", Unit.COUNT, series.formatted("status_active")),
        new Column("suspended", Unit.COUNT, WARN_ABOVE_ZERO, series.formatted("spec_suspend")),
        new Column(
            "since success",
            Unit.SECONDS,
            "time() - " + series.formatted("status_last_successful_time")),
        new Column("failed jobs", Unit.COUNT, WARN_ABOVE_ZERO, failed));
  }

  private static Panel volumes(DashboardQuerier querier) {
    String share =
        "max by (namespace, persistentvolumeclaim)\n  (kubelet_volume_stats_%s / kubelet_volume_stats_%s)";
    return querier.table(
        "volumes",
        "Volumes",
        named("persistentvolumeclaim"),
        new Column(
            "space used", Unit.SHARE, SATURATION, share.formatted("used_bytes", "capacity_bytes")),
        new Column(
            "inodes used", Unit.SHARE, SATURATION, share.formatted("inodes_used", "inodes")));
  }

  private static Panel quotas(DashboardQuerier querier) {
    String amount = "max by (namespace, resourcequota, resource) (kube_resourcequota{type=\"%s\"})";
    return querier.table(
        "quotas",
        "Quotas",
        named("resourcequota", "resource"),
        new Column(
            "used",
            Unit.SHARE,
            SATURATION,
            amount.formatted("used") + "\n/ (" + amount.formatted("hard") + " > 0)"));
  }

  private static Panel nodes(DashboardQuerier querier) {
    String condition =
        "max by (node) (kube_node_status_condition{condition%s\"Ready\", status=\"true\"})";
    String requested =
        """
        sum by (node) (kube_pod_container_resource_requests{resource="%1$s"}
          and on (namespace, pod) kube_pod_status_phase{phase=~"Pending|Running"} == 1)
        / sum by (node) (kube_node_status_allocatable{resource="%1$s"})""";
    return querier.table(
        "nodes",
        "Nodes",
        labels -> labels.get("node"),
        new Column("not ready", Unit.COUNT, ALERT_ABOVE_ZERO, "1 - " + condition.formatted("=")),
        new Column("pressure", Unit.COUNT, WARN_ABOVE_ZERO, condition.formatted("!=")),
        new Column("cordoned", Unit.COUNT, "max by (node) (kube_node_spec_unschedulable)"),
        new Column("CPU requested", Unit.SHARE, requested.formatted("cpu")),
        new Column("memory requested", Unit.SHARE, requested.formatted("memory")));
  }
}
