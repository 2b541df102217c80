package dev.skew.system.kubernetes;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.fault.KubeAction;
import dev.skew.system.kubernetes.fault.KubeFaults.Drain;
import dev.skew.system.kubernetes.metrics.KubernetesTargets;
import dev.skew.world.plugin.Plugin;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** How {@code skew tune} exercises a cluster. */
final class KubernetesTuning {
  /** The time for a node's pods to leave it, or for a rollout. */
  private static final long SETTLING_SECONDS = 90;

  private KubernetesTuning() {}

  static PlannedSystem plan(Plugin system) {
    return PlannedSystem.ofCatalog(
        system,
        KubernetesSettings.ROLE,
        Stream.concat(Stream.of(ScrapeJob.KUBE_STATE), KubernetesTargets.jobs().stream())
            .map(ScrapeJob::label)
            .toList());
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
