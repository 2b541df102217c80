package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Quota;
import java.util.Map;

/**
 * The series of kube-state-metrics for namespaces, quotas and claims. Their phases never change.
 */
final class ResourceSeries {
  static final Metric NAMESPACE =
      Metric.startTime(
          "kube_namespace_created", "Creation time of the namespace in seconds since the epoch.");
  static final Metric QUOTA =
      Metric.gauge("kube_resourcequota", "The limit (hard) and the usage (used) of a resource.");
  static final Metric CLAIM =
      Metric.gauge(
          "kube_persistentvolumeclaim_info", "The storage class and the volume of the claim.");
  static final Metric ACCESS_MODE =
      Metric.gauge("kube_persistentvolumeclaim_access_mode", "An access mode of the claim.");
  static final Metric STORAGE =
      Metric.gauge(
          "kube_persistentvolumeclaim_resource_requests_storage_bytes", "The requested size.");

  private ResourceSeries() {}

  static void write(Namespace namespace, ObjectPage page) {
    page.time(NAMESPACE, Labels.of("namespace", namespace.name()), namespace.createdNanos());
  }

  static void write(Quota quota, ObjectPage page) {
    writeAmounts(ObjectPage.identity(quota).with("type", "hard"), quota.spec(), page);
    writeAmounts(ObjectPage.identity(quota).with("type", "used"), quota.used(), page);
  }

  private static void writeAmounts(Labels own, Map<String, Long> amounts, ObjectPage page) {
    amounts.forEach(
        (resource, amount) ->
            page.value(
                QUOTA,
                own.with("resource", resource),
                amount / (Quota.isCpu(resource) ? 1e3 : 1.0)));
  }

  static void write(Claim claim, ObjectPage page) {
    Labels own = ObjectPage.identity(claim);
    page.info(
        CLAIM,
        own.with("storageclass", claim.spec().storageClass())
            .with("volumename", claim.volumeName())
            .with("volumemode", "Filesystem"));
    claim.spec().accessModes().stream()
        .distinct()
        .forEach(mode -> page.info(ACCESS_MODE, own.with("access_mode", mode)));
    page.count(STORAGE, own, claim.spec().capacityBytes());
  }
}
