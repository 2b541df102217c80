package dev.skew.system.kubernetes;

import static dev.skew.rehearse.tune.PlannedFault.once;
import static dev.skew.rehearse.tune.PlannedFault.repeated;
import static dev.skew.rehearse.tune.PlannedFault.sustained;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.fault.KubeAction;
import dev.skew.system.kubernetes.fault.KubeFaults.Break;
import dev.skew.system.kubernetes.fault.KubeFaults.Drain;
import dev.skew.system.kubernetes.fault.KubeFaults.Fill;
import dev.skew.system.kubernetes.fault.Mistake;
import dev.skew.system.kubernetes.metrics.KubernetesTargets;
import dev.skew.world.fault.NodeFault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** How {@code skew tune} exercises a cluster. */
final class KubernetesTuning {
  private static final ObjectKey GATEWAY = new ObjectKey(ObjectKind.DEPLOYMENT, "", "api-gw");
  private static final ObjectKey BACKEND = new ObjectKey(ObjectKind.DEPLOYMENT, "", "svc-order");
  private static final ObjectKey WORKER = new ObjectKey(ObjectKind.DEPLOYMENT, "", "worker");
  private static final ObjectKey STORE = new ObjectKey(ObjectKind.STATEFUL_SET, "", "store");
  private static final ObjectKey REPORT = new ObjectKey(ObjectKind.CRON_JOB, "", "report");

  /** The time for a node's pods to leave it, or for a rollout. */
  private static final long SETTLING_SECONDS = 90;

  private KubernetesTuning() {}

  static PlannedSystem plan() {
    return new PlannedSystem(
        KubernetesSettings.ROLE,
        PlannedSystem.Subject.SERVERS,
        ScrapeJob.KUBE_STATE.label(),
        "/dev/skew/system/kubernetes/plan.yaml",
        Stream.of(podFaults(), workloadFaults(), nodeFaults()).flatMap(List::stream).toList(),
        KubernetesTargets.jobs().stream().map(ScrapeJob::label).toList());
  }

  private static List<PlannedFault> podFaults() {
    return List.of(
        sustained(
            "pod-crash-loop",
            "the pods of a deployment run out of memory 48s after each start",
            chaos(new Break(GATEWAY, Mistake.LEAKING_IMAGE, "2750Ki"))),
        mistake(
            "pod-not-ready",
            "a pod of a stateful set fails its readiness probe",
            STORE,
            Mistake.READINESS_PROBE),
        mistake(
            "pod-crashing-image",
            "the first pod of a release crashes at its start",
            GATEWAY,
            Mistake.CRASHING_IMAGE),
        mistake(
            "pod-wrong-image",
            "the image of a release does not exist",
            GATEWAY,
            Mistake.WRONG_IMAGE),
        mistake(
            "pod-missing-key",
            "a new variable refers to a key that does not exist",
            GATEWAY,
            Mistake.MISSING_KEY),
        mistake(
            "pod-liveness-probe",
            "a wrong liveness probe restarts all pods of a deployment",
            GATEWAY,
            Mistake.LIVENESS_PROBE),
        mistake(
            "pod-memory-limit",
            "a memory limit is half of what a container needs",
            GATEWAY,
            Mistake.MEMORY_LIMIT),
        mistake(
            "pod-cpu-limit",
            "a CPU limit is half of what a container needs",
            WORKER,
            Mistake.CPU_LIMIT),
        mistake("pod-unschedulable", "a CPU request fits on no node", GATEWAY, Mistake.CPU_REQUEST),
        mistake(
            "pod-stale-secret",
            "the pods of a deployment hold a revoked credential",
            GATEWAY,
            Mistake.STALE_SECRET));
  }

