package dev.skew.system.kubernetes.fault;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.KubeFaults.Kill;
import dev.skew.system.kubernetes.node.ContainerProcess;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.world.fault.spi.ActiveFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Kills the first container of one pod. It stays with that pod until the pod ends. */
final class ContainerKilling {
  private final ActiveFault<Kill> active;
  private final Kill fault;
  private final KubernetesCluster kubernetes;
  private Optional<Pod> victim = Optional.empty();

  private ContainerKilling(ActiveFault<Kill> active) {
    this.active = active;
    this.fault = active.fault();
    this.kubernetes = active.get(KubernetesCluster.class);
  }

  static void start(ActiveFault<Kill> active) {
    Ticker.start(active, Duration.ofSeconds(1), new ContainerKilling(active)::onSecond, () -> {});
  }

  private void onSecond() {
    victim = victim.filter(pod -> pod.exists() && pod.isActive()).or(this::firstPod);
    long startedByNanos = kubernetes.store().nowNanos() - fault.after().toNanos();
    victim
        .filter(pod -> kubernetes.kubelet(pod.node()).filter(Kubelet::isRunning).isPresent())
        .flatMap(kubernetes::worker)
        .flatMap(worker -> worker.containers().get(0).process())
        .filter(process -> process.startedNanos() <= startedByNanos)
        .ifPresent(this::kill);
  }

  private Optional<Pod> firstPod() {
    return kubernetes.store().find(fault.key(kubernetes.settings())).stream()
        .flatMap(ContainerKilling::podsOf)
        .filter(Pod::isActive)
        .min(Comparator.comparing(Pod::name));
  }

  private static Stream<Pod> podsOf(ApiObject<?> workload) {
    return workload instanceof Scalable servers
        ? servers.pods().stream()
        : workload.dependents(Job.class).stream()
            .flatMap(job -> job.dependents(Pod.class).stream());
  }

  private void kill(ContainerProcess process) {
    if (fault.isOom()) {
      process.killForMemory();
    } else {
      process.kill();
    }
    if (fault.isOnce()) {
      active.end();
    }
  }
}
