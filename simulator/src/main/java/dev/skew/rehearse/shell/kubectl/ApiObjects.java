package dev.skew.rehearse.shell.kubectl;

import static dev.skew.rehearse.shell.kubectl.Resource.map;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.KubeEvents;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the current objects of the {@link KubernetesApi}. */
record ApiObjects(Hosts hosts) {

  static final String VERSION = "v1.31.4";
  private static final String SYSTEM = "Debian GNU/Linux 12 (bookworm)";
  private static final String NONE = "<none>";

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
          case JOB, CRON_JOB, DAEMON_SET, AUTOSCALER, DISRUPTION_BUDGET, QUOTA -> Stream.empty();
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
                  resource(
                      kind,
                      KubernetesApi.NAMESPACE,
                      0,
                      map(),
                      map("status", map("phase", "Active")),
                      KubernetesApi.NAMESPACE,
                      "Active",
                      age(0)));
          case EVENT -> api.events().list(hosts.premises().nowNanos()).stream().map(this::event);
        };
    return (kind == Kind.EVENT ? all : all.sorted(Comparator.comparing(Resource::name))).toList();
  }

  Resource resource(
      Kind kind,
      String name,
      long createdNanos,
      Map<String, Object> metadata,
      Map<String, Object> body,
      String... cells) {
    metadata.putAll(
        map(
            "name",
            name,
            "creationTimestamp",
            time(createdNanos),
            "namespace",
            Optional.of(KubernetesApi.NAMESPACE).filter(each -> kind.isNamespaced())));
    body.putAll(map("apiVersion", kind.apiVersion(), "kind", kind.title(), "metadata", metadata));
    return new Resource(kind, name, body, List.of(cells));
  }

  private Resource pod(KubePod pod) {
    String name = pod.id().name();
    Map<String, String> environment =
        WorkloadProvider.of(pod.container()).environment(hosts, pod.owner());
    Map<String, Object> container = containerStatus(pod);
    Map<String, Object> status =
        map(
            "phase",
            pod.phase(),
            "podIP",
            pod.address(),
            "hostIP",
            KubeNode.address(pod.id()),
            "startTime",
            time(pod.createdNanos()),
            "containerStatuses",
            List.of(container),
            "conditions",
            List.of(
                condition("Ready", pod.isReady()),
                condition("ContainersReady", pod.isContainerReady()),
                condition("PodScheduled", true)));
    return resource(
        Kind.POD,
        name,
        pod.createdNanos(),
        map(
            "labels",
            labels(pod),
            "deletionTimestamp",
            pod.deletionNanos().stream().mapToObj(this::time).findFirst()),
        map(
            "spec",
            map(
                "nodeName",
                name,
                "restartPolicy",
                "Always",
                "containers",
                containers(pod.container(), pod.image(), environment)),
            "status",
            status),
        name,
        pod.isReady() ? "1/1" : "0/1",
        podStatus(pod),
        String.valueOf(pod.restarts()),
        age(pod.createdNanos()),
        pod.address(),
        name,
        NONE,
        NONE);
  }

  private Map<String, Object> containerStatus(KubePod pod) {
    return map(
        "name",
        pod.container(),
        "image",
        pod.image(),
        "ready",
        pod.isContainerReady(),
        "restartCount",
        pod.restarts(),
        "state",
        state(pod),
        "lastState",
        pod.lastTermination().map(ApiObjects::terminated));
  }

  /** The pod of a client program, which runs on no simulated machine. */
  private Resource clientPod(Workload owner) {
    String name = owner.name() + "-0";
    Map<String, Object> container =
        map(
            "name",
            owner.name(),
            "image",
            owner.image(),
            "ready",
            true,
            "restartCount",
            0,
            "state",
            map("running", map("startedAt", time(owner.createdNanos()))));
    Map<String, Object> status =
        map(
            "phase",
            "Running",
            "containerStatuses",
            List.of(container),
            "conditions",
            List.of(condition("Ready", true)));
    return resource(
        Kind.POD,
        name,
        owner.createdNanos(),
        map("labels", map("app", owner.name(), "app.kubernetes.io/name", owner.name())),
        map(
            "spec",
            map("containers", containers(owner.name(), owner.image(), Map.of())),
            "status",
            status),
        name,
        "1/1",
        "Running",
        "0",
        age(owner.createdNanos()),
        NONE,
        NONE,
        NONE,
        NONE);
  }

  static Map<String, Object> labels(KubePod pod) {
    return map("app", pod.container(), "app.kubernetes.io/name", pod.owner());
  }

  private static List<Object> containers(
      String name, String image, Map<String, String> environment) {
    return List.of(
        map(
            "name",
            name,
            "image",
            image,
            "env",
            environment.entrySet().stream()
                .map(each -> map("name", each.getKey(), "value", each.getValue()))
                .toList()));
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
    return pod.termination()
        .map(ApiObjects::terminated)
        .orElseGet(() -> map("running", map("startedAt", time(started))));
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

  private Map<String, Object> nodeStatus(KubeNode node, String name) {
    return map(
        "capacity",
        amounts(node.capacity()),
        "allocatable",
        amounts(node.allocatable()),
        "conditions",
        Stream.of(KubeNode.Condition.values())
            .map(
                each ->
                    map(
                        "type",
                        each.label(),
                        "status",
                        node.status(each).label(),
                        "reason",
                        reason(each, node.status(each))))
            .toList(),
        "addresses",
        List.of(
            map("type", "InternalIP", "address", KubeNode.address(node.id())),
            map("type", "Hostname", "address", name)),
        "nodeInfo",
        map("kubeletVersion", VERSION, "osImage", SYSTEM));
  }

  private Resource node(KubeNode node) {
    String name = node.id().name();
    List<?> taints =
        Stream.of(KubeNode.Taint.values())
            .filter(node::has)
            .map(each -> map("key", each.key(), "effect", each.effect()))
            .toList();
    Map<String, Object> status = nodeStatus(node, name);
    String summary =
        (node.status(KubeNode.Condition.READY) == KubeNode.Status.TRUE ? "Ready" : "NotReady")
            + (node.isUnschedulable() ? ",SchedulingDisabled" : "");
    return resource(
        Kind.NODE,
        name,
        0,
        map(
            "labels",
            map(
                "app",
                node.role(),
                "kubernetes.io/hostname",
                name,
                "node-role.kubernetes.io/" + node.role(),
                "",
                "topology.kubernetes.io/region",
                node.region())),
        map(
            "spec",
            map(
                "taints",
                taints,
                "unschedulable",
                Optional.of(true).filter(each -> node.isUnschedulable())),
            "status",
            status),
        name,
        summary,
        node.role(),
        age(0),
        VERSION,
        KubeNode.address(node.id()),
        NONE,
        SYSTEM);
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
    Map<String, Object> selector = map("app.kubernetes.io/name", name);
    Map<String, Object> labels = map("app", workload.container(), "app.kubernetes.io/name", name);
    Map<String, Object> template =
        map(
            "metadata",
            map("labels", labels),
            "spec",
            map(
                "containers",
                containers(workload.container(), workload.image(), workload.environment())));
    Map<String, Object> status =
        map(
            "replicas",
            now.replicas(),
            "readyReplicas",
            now.ready(),
            "availableReplicas",
            now.ready(),
            "updatedReplicas",
            now.updated(),
            "conditions",
            now.isDeployment()
                ? List.of(
                    condition("Available", now.ready() >= now.replicas() - now.replicas() / 4))
                : List.of());
    List<String> cells = new ArrayList<>(List.of(name, now.ready() + "/" + now.replicas()));
    if (now.isDeployment()) {
      cells.addAll(List.of(String.valueOf(now.updated()), String.valueOf(now.ready())));
    }
    cells.addAll(
        List.of(
            age(workload.createdNanos()),
            workload.container(),
            workload.image(),
            "app.kubernetes.io/name=" + name));
    return resource(
        workload.kind(),
        name,
        workload.createdNanos(),
        map("labels", labels),
        map(
            "spec",
            map(
                "replicas",
                now.replicas(),
                "selector",
                map("matchLabels", selector),
                "template",
                template),
            "status",
            status),
        cells.toArray(String[]::new));
  }

  private Resource event(KubeEvents.Event event) {
    Kind kind = event.cause().isOfPod() ? Kind.POD : Kind.NODE;
    String name =
        event.name()
            + "."
            + Long.toHexString(event.atNanos())
            + "."
            + event.cause().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return resource(
        Kind.EVENT,
        name,
        event.atNanos(),
        map(),
        map(
            "type",
            event.cause().type(),
            "reason",
            event.cause().reason(),
            "message",
            event.message(),
            "count",
            1,
            "firstTimestamp",
            time(event.atNanos()),
            "lastTimestamp",
            time(event.atNanos()),
            "involvedObject",
            map(
                "kind",
                kind.title(),
                "name",
                event.name(),
                "namespace",
                Optional.of(KubernetesApi.NAMESPACE).filter(each -> kind.isNamespaced()))),
        age(event.atNanos()),
        event.cause().type(),
        event.cause().reason(),
        kind.singular() + "/" + event.name(),
        event.message(),
        name);
  }

  private String time(long virtualNanos) {
    return Dates.format(
        hosts.premises().dateNanos(null) - hosts.premises().nowNanos() + virtualNanos, "%FT%TZ");
  }

  /** As {@code duration.HumanDuration} of Kubernetes writes it. */
  String age(long createdNanos) {
    long seconds = (hosts.premises().nowNanos() - createdNanos) / SimTime.SECOND;
    long minutes = seconds / 60;
    long hours = minutes / 60;
    if (minutes < 10) {
      return seconds < 120
          ? seconds + "s"
          : minutes + "m" + (seconds % 60 == 0 ? "" : seconds % 60 + "s");
    }
    if (hours < 8) {
      return minutes < 180
          ? minutes + "m"
          : hours + "h" + (minutes % 60 == 0 ? "" : minutes % 60 + "m");
    }
    return hours < 48 ? hours + "h" : hours / 24 + "d" + (hours % 24 == 0 ? "" : hours % 24 + "h");
  }
}