  private static List<PlannedFault> workloadFaults() {
    Object unguarded =
        Trees.nest(List.of("spec", "strategy", "rollingUpdate", "maxUnavailable"), "100%");
    return List.of(
        once(
            "deployment-down",
            "all pods of a deployment are down",
            chaos(new Break(GATEWAY, Mistake.WRONG_IMAGE, ""))
                .then(
                    chaos(
                        new KubeAction.Patch(GATEWAY, KubeAction.PatchType.STRATEGIC, unguarded)))),
        mistake("deployment-deleted", "a deployment is deleted", WORKER, Mistake.DELETION),
        mistake("deployment-over-quota", "a quota stops a rollout", GATEWAY, Mistake.QUOTA),
        mistake(
            "autoscaler-at-maximum",
            "a release uses all the CPU that it can get",
            BACKEND,
            Mistake.BUSY_IMAGE),
        mistake("endpoints-missing", "a service selects no pod", BACKEND, Mistake.WRONG_SELECTOR),
        mistake("job-failing", "every run of a cron job fails", REPORT, Mistake.CRASHING_IMAGE),
        mistake(
            "job-hanging",
            "a run of a cron job never ends, and blocks the next ones",
            REPORT,
            Mistake.HANGING_IMAGE),
        mistake("job-suspended", "a cron job is suspended", REPORT, Mistake.SUSPENSION),
        sustained(
            "volume-full",
            "a volume fills to 98% in 5m",
            chaos(Fill.class).with("object", STORE.toString()).with("to", "98%")),
        sustained(
            "volume-inodes-full",
            "a volume uses 98% of its inodes after 5m",
            chaos(Fill.class)
                .with("object", STORE.toString())
                .with("to", "98%")
                .with("inodes", true)));
  }

  private static List<PlannedFault> nodeFaults() {
    return List.of(
        sustained(
            "node-not-ready",
            "one of three nodes is down",
            chaos(NodeFault.Crash.class).on("kubernetes-0")),
        sustained(
            "node-disk-pressure",
            "the disk of a node is full",
            chaos(new NodeFault.Disk(NodeFault.DiskTrouble.FULL, Duration.ZERO))
                .on("kubernetes-0")),
        repeated(
            "node-flapping",
            "a node is down for 90s every 4m",
            chaos(NodeFault.Crash.class).on("kubernetes-0").with("duration", "90s"),
            "4m"));
  }

  private static PlannedFault mistake(
      String name, String description, ObjectKey workload, Mistake mistake) {
    return sustained(name, description, chaos(new Break(workload, mistake, "")));
  }

  /** Drains a node, restarts it, and uncordons it. */
  static long maintain(RoutineScript script, RoutineScript.Restart step) {
    long seconds = SETTLING_SECONDS + step.down() + 15;
    script.restart(step.at() + SETTLING_SECONDS, step.down(), step.node(), !step.isGraceful());
    return script.add(
        step.at(),
        seconds,
        chaos(new Drain()).on(step.node().id()).lasting(Duration.ofSeconds(seconds)));
  }

  static void rollOut(RoutineScript script) {
    long at = 0;
    for (Manifest workload : servers(script)) {
      script.add(at, SETTLING_SECONDS, chaos(new KubeAction.Restart(workload.key())));
      at += script.between(10, 30);
    }
  }

  /** Adds half as many replicas again to each workload, and later removes them. */
  static void scaleUp(RoutineScript script) {
    long seconds = script.size(120, 360);
    for (Manifest workload : servers(script)) {
      int replicas = ((Scalable) workload.preview()).replicas();
      int more = Math.min(Scalable.MAX_REPLICAS, replicas + (replicas + 1) / 2);
      script.add(0, seconds, chaos(new KubeAction.Scale(workload.key(), more)));
      script.add(seconds, SETTLING_SECONDS, chaos(new KubeAction.Scale(workload.key(), replicas)));
    }
  }

  private static List<Manifest> servers(RoutineScript script) {
    return script.scenario().machinery().section(KubernetesSettings.class).objects().stream()
        .filter(
            each ->
                each.key().kind() != ObjectKind.REPLICA_SET && each.preview() instanceof Scalable)
        .limit(RoutineScript.MAX_RESTARTS)
        .toList();
  }
}
