package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.ContainerProcess;
import dev.skew.system.kubernetes.node.ContainerWorker;
import dev.skew.system.kubernetes.node.Environment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what is wrong with a workload and its pods. A rollout that makes progress is not. */
record WorkloadProblems(KubernetesCluster kubernetes) {
  /** A new pod can wait this long for the place of one that is terminating. */
  private static final long SCHEDULING_NANOS = 15 * SimTime.SECOND;

  /** A container that has failed must run this long to count as stable. */
  private static final long STABLE_NANOS = 30 * SimTime.SECOND;

  private static final double MAX_THROTTLED_FRACTION = 0.25;

  /** Whether a dependency rejects a credential that a container of a pod holds. */
  static boolean isRejected(KubernetesCluster kubernetes, Pod pod) {
    return processes(kubernetes, pod)
        .anyMatch(
            each ->
                !kubernetes
                    .credentials()
                    .rejecting(each.spec().program(), each.environment())
                    .isEmpty());
  }

  private static Stream<ContainerProcess> processes(KubernetesCluster kubernetes, Pod pod) {
    return containers(kubernetes, pod).flatMap(each -> each.process().stream());
  }

  private static Stream<ContainerWorker> containers(KubernetesCluster kubernetes, Pod pod) {
    return kubernetes.worker(pod).stream().flatMap(each -> each.containers().stream());
  }

  /**
   * The first problem, as a clause that follows the name of the workload.
   *
   * @param original the workload as the scenario has it
   */
  Optional<String> of(ApiObject<?> live, Templated original) {
    if (live instanceof CronJob cron) {
      return ofTemplate(cron).or(() -> ofJobs(cron, original));
    }
    Scalable servers = (Scalable) live;
    return ofPods(servers.pods(), original)
        .or(() -> ofTemplate(live))
        .or(() -> ofController(live, servers));
  }

  /** A cron job shows these only at its next run. */
  private Optional<String> ofTemplate(ApiObject<?> workload) {
    for (Container container : ((Templated) workload).template().spec().containers()) {
      if (kubernetes.registry().find(container).isEmpty()) {
        return Optional.of("has an image that does not exist, " + container.image());
      }
      if (isFaulty(container)) {
        return Optional.of("has a faulty image, " + container.image());
      }
      long limit = container.limits().memoryBytes();
      if (limit > 0 && limit < kubernetes.settings().imageOf(container.program()).memoryBytes()) {
        return Optional.of("has a memory limit below what it needs");
      }
      try {
        Environment.of(container, workload.key(), kubernetes.store());
      } catch (IllegalArgumentException e) {
        return Optional.of("cannot start new pods: " + e.getMessage());
      }
    }
    Resources requests = ((Templated) workload).template().spec().requests();
    return when(
        kubernetes.store().all(Node.class).stream()
            .map(node -> node.status().allocatable())
            .noneMatch(
                room ->
                    requests.milliCpu() <= room.milliCpu()
                        && requests.memoryBytes() <= room.memoryBytes()),
        "has requests that fit on no node");
  }

  /** Only a fault publishes an image that behaves differently from the scenario's. */
  private boolean isFaulty(Container container) {
    return kubernetes
        .registry()
        .find(container)
        .filter(image -> !image.equals(kubernetes.settings().imageOf(container.program())))
        .isPresent();
  }

  private static Optional<String> ofController(ApiObject<?> live, Scalable servers) {
    if (live.is(ReplicaSet.FAILURE)) {
      return Optional.of("cannot create pods");
    }
    if (live instanceof Deployment deployment && deployment.spec().isPaused()) {
      return Optional.of("is paused");
    }
    if (live.condition(Deployment.PROGRESSING)
        .filter(each -> each.reason().equals(Deployment.TIMED_OUT))
        .isPresent()) {
      return Optional.of("has exceeded its progress deadline");
    }
    List<Pod> pods = servers.pods().stream().filter(pod -> !pod.hasEnded()).toList();
    long minReadyNanos = live instanceof StatefulSet set ? set.spec().pods().minReadyNanos() : 0;
    boolean isSettled =
        minReadyNanos == 0 && pods.stream().allMatch(pod -> pod.isReady() && pod.isActive());
    return isSettled && pods.size() < servers.replicas()
        ? Optional.of("has %d of %d pods".formatted(pods.size(), servers.replicas()))
        : Optional.empty();
  }

