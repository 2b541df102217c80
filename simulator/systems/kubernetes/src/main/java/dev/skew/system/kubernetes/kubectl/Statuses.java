package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.map;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.DisruptionBudget;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.Quota;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The field {@code status} of each kind. Like the API server, it leaves most zeros out. */
record Statuses(ObjectStore store, Times times) {

  Map<String, Object> of(ApiObject<?> object) {
    Map<String, Object> status =
        switch (object.key().kind()) {
          case NAMESPACE -> map("phase", Rows.phase(object, "Active"));
          case NODE -> node((Node) object);
          case QUOTA ->
              map(
                  "hard",
                  amounts(((Quota) object).spec()),
                  "used",
                  amounts(((Quota) object).used()));
          case CONFIG_MAP, SECRET, SERVICE -> map();
          case CLAIM -> claim(((Claim) object).spec());
          case POD -> pod((Pod) object);
          case REPLICA_SET -> replicaSet(((ReplicaSet) object).status());
          case DEPLOYMENT -> deployment(((Deployment) object).status());
          case STATEFUL_SET -> statefulSet(((StatefulSet) object).status());
          case JOB -> job(((Job) object).status());
          case CRON_JOB -> cronJob((CronJob) object);
          case DISRUPTION_BUDGET -> budget(((DisruptionBudget) object).status());
          case AUTOSCALER -> autoscaler(((Autoscaler) object).status());
        };
    status.putAll(
        map(
            "conditions",
                object.conditions().stream().map(each -> condition(object, each)).toList(),
            "observedGeneration",
                Optional.of(object.generation())
                    .filter(each -> object instanceof Scalable && !object.isMirror())));
    return status;
  }

  static Optional<String> unlessEmpty(String text) {
    return Optional.of(text).filter(each -> !each.isEmpty());
  }

  private static Optional<Integer> unlessZero(int count) {
    return Optional.of(count).filter(each -> each != 0);
  }

  private Map<String, Object> condition(ApiObject<?> object, Condition condition) {
    return map(
        "type", condition.type(),
        "status", condition.status().label(),
        "reason", unlessEmpty(condition.reason()),
        "message", unlessEmpty(condition.message()),
        "lastTransitionTime", times.ifKnown(condition.transitionNanos()),
        "lastUpdateTime",
            times.ifKnown(condition.updatedNanos()).filter(each -> object instanceof Deployment));
  }

  private static Map<String, Object> node(Node node) {
    Node.Status status = node.status();
    return map(
        "addresses",
            List.of(
                map("type", "InternalIP", "address", status.ip()),
                map("type", "Hostname", "address", node.name())),
        "capacity", amounts(status.capacity(), status.maxPods()),
        "allocatable", amounts(status.allocatable(), status.maxPods()),
        "nodeInfo", map("kubeletVersion", Rows.version(node), "osImage", Rows.SYSTEM));
  }

  static Map<String, Object> amounts(Resources amounts, int pods) {
    return map(
        "cpu",
        Quantity.cpu(amounts.milliCpu()),
        "memory",
        Quantity.bytes(amounts.memoryBytes()),
        "pods",
        Integer.toString(pods));
  }

  private static Map<String, Object> amounts(Map<String, Long> byResource) {
    Map<String, Object> texts = new TreeMap<>();
    byResource.forEach((resource, amount) -> texts.put(resource, Quota.format(resource, amount)));
    return texts;
  }

  private static Map<String, Object> claim(Claim.Spec spec) {
    return map(
        "phase",
        "Bound",
        "accessModes",
        spec.accessModes(),
        "capacity",
        map("storage", Quantity.bytes(spec.capacityBytes())));
  }

  private Map<String, Object> pod(Pod pod) {
    Pod.Status status = pod.status();
    return map(
        "phase", status.phase().label(),
        "reason", unlessEmpty(status.reason()),
        "message", unlessEmpty(status.message()),
        "qosClass", pod.spec().qosClass().label(),
        "hostIP",
            status
                .sandbox()
                .flatMap(each -> store.find(Node.class, ObjectKey.ofNode(pod.node())))
                .map(node -> node.status().ip()),
        "podIP", status.sandbox().map(Pod.Sandbox::ip),
        "startTime", status.sandbox().map(each -> times.time(each.startNanos())),
        "containerStatuses",
            status.containers().stream().map(each -> container(pod, each)).toList());
  }

