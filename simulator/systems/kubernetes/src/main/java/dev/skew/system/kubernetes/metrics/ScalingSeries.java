package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.DisruptionBudget;
import java.util.List;
import java.util.Map;

/** The series of kube-state-metrics for autoscalers and disruption budgets. */
final class ScalingSeries {
  static final Metric INFO =
      Metric.gauge("kube_horizontalpodautoscaler_info", "The workload that is scaled.");
  static final Metric MIN =
      Metric.gauge("kube_horizontalpodautoscaler_spec_min_replicas", "The lowest number of pods.");
  static final Metric MAX =
      Metric.gauge("kube_horizontalpodautoscaler_spec_max_replicas", "The highest number of pods.");
  static final Metric TARGET =
      Metric.gauge(
          "kube_horizontalpodautoscaler_spec_target_metric",
          "The target utilization in percent of the requests.");
  static final Metric MEASURED =
      Metric.gauge(
          "kube_horizontalpodautoscaler_status_target_metric",
          "The measured utilization in percent of the requests.");
  static final Metric CURRENT =
      Metric.gauge(
          "kube_horizontalpodautoscaler_status_current_replicas",
          "Number of pods when it last looked.");
  static final Metric DESIRED =
      Metric.gauge(
          "kube_horizontalpodautoscaler_status_desired_replicas",
          "Number of pods that it last asked for.");
  static final Metric CONDITION =
      Metric.gauge(
          "kube_horizontalpodautoscaler_status_condition",
          "The conditions of the autoscaler; 1 for the current status.");
  static final Metric EXPECTED =
      Metric.gauge(
          "kube_poddisruptionbudget_status_expected_pods",
          "Number of pods that the budget counts.");
  static final Metric HEALTHY =
      Metric.gauge("kube_poddisruptionbudget_status_current_healthy", "Number of ready pods.");
  static final Metric DESIRED_HEALTHY =
      Metric.gauge(
          "kube_poddisruptionbudget_status_desired_healthy", "Number of pods that must be ready.");
  static final Metric ALLOWED =
      Metric.gauge(
          "kube_poddisruptionbudget_status_pod_disruptions_allowed",
          "Number of pods that can be evicted.");

  private ScalingSeries() {}

  static void write(Autoscaler scaler, ObjectPage page) {
    Labels own = ObjectPage.identity(scaler);
    Autoscaler.Spec spec = scaler.spec();
    page.info(
        INFO,
        own.with("scaletargetref_api_version", spec.targetKind().apiVersion())
            .with("scaletargetref_kind", spec.targetKind().title())
            .with("scaletargetref_name", spec.targetName()));
    page.count(MIN, own, spec.min());
    page.count(MAX, own, spec.max());
    writePercents(TARGET, own, spec.percents(), page);
    writePercents(MEASURED, own, scaler.status().percents(), page);
    page.count(CURRENT, own, scaler.status().current());
    page.count(DESIRED, own, scaler.status().desired());
    scaler
        .conditions()
        .forEach(
            each ->
                page.status(
                    CONDITION, own.with("condition", each.type()), "status", each.status()));
  }

  private static void writePercents(
      Metric metric, Labels own, Map<String, Integer> percents, ObjectPage page) {
    percents.forEach(
        (resource, percent) ->
            page.count(
                metric,
                own.with("metric_name", resource).with("metric_target_type", "utilization"),
                percent));
  }

  static void anticipate(Autoscaler scaler, ObjectPage page) {
    Labels own = ObjectPage.identity(scaler);
    writePercents(MEASURED, own, scaler.spec().percents(), page);
    for (String type : List.of("AbleToScale", "ScalingActive", "ScalingLimited")) {
      page.status(CONDITION, own.with("condition", type), "status", Condition.Status.TRUE);
    }
  }

  static void write(DisruptionBudget budget, ObjectPage page) {
    Labels own = ObjectPage.identity(budget);
    DisruptionBudget.Status status = budget.status();
    page.count(EXPECTED, own, status.expected());
    page.count(HEALTHY, own, status.healthy());
    page.count(DESIRED_HEALTHY, own, status.desiredHealthy());
    page.count(ALLOWED, own, status.disruptionsAllowed());
  }
}
