package dev.skew.system.kubernetes.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubeNode.Condition;
import dev.skew.rehearse.monitor.KubeNode.Taint;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubePod.State;
import dev.skew.rehearse.monitor.KubePod.Termination;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.system.kubernetes.api.Condition.Status;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** The series of kube-state-metrics for machines, their pods and the owners of those pods. */
final class ViewSeries {
  private static final Labels NAMESPACE = Labels.of("namespace", KubernetesApi.NAMESPACE);

  private ViewSeries() {}

  /** What the series of a machine depend on. */
  static List<?> state(KubeNode node) {
    return List.of(
        node.isUnschedulable(),
        node.capacity(),
        Stream.of(Condition.values()).map(node::status).toList());
  }

  /** What the series of a pod depend on. */
  static List<?> state(KubePod pod) {
    return List.of(
        pod.createdNanos(),
        pod.image(),
        pod.deletionNanos(),
        pod.isReady(),
        pod.isContainerReady(),
        pod.restarts(),
        pod.state(),
        pod.termination(),
        pod.lastTermination());
  }

  static void writeNode(KubeNode node, ObjectPage page) {
    Labels own = Labels.of("node", node.id().name());
    page.time(NodeSeries.CREATED, own, 0);
    page.info(NodeSeries.ROLE, own.with("role", node.role()));
    page.flag(NodeSeries.UNSCHEDULABLE, own, node.isUnschedulable());
    Stream.of(Taint.values()).filter(node::has).forEach(taint -> writeTaint(node, taint, page));
    for (Condition each : Condition.values()) {
      Status status = Status.valueOf(node.status(each).name());
      page.status(NodeSeries.CONDITION, own.with("condition", each.label()), "status", status);
    }
    writeResources(NodeSeries.CAPACITY, own, node.capacity(), page);
    writeResources(NodeSeries.ALLOCATABLE, own, node.allocatable(), page);
  }

  private static void writeTaint(KubeNode node, Taint taint, ObjectPage page) {
    page.info(
        NodeSeries.TAINT,
        Labels.of("node", node.id().name(), "key", taint.key(), "effect", taint.effect()));
  }

  private static void writeResources(
      Metric metric, Labels node, KubeNode.Resources amounts, ObjectPage page) {
    page.count(metric, node.with("resource", "cpu").with("unit", "core"), amounts.cores());
    page.count(metric, node.with("resource", "memory").with("unit", "byte"), amounts.memoryBytes());
    page.count(metric, node.with("resource", "pods").with("unit", "integer"), amounts.pods());
  }

  private static Labels identity(KubePod pod) {
    String name = pod.id().name();
    UUID uid = UUID.nameUUIDFromBytes((name + "@" + pod.createdNanos()).getBytes(UTF_8));
    return NAMESPACE.with("pod", name).with("uid", uid.toString());
  }

  static void writePod(KubePod pod, ObjectPage page) {
    Labels own = identity(pod);
    String kind = pod.isOfDeployment() ? "ReplicaSet" : "StatefulSet";
    String owner = pod.isOfDeployment() ? pod.revision() : pod.owner();
    page.info(
        PodSeries.INFO,
        own.with("node", pod.id().name())
            .with("host_ip", KubeNode.address(pod.id()))
            .with("pod_ip", pod.address())
            .with("host_network", "false")
            .with("created_by_kind", kind)
            .with("created_by_name", owner));
    page.info(PodSeries.OWNER, ObjectPage.ownedBy(own, kind, owner));
    page.time(PodSeries.CREATED, own, pod.createdNanos());
    page.time(PodSeries.STARTED, own, pod.createdNanos());
    page.time(PodSeries.DELETION, own, pod.deletionNanos());
    page.oneOf(PodSeries.PHASE, own, "phase", PodSeries.PHASES, pod.phase());
    page.status(PodSeries.READY, own, "condition", Status.of(pod.isReady()));
    writeContainer(pod, own.with("container", pod.container()), page);
  }