  private Map<String, Object> container(Pod pod, ContainerStatus status) {
    Map<String, Object> fields =
        map(
            "name", status.name(),
            "image",
                pod.spec().containers().stream()
                    .filter(each -> each.name().equals(status.name()))
                    .findFirst()
                    .map(Container::image),
            "containerID",
                Optional.of(containerId(pod, status))
                    .filter(
                        id ->
                            !(status.state() instanceof ContainerStatus.Waiting)
                                || status.lastTermination().isPresent()),
            "ready", status.isReady(),
            "started", status.isStarted(),
            "restartCount", status.restarts(),
            "state", state(status.state()));
    fields.put("lastState", status.lastTermination().map(this::state).orElse(Map.of()));
    return fields;
  }

  /** Log clients tell the runs of a container apart by it. */
  private static String containerId(Pod pod, ContainerStatus status) {
    String run = pod.uid() + status.name() + status.restarts();
    return "containerd://"
        + UUID.nameUUIDFromBytes(run.getBytes(UTF_8)).toString().replace("-", "");
  }

  private Map<String, Object> state(ContainerStatus.State state) {
    if (state instanceof ContainerStatus.Waiting waiting) {
      return map(
          "waiting", map("reason", waiting.reason(), "message", unlessEmpty(waiting.message())));
    }
    if (state instanceof ContainerStatus.Terminated end) {
      return map(
          "terminated",
          map(
              "reason",
              end.reason(),
              "exitCode",
              end.exitCode(),
              "startedAt",
              times.ifKnown(end.startedNanos()),
              "finishedAt",
              times.ifKnown(end.finishedNanos())));
    }
    return map(
        "running", map("startedAt", times.time(((ContainerStatus.Running) state).startedNanos())));
  }

  private static Map<String, Object> replicaSet(ReplicaSet.Status status) {
    return map(
        "replicas",
        status.replicas(),
        "readyReplicas",
        unlessZero(status.ready()),
        "availableReplicas",
        unlessZero(status.available()));
  }

  private static Map<String, Object> deployment(Deployment.Status status) {
    return map(
        "replicas", unlessZero(status.replicas()),
        "updatedReplicas", unlessZero(status.updated()),
        "readyReplicas", unlessZero(status.ready()),
        "availableReplicas", unlessZero(status.available()),
        "unavailableReplicas", unlessZero(status.unavailable()));
  }

  private static Map<String, Object> statefulSet(StatefulSet.Status status) {
    return map(
        "replicas", status.replicas(),
        "readyReplicas", unlessZero(status.ready()),
        "availableReplicas", status.available(),
        "currentReplicas", unlessZero(status.current()),
        "updatedReplicas", unlessZero(status.updated()),
        "currentRevision", status.currentRevision(),
        "updateRevision", status.updateRevision());
  }

  private Map<String, Object> job(Job.Status status) {
    return map(
        "active", unlessZero(status.active()),
        "ready", status.ready(),
        "succeeded", unlessZero(status.succeeded()),
        "failed", unlessZero(status.failed()),
        "startTime", times.time(status.startNanos()),
        "completionTime", times.time(status.completionNanos()));
  }

  private Map<String, Object> cronJob(CronJob cronJob) {
    return map(
        "active",
            cronJob.activeJobs().stream()
                .map(job -> map("kind", "Job", "name", job.name(), "namespace", job.namespace()))
                .toList(),
        "lastScheduleTime", times.time(cronJob.status().lastScheduleNanos()),
        "lastSuccessfulTime", times.time(cronJob.status().lastSuccessNanos()));
  }

  private static Map<String, Object> budget(DisruptionBudget.Status status) {
    return map(
        "expectedPods", status.expected(),
        "currentHealthy", status.healthy(),
        "desiredHealthy", status.desiredHealthy(),
        "disruptionsAllowed", status.disruptionsAllowed());
  }

  private static Map<String, Object> autoscaler(Autoscaler.Status status) {
    List<?> metrics =
        new TreeMap<>(status.percents())
            .entrySet().stream()
                .map(
                    each ->
                        map(
                            "type",
                            "Resource",
                            "resource",
                            map(
                                "name",
                                each.getKey(),
                                "current",
                                map("averageUtilization", each.getValue()))))
                .toList();
    return map(
        "currentReplicas",
        unlessZero(status.current()),
        "desiredReplicas",
        status.desired(),
        "currentMetrics",
        metrics);
  }
}
