package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.NONE;
import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.monitor.KubeEvents;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.kubectl.WorkloadProvider;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the current objects of the {@link KubernetesApi}. */
record MachineObjects(Hosts hosts, Times times) {

  static final String VERSION = "v1.31.4";
  static final String SYSTEM = "Debian GNU/Linux 12 (bookworm)";
  static final String NAME_LABEL = "app.kubernetes.io/name";

  /** Sorted by name, except for events, which are sorted by time. */
  List<Resource> list(Kind kind) {
    KubernetesApi api = hosts.premises().kubernetes();
    WorkloadObjects derived = new WorkloadObjects(hosts, this);
    Stream<Resource> all =
        switch (kind) {
          case POD ->
              Stream.concat(
                  api.pods().stream().map(this::pod),
                  Workload.all(hosts).stream()
                      .filter(each -> each.role().isEmpty())
                      .map(this::clientPod));
          case JOB,
              CRON_JOB,
              DAEMON_SET,
              AUTOSCALER,
              DISRUPTION_BUDGET,
              QUOTA,
              INGRESS,
              CONFIG_MAP,
              SECRET ->
              Stream.empty();
          case SERVICE -> derived.services();
          case ENDPOINTS -> derived.endpoints();
          case REPLICA_SET -> derived.replicaSets();
          case VOLUME -> derived.volumes();
          case NODE -> api.nodes().stream().map(this::node);
          case DEPLOYMENT, STATEFUL_SET ->
              Workload.all(hosts).stream().filter(each -> each.kind() == kind).map(this::workload);
          case CLAIM -> derived.claims();
          case NAMESPACE ->
              Stream.of(
                  resource(kind, KubernetesApi.NAMESPACE, 0)
                      .set("status.phase", "Active")
                      .row(KubernetesApi.NAMESPACE, "Active", times.age(0)));
          case EVENT -> api.events().list(hosts.premises().nowNanos()).stream().map(this::event);
        };
    return (kind == Kind.EVENT ? all : all.sorted(Comparator.comparing(Resource::name))).toList();
  }

  /** An object with only the fields that all kinds have. */
  Resource resource(Kind kind, String name, long createdNanos) {
    return Resource.of(kind, KubernetesApi.NAMESPACE, name, times.time(createdNanos));
  }

  private static Optional<String> namespace(Kind kind) {
    return Optional.of(KubernetesApi.NAMESPACE).filter(each -> kind.isNamespaced());
  }

  private Resource pod(KubePod pod) {
    String name = pod.id().name();
    Map<String, String> environment =
        WorkloadProvider.of(pod.container()).environment(hosts, pod.owner());
    return resource(Kind.POD, name, pod.createdNanos())
        .set("metadata.labels", labels(pod.container(), pod.owner()))
        .set("metadata.deletionTimestamp", times.time(pod.deletionNanos()))
        .set("spec.nodeName", name)
        .set("spec.restartPolicy", "Always")
        .set("spec.containers", containers(pod.container(), pod.image(), environment))
        .set("status.phase", pod.phase())
        .set("status.podIP", pod.address())
        .set("status.hostIP", KubeNode.address(pod.id()))
        .set("status.startTime", times.time(pod.createdNanos()))
        .set("status.containerStatuses", List.of(containerStatus(pod)))
        .set(
            "status.conditions",
            List.of(
                condition("Ready", pod.isReady()),
                condition("ContainersReady", pod.isContainerReady()),
                condition("PodScheduled", true)))
        .row(name, pod.isReady() ? "1/1" : "0/1", podStatus(pod), pod.restarts())
        .row(times.age(pod.createdNanos()), pod.address(), name, NONE, NONE);
  }

  private Map<String, Object> containerStatus(KubePod pod) {
    return map(
        "name", pod.container(),
        "image", pod.image(),
        "ready", pod.isContainerReady(),
        "restartCount", pod.restarts(),
        "state", state(pod),
        "lastState", pod.lastTermination().map(MachineObjects::terminated));
  }

  /** The pod of a client program, which runs on no simulated machine. */
  private Resource clientPod(Workload owner) {
    String name = owner.name() + "-0";
    Map<String, Object> container =
        map("name", owner.name(), "image", owner.image(), "ready", true, "restartCount", 0);
    container.put("state", running(owner.createdNanos()));
    return resource(Kind.POD, name, owner.createdNanos())
        .set("metadata.labels", labels(owner.name(), owner.name()))
        .set("spec.containers", containers(owner.name(), owner.image(), Map.of()))
        .set("status.phase", "Running")
        .set("status.containerStatuses", List.of(container))
        .set("status.conditions", List.of(condition("Ready", true)))
        .row(name, "1/1", "Running", 0, times.age(owner.createdNanos()), NONE, NONE, NONE, NONE);
  }

  static Map<String, Object> labels(String container, String owner) {
    return map("app", container, NAME_LABEL, owner);
  }

  private static List<Object> containers(
      String name, String image, Map<String, String> environment) {
    List<Object> variables = new ArrayList<>();
    environment.forEach((key, value) -> variables.add(map("name", key, "value", value)));
    return List.of(map("name", name, "image", image, "env", variables));
  }

  private static Map<String, Object> condition(KubeNode.Condition type, KubeNode.Status status) {
    return map("type", type.label(), "status", status.label(), "reason", reason(type, status));
  }

  private static Map<String, Object> condition(String type, boolean holds) {
    return map("type", type, "status", holds ? "True" : "False");
  }