  private Optional<String> ofJobs(CronJob cron, Templated original) {
    for (Job job : cron.activeJobs()) {
      List<Pod> pods = job.dependents(Pod.class);
      if (pods.stream().anyMatch(pod -> pod.status().phase() == Pod.Phase.FAILED)) {
        return Optional.of("has a job whose pods fail");
      }
      if (pods.isEmpty() && job.status().failed() == 0 && !job.spec().isSuspended()) {
        return Optional.of("has a job that cannot create pods");
      }
      Optional<String> problem = ofPods(pods, original);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return cron.dependents(Job.class).stream()
        .filter(Job::isFinished)
        .reduce((earlier, later) -> later)
        .filter(job -> job.is(Job.FAILED))
        .map(job -> "has not succeeded since its last job failed");
  }

  private Optional<String> ofPods(List<Pod> pods, Templated original) {
    return pods.stream()
        .filter(pod -> !pod.hasEnded())
        .flatMap(pod -> ofPod(pod, original).stream())
        .findFirst()
        .map(clause -> "has a pod that " + clause);
  }

  private Optional<String> ofPod(Pod pod, Templated original) {
    ObjectStore store = kubernetes.store();
    if (pod.node().isEmpty()) {
      return when(store.nowNanos() - pod.createdNanos() > SCHEDULING_NANOS, "cannot be scheduled");
    }
    boolean isLost =
        store.find(ObjectKey.ofNode(pod.node())).filter(node -> node.is(Condition.READY)).isEmpty();
    if (pod.isTerminating()) {
      // Only a stateful set waits for it.
      return when(
          isLost && pod.workload() instanceof StatefulSet,
          "is stuck on the lost node " + pod.node());
    }
    return when(isLost, "is on the lost node " + pod.node())
        .or(
            () ->
                containers(kubernetes, pod)
                    .flatMap(each -> ofContainer(each, original).stream())
                    .findFirst())
        .or(() -> when(isRejected(kubernetes, pod), "holds a credential that is no longer valid"))
        .or(() -> when(isUnmounted(pod), "cannot mount its volumes"));
  }

  private boolean isUnmounted(Pod pod) {
    return kubernetes.worker(pod).filter(each -> !each.isMounted()).isPresent()
        && pod.status()
            .sandbox()
            .filter(each -> kubernetes.store().nowNanos() - each.startNanos() > SCHEDULING_NANOS)
            .isPresent();
  }

  private Optional<String> ofContainer(ContainerWorker container, Templated original) {
    ContainerStatus status = container.status();
    if (status.state() instanceof ContainerStatus.Waiting waiting) {
      return when(!waiting.reason().equals("ContainerCreating"), "is in " + waiting.reason());
    }
    if (status.state() instanceof ContainerStatus.Terminated exit) {
      return when(exit.exitCode() != 0, "has failed with " + exit.reason());
    }
    ContainerProcess process = container.process().orElse(null);
    if (process == null) {
      return Optional.empty();
    }
    boolean isUnstable =
        status.restarts() > 1
            && kubernetes.store().nowNanos() - process.startedNanos() < STABLE_NANOS;
    return when(isFaulty(container.spec()), "runs the faulty image " + container.spec().image())
        .or(() -> when(container.isFailingProbe(), "fails a probe"))
        .or(() -> when(isUnstable, "keeps restarting"))
        .or(() -> when(isThrottled(process, original), "is throttled by its CPU limit"));
  }

  /** The limits of the scenario are accepted, whatever the load. */
  private static boolean isThrottled(ContainerProcess process, Templated original) {
    long limit = process.spec().limits().milliCpu();
    return process.cgroup().recentlyThrottled() > MAX_THROTTLED_FRACTION
        && original.template().spec().containers().stream()
            .filter(each -> each.name().equals(process.spec().name()))
            .map(each -> each.limits().milliCpu())
            .noneMatch(usual -> usual > 0 && limit >= usual);
  }

  private static Optional<String> when(boolean condition, String clause) {
    return condition ? Optional.of(clause) : Optional.empty();
  }
}
