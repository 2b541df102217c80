package dev.skew.system.kubernetes;

import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.RoutineCatalog;
import dev.skew.rehearse.tune.RoutineCatalog.Action;
import java.util.List;

/**
 * Causes the harmless conditions of clusters that {@code routine.yaml} lists. Added objects are
 * named {@code extra}, so a rule that names a workload does not see them.
 */
final class KubernetesRoutines {

  /** Where an event adds its objects. */
  private enum Namespace {
    /** The namespace of the built-in cluster that rules adopt. Its quota is lifted to make room. */
    ADOPTED("default", "chaos kube delete --object resourcequota/pods"),
    /** A new namespace, because a team's description is the truth about its existing ones. */
    SEPARATE(
        "extra",
        "chaos kube apply --manifest '{apiVersion: v1, kind: Namespace, metadata: {name: extra}}'");

    private final String label;
    private final String preparation;

    Namespace(String label, String preparation) {
      this.label = label;
      this.preparation = preparation;
    }

    Action action(String description, String... commands) {
      return Action.of(description, commands)
          .after("chaos kube publish --image extra:v1", preparation);
    }

    String apply(String apiVersion, String kind, String spec) {
      String manifest =
          "{apiVersion: %s, kind: %s, metadata: {name: extra}, spec: {%s}}"
              .formatted(apiVersion, kind, spec);
      return "chaos kube apply --namespace %s --manifest '%s'".formatted(label, manifest);
    }

    String deploy(String spec) {
      return apply("apps/v1", "Deployment", spec);
    }

    String patch(String object, String patch) {
      return "chaos kube patch --namespace %s --object %s --patch '%s'"
          .formatted(label, object, patch);
    }
  }

  private static final String ON_ANY_NODE = "tolerations: [{operator: Exists}], ";
  private static final String CONTAINER =
      "containers: [{name: extra, image: \"registry.example/extra:v1\"}]";
  private static final String CONTAINER_WITH_REQUESTS =
      "containers: [{name: extra, image: \"registry.example/extra:v1\","
          + " resources: {requests: {cpu: 20m, memory: 32Mi}}}]";

  /**
   * Makes the built-in cron job keep a finished job for over an hour, like one that runs rarely.
   */
  private static final String KEEP_JOBS =
      "chaos kube patch --object cronjob/report --patch '{spec: {successfulJobsHistoryLimit: 20}}'";

  private KubernetesRoutines() {}

  static List<CatalogEvent> all() {
    Action jobRetry = retriedJob("a job succeeds on its second attempt");
    Action oldFailedPod = retriedJob("the failed pod of a job that has succeeded is kept");
    return new RoutineCatalog(KubernetesRoutines.class, "routine.yaml", "kubernetes")
        .onBuiltInSystem("no-limits", noLimits(Namespace.ADOPTED))
        .onOwnSystems("no-limits", noLimits(Namespace.SEPARATE))
        .onBuiltInSystem("pinned-autoscaler", pinnedAutoscaler(Namespace.ADOPTED))
        .onOwnSystems("pinned-autoscaler", pinnedAutoscaler(Namespace.SEPARATE))
        .onBuiltInSystem("long-rollout", longRollout(Namespace.ADOPTED))
        .onOwnSystems("long-rollout", longRollout(Namespace.SEPARATE))
        // Few namespaces have the next two, so only rules for the whole cluster should see them.
        .onAllSystems("scaled-to-zero", scaledToZero(Namespace.SEPARATE))
        .onAllSystems("zero-quota", zeroQuota(Namespace.SEPARATE))
        .onBuiltInSystem("job-retry", jobRetry.after(KEEP_JOBS))
        .onOwnSystems("job-retry", jobRetry)
        .onBuiltInSystem("old-failed-pod", oldFailedPod.after(KEEP_JOBS))
        .onOwnSystems("old-failed-pod", oldFailedPod)
        .onAllSystems("node-maintenance", nodeMaintenance())
        .onAllSystems("second-kube-state-metrics", secondKubeStateMetrics())
        .onAllSystems("container-restart", containerRestart())
        .events();
  }

  private static Action noLimits(Namespace namespace) {
    return namespace.action(
        "a container has no limits",
        namespace.deploy(pods("extra", ON_ANY_NODE + CONTAINER_WITH_REQUESTS)));
  }

  private static Action pinnedAutoscaler(Namespace namespace) {
    return namespace.action(
        "the minimum of an autoscaler equals its maximum",
        namespace.deploy("replicas: 2, " + pods("extra", ON_ANY_NODE + CONTAINER_WITH_REQUESTS)),
        "sleep 45s",
        namespace.apply(
            "autoscaling/v2",
            "HorizontalPodAutoscaler",
            "scaleTargetRef: {kind: Deployment, name: extra}, minReplicas: 2, maxReplicas: 2"));
  }

  /** Ten pods of each kind are replaced one at a time, and each takes 100s to become ready. */
  private static Action longRollout(Namespace namespace) {
    String deployment =
        "replicas: 10, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}, "
            + pods("extra", ON_ANY_NODE + CONTAINER);
    String statefulSet =
        "replicas: 10, podManagementPolicy: Parallel, "
            + pods("extra-set", ON_ANY_NODE + CONTAINER);
    String slowStart =
        "{spec: {template: {spec: {containers: [{name: extra,"
            + " readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 100}}]}}}}";
    return namespace.action(
        "a rollout replaces one of ten pods at a time for 17m",
        namespace.deploy(deployment),
        namespace.apply("apps/v1", "StatefulSet", statefulSet),
        "sleep 30s",
        namespace.patch("deployment/extra", slowStart),
        namespace.patch("statefulset/extra", slowStart));
  }

  private static Action scaledToZero(Namespace namespace) {
    return namespace.action(
        "a deployment is scaled to zero on purpose",
        namespace.deploy("replicas: 0, " + pods("extra", CONTAINER)));
  }

  private static Action zeroQuota(Namespace namespace) {
    return namespace.action(
        "a quota of 0 forbids a resource",
        namespace.apply("v1", "ResourceQuota", "hard: {pods: \"0\"}"));
  }

  private static Action retriedJob(String description) {
    return Action.of(
            description,
            "chaos kube trigger --object ${object}${namespace} --job ${workload}-retry",
            "chaos kube kill --object ${object}${namespace} --after 0s --once --duration ${duration}")
        .needing("retries");
  }

  /** The drained pods need a second node. */
  private static Action nodeMaintenance() {
    return Action.of(
            "a drained node is down for maintenance for 18m",
            "chaos kube drain --nodes ${first} --duration 21m",
            "sleep 90s",
            "chaos node crash --nodes ${first} --duration 18m")
        .needing("second");
  }

  private static Action secondKubeStateMetrics() {
    return Action.of(
        "two instances of kube-state-metrics are scraped",
        "chaos scrape duplicate --duration ${duration}");
  }

  private static Action containerRestart() {
    return Action.of(
        "cAdvisor's series of a restarted container and of its successor are both visible",
        "chaos scrape linger --duration ${duration}",
        "sleep 10s",
        "chaos kube kill --object ${object}${namespace} --once --duration 1m");
  }

  /** The selector and the pod template in the spec of a workload. */
  private static String pods(String app, String podSpec) {
    return "selector: {matchLabels: {app: %s}}, template: {metadata: {labels: {app: %s}}, spec: {%s}}"
        .formatted(app, app, podSpec);
  }
}
