package dev.skew.system.kubernetes;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.monitor.ScrapeQuirk;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.RoutineCatalog;
import dev.skew.rehearse.tune.RoutineCatalog.Action;
import dev.skew.system.kubernetes.fault.KubeAction;
import dev.skew.system.kubernetes.fault.KubeFaults;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.grammar.ChaosLine;
import java.time.Duration;
import java.util.List;

/**
 * Causes the harmless conditions of clusters that {@code routine.yaml} lists. Added objects are
 * named {@code extra}, so a rule that names a workload does not see them.
 */
final class KubernetesRoutines {

  /** Where an event adds its objects. */
  private enum Namespace {
    /** The namespace of the built-in cluster that rules adopt. Its quota is lifted to make room. */
    ADOPTED("default"),
    /** A new namespace, because a team's description is the truth about its existing ones. */
    SEPARATE("extra");

    private final String label;

    Namespace(String label) {
      this.label = label;
    }

    Action action(String description, ChaosLine commands) {
      ChaosLine publish = chaos(KubeFaults.Publish.class).with("image", "extra:v1");
      return Action.of(description, commands).after(publish.then(preparation()));
    }

    private ChaosLine preparation() {
      return switch (this) {
        case ADOPTED -> chaos(KubeAction.Delete.class).with("object", "resourcequota/pods");
        case SEPARATE ->
            chaos(KubeAction.Apply.class)
                .with("manifest", "{apiVersion: v1, kind: Namespace, metadata: {name: extra}}");
      };
    }

    ChaosLine apply(String apiVersion, String kind, String spec) {
      String manifest =
          "{apiVersion: %s, kind: %s, metadata: {name: extra}, spec: {%s}}"
              .formatted(apiVersion, kind, spec);
      return chaos(KubeAction.Apply.class).with("namespace", label).with("manifest", manifest);
    }

    ChaosLine deploy(String spec) {
      return apply("apps/v1", "Deployment", spec);
    }

    ChaosLine patch(String object, String patch) {
      return chaos(KubeAction.Patch.class)
          .with("namespace", label)
          .with("object", object)
          .with("patch", patch);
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
  private static final ChaosLine KEEP_JOBS =
      chaos(KubeAction.Patch.class)
          .with("object", "cronjob/report")
          .with("patch", "{spec: {successfulJobsHistoryLimit: 20}}");

  /** Expands to the name of the target, and the flag for its namespace if it needs one. */
  private static final String TARGET = "${object}${namespace}";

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
        namespace
            .deploy("replicas: 2, " + pods("extra", ON_ANY_NODE + CONTAINER_WITH_REQUESTS))
            .then(
                Duration.ofSeconds(45),
                namespace.apply(
                    "autoscaling/v2",
                    "HorizontalPodAutoscaler",
                    "scaleTargetRef: {kind: Deployment, name: extra}, minReplicas: 2, maxReplicas: 2")));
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
        namespace
            .deploy(deployment)
            .then(namespace.apply("apps/v1", "StatefulSet", statefulSet))
            .then(Duration.ofSeconds(30), namespace.patch("deployment/extra", slowStart))
            .then(namespace.patch("statefulset/extra", slowStart)));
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
    ChaosLine start =
        chaos(KubeAction.Trigger.class).with("object", TARGET).with("job", "${workload}-retry");
    ChaosLine failOnce =
        chaos(KubeFaults.Kill.class)
            .with("object", TARGET)
            .with("after", "0s")
            .with("once", true)
            .with("duration", "${duration}");
    return Action.of(description, start.then(failOnce)).needing("retries");
  }

  /** The drained pods need a second node. */
  private static Action nodeMaintenance() {
    ChaosLine drain = chaos(KubeFaults.Drain.class).on("${first}").lasting(Duration.ofMinutes(21));
    ChaosLine shutdown =
        chaos(NodeFault.Crash.class).on("${first}").lasting(Duration.ofMinutes(18));
    return Action.of(
            "a drained node is down for maintenance for 18m",
            drain.then(Duration.ofSeconds(90), shutdown))
        .needing("second");
  }

  private static Action secondKubeStateMetrics() {
    return Action.of(
        "two instances of kube-state-metrics are scraped",
        chaos(ScrapeQuirk.Duplicate.class).with("duration", "${duration}"));
  }

  private static Action containerRestart() {
    ChaosLine kill =
        chaos(KubeFaults.Kill.class)
            .with("object", TARGET)
            .with("once", true)
            .lasting(Duration.ofMinutes(1));
    return Action.of(
        "cAdvisor's series of a restarted container and of its successor are both visible",
        chaos(ScrapeQuirk.Linger.class)
            .with("duration", "${duration}")
            .then(Duration.ofSeconds(10), kill));
  }

  /** The selector and the pod template in the spec of a workload. */
  private static String pods(String app, String podSpec) {
    return "selector: {matchLabels: {app: %s}}, template: {metadata: {labels: {app: %s}}, spec: {%s}}"
        .formatted(app, app, podSpec);
  }
}