  private static void writeContainer(KubePod pod, Labels own, ObjectPage page) {
    State state = pod.state();
    page.info(
        ContainerSeries.CONTAINER_INFO,
        own.with("image", pod.image()).with("image_spec", pod.image()));
    page.flag(ContainerSeries.CONTAINER_READY, own, pod.isContainerReady());
    page.count(ContainerSeries.RESTARTS, own, pod.restarts());
    page.flag(ContainerSeries.RUNNING, own, state == State.RUNNING);
    page.flag(ContainerSeries.WAITING, own, state.isWaiting());
    page.flag(ContainerSeries.TERMINATED, own, state == State.TERMINATED);
    if (state.isWaiting()) {
      page.info(ContainerSeries.WAITING_REASON, own.with("reason", state.waitingReason()));
    }
    pod.termination()
        .ifPresent(
            end -> page.info(ContainerSeries.TERMINATED_REASON, own.with("reason", end.reason())));
    pod.lastTermination()
        .ifPresent(
            end -> {
              page.info(ContainerSeries.LAST_REASON, own.with("reason", end.reason()));
              page.count(ContainerSeries.LAST_EXIT_CODE, own, end.exitCode());
            });
  }

  /** Writes the series that a machine and its pod have only after a failure. */
  static void anticipate(KubeNode node, ObjectPage page) {
    Stream.of(Taint.values()).forEach(taint -> writeTaint(node, taint, page));
    Labels pod = identity(node.pod());
    Labels container = pod.with("container", node.pod().container());
    page.info(PodSeries.DELETION, pod);
    page.info(ContainerSeries.LAST_EXIT_CODE, container);
    for (State state : State.values()) {
      if (state.isWaiting()) {
        page.info(ContainerSeries.WAITING_REASON, container.with("reason", state.waitingReason()));
      }
    }
    for (Termination each : Termination.values()) {
      page.info(ContainerSeries.TERMINATED_REASON, container.with("reason", each.reason()));
      page.info(ContainerSeries.LAST_REASON, container.with("reason", each.reason()));
    }
  }

  static void writeWorkload(KubeWorkload workload, ObjectPage page) {
    if (workload.isDeployment()) {
      writeDeployment(workload, page);
    } else {
      writeStatefulSet(workload, page);
    }
  }

  private static void writeDeployment(KubeWorkload deployment, ObjectPage page) {
    Labels own = NAMESPACE.with("deployment", deployment.name());
    page.count(DeploymentSeries.DESIRED, own, deployment.replicas());
    page.count(DeploymentSeries.REPLICAS, own, deployment.replicas());
    page.count(DeploymentSeries.READY, own, deployment.ready());
    page.count(DeploymentSeries.AVAILABLE, own, deployment.ready());
    page.count(DeploymentSeries.UNAVAILABLE, own, deployment.replicas() - deployment.ready());
    page.count(DeploymentSeries.UPDATED, own, deployment.updated());
    Status available = Status.of(deployment.isAvailable());
    page.status(
        DeploymentSeries.CONDITION, own.with("condition", "Available"), "status", available);
    Stream.of(deployment.currentRevision(), deployment.updateRevision())
        .distinct()
        .map(
            set ->
                ObjectPage.ownedBy(
                    NAMESPACE.with("replicaset", set), "Deployment", deployment.name()))
        .forEach(set -> page.info(DeploymentSeries.REPLICA_SET, set));
  }

  private static void writeStatefulSet(KubeWorkload set, ObjectPage page) {
    Labels own = NAMESPACE.with("statefulset", set.name());
    page.count(StatefulSetSeries.SET_DESIRED, own, set.replicas());
    page.count(StatefulSetSeries.SET_REPLICAS, own, set.replicas());
    page.count(StatefulSetSeries.SET_READY, own, set.ready());
    page.count(StatefulSetSeries.SET_AVAILABLE, own, set.ready());
    page.count(StatefulSetSeries.SET_CURRENT, own, set.current());
    page.count(StatefulSetSeries.SET_UPDATED, own, set.updated());
    page.info(StatefulSetSeries.CURRENT_REVISION, own.with("revision", set.currentRevision()));
    page.info(StatefulSetSeries.UPDATE_REVISION, own.with("revision", set.updateRevision()));
  }
}