  private Map<String, Object> state(KubePod pod) {
    if (pod.state().isWaiting()) {
      return map("waiting", map("reason", pod.state().waitingReason()));
    }
    long started =
        hosts.premises().kubernetes().events().list(hosts.premises().nowNanos()).stream()
            .filter(
                each ->
                    each.cause() == KubeEvents.Cause.STARTED && each.name().equals(pod.id().name()))
            .mapToLong(KubeEvents.Event::atNanos)
            .max()
            .orElse(pod.createdNanos());
    return pod.termination().map(MachineObjects::terminated).orElseGet(() -> running(started));
  }

  private Map<String, Object> running(long startedNanos) {
    return map("running", map("startedAt", times.time(startedNanos)));
  }

  private static Map<String, Object> terminated(KubePod.Termination end) {
    return map("terminated", map("reason", end.reason(), "exitCode", end.exitCode()));
  }

  private static String podStatus(KubePod pod) {
    if (pod.deletionNanos().isPresent()) {
      return "Terminating";
    }
    if (pod.isNodeLost()) {
      return "Unknown";
    }
    return pod.state().isWaiting()
        ? pod.state().waitingReason()
        : pod.termination().map(KubePod.Termination::reason).orElse(pod.phase());
  }

  private Resource node(KubeNode node) {
    String name = node.id().name();
    String address = KubeNode.address(node.id());
    Map<String, Object> labels =
        map(
            "app", node.role(),
            "kubernetes.io/hostname", name,
            "topology.kubernetes.io/region", node.region());
    labels.put("node-role.kubernetes.io/" + node.role(), "");
    List<?> taints =
        Stream.of(KubeNode.Taint.values())
            .filter(node::has)
            .map(each -> map("key", each.key(), "effect", each.effect()))
            .toList();
    List<?> conditions =
        Stream.of(KubeNode.Condition.values())
            .map(each -> condition(each, node.status(each)))
            .toList();
    List<?> addresses =
        List.of(
            map("type", "InternalIP", "address", address),
            map("type", "Hostname", "address", name));
    String summary =
        (node.status(KubeNode.Condition.READY) == KubeNode.Status.TRUE ? "Ready" : "NotReady")
            + (node.isUnschedulable() ? ",SchedulingDisabled" : "");
    return resource(Kind.NODE, name, 0)
        .set("metadata.labels", labels)
        .set("spec.taints", taints)
        .set("spec.unschedulable", Optional.of(true).filter(each -> node.isUnschedulable()))
        .set("status.capacity", amounts(node.capacity()))
        .set("status.allocatable", amounts(node.allocatable()))
        .set("status.conditions", conditions)
        .set("status.addresses", addresses)
        .set("status.nodeInfo", map("kubeletVersion", VERSION, "osImage", SYSTEM))
        .row(name, summary, node.role(), times.age(0), VERSION, address, NONE, SYSTEM);
  }

  private static String reason(KubeNode.Condition condition, KubeNode.Status status) {
    boolean holds = status == KubeNode.Status.TRUE;
    return status == KubeNode.Status.UNKNOWN
        ? "NodeStatusUnknown"
        : switch (condition) {
          case MEMORY_PRESSURE ->
              holds ? "KubeletHasInsufficientMemory" : "KubeletHasSufficientMemory";
          case DISK_PRESSURE -> holds ? "KubeletHasDiskPressure" : "KubeletHasNoDiskPressure";
          case READY -> "KubeletReady";
        };
  }

  private static Map<String, Object> amounts(KubeNode.Resources amount) {
    return map(
        "cpu",
        String.valueOf(amount.cores()),
        "memory",
        (amount.memoryBytes() >> 10) + "Ki",
        "pods",
        String.valueOf(amount.pods()));
  }

  private Resource workload(Workload workload) {
    KubeWorkload now = workload.status();
    String name = workload.name();
    Map<String, Object> labels = labels(workload.container(), name);
    Resource resource =
        resource(workload.kind(), name, workload.createdNanos())
            .set("metadata.labels", labels)
            .set("spec.replicas", now.replicas())
            .set("spec.selector.matchLabels", map(NAME_LABEL, name))
            .set("spec.template.metadata.labels", labels)
            .set(
                "spec.template.spec.containers",
                containers(workload.container(), workload.image(), workload.environment()))
            .set("status.replicas", now.replicas())
            .set("status.readyReplicas", now.ready())
            .set("status.availableReplicas", now.ready())
            .set("status.updatedReplicas", now.updated())
            .row(name, now.ready() + "/" + now.replicas());
    if (now.isDeployment()) {
      boolean isAvailable = now.ready() >= now.replicas() - now.replicas() / 4;
      resource =
          resource
              .set("status.conditions", List.of(condition("Available", isAvailable)))
              .row(now.updated(), now.ready());
    }
    return resource.row(
        times.age(workload.createdNanos()),
        workload.container(),
        workload.image(),
        NAME_LABEL + "=" + name);
  }

  private Resource event(KubeEvents.Event event) {
    Kind kind =
        event.cause().isOfDeployment()
            ? Kind.DEPLOYMENT
            : event.cause().isOfPod() ? Kind.POD : Kind.NODE;
    String cause = event.cause().name().toLowerCase(Locale.ROOT).replace('_', '-');
    String name = event.name() + "." + Long.toHexString(event.atNanos()) + "." + cause;
    return resource(Kind.EVENT, name, event.atNanos())
        .set("type", event.cause().type())
        .set("reason", event.cause().reason())
        .set("message", event.message())
        .set("count", 1)
        .set("firstTimestamp", times.time(event.atNanos()))
        .set("lastTimestamp", times.time(event.atNanos()))
        .set("involvedObject.kind", kind.title())
        .set("involvedObject.name", event.name())
        .set("involvedObject.namespace", namespace(kind))
        .row(times.age(event.atNanos()), event.cause().type(), event.cause().reason())
        .row(kind.singular() + "/" + event.name(), event.message(), name);
  }
}
