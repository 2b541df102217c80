package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.api.ObjectStore.UNKNOWN_NANOS;
import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.monitor.KubeEvents;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubeWorkload;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Template;
import dev.skew.world.host.HostSpec;
import dev.skew.world.host.OperatingSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Mirrors one workload on machines, with its revisions, pods, claims and service. */
record WorkloadObjects(ObjectStore store, Workload workload, List<KubeEvents.Event> events) {

  private static final String NAME_LABEL = "app.kubernetes.io/name";

  void add() {
    Map<String, String> environment = workload.environment();
    Map<String, Object> spec = spec(workload.status().replicas(), workload.image(), environment);
    ApiObject<?> owner =
        workload.status().isDeployment() ? addDeployment(spec) : addStatefulSet(spec);
    if (workload.role().isEmpty()) {
      addClientPod(owner);
    } else if (!workload.pods().isEmpty()) {
      addService(workload.pods().stream().map(each -> addPod(each, owner, environment)).toList());
    }
  }

  private Deployment addDeployment(Map<String, Object> spec) {
    KubeWorkload now = workload.status();
    spec.put("strategy", map("type", "RollingUpdate"));
    Deployment deployment = (Deployment) addUnowned(ObjectKind.DEPLOYMENT, now.name(), spec);
    int missing = now.replicas() - now.ready();
    deployment.setStatus(
        new Deployment.Status(now.replicas(), now.updated(), now.ready(), now.ready(), missing));
    String reason = now.isAvailable() ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable";
    deployment.setCondition(Deployment.AVAILABLE, now.isAvailable(), reason, "");
    workload
        .revisions()
        .descendingMap()
        .forEach((number, each) -> addReplicaSet(deployment, number, each));
    return deployment;
  }

  /** Later revisions must be added first: a pod belongs to the latest one with its image. */
  private void addReplicaSet(Deployment owner, int number, Workload.Revision revision) {
    String image = revision.image();
    ReplicaSet.Status status = replicaSetStatus(owner, image);
    String name = KubePod.replicaSet(owner.name(), image, revision.variables());
    // Two templates can have the same hash.
    boolean isTaken = store.find(MachineObjects.key(ObjectKind.REPLICA_SET, name)).isPresent();
    Object spec = spec(status.replicas(), image, revision.variables());
    Object annotations =
        map(
            ReplicaSet.REVISION,
            Integer.toString(number),
            Deployment.CHANGE_CAUSE,
            revision.cause());
    Manifest manifest =
        manifest(ObjectKind.REPLICA_SET, isTaken ? name + "-" + number : name, spec)
            .with(List.of("metadata", "annotations"), annotations);
    ReplicaSet set =
        (ReplicaSet) store.mirror(manifest, owner, replicaSetCreatedNanos(owner, name));
    set.setStatus(status);
    lastScaledUpNanos(set).ifPresent(set::markRevised);
  }

  private OptionalLong lastScaledUpNanos(ReplicaSet set) {
    return events.stream()
        .filter(each -> each.cause() == KubeEvents.Cause.SCALED_UP)
        .filter(each -> each.container().equals(set.name()))
        .mapToLong(KubeEvents.Event::atNanos)
        .max();
  }

  /**
   * For a client program, which has no pods on machines, the counts are those of the deployment.
   */
  private ReplicaSet.Status replicaSetStatus(Deployment owner, String image) {
    if (workload.pods().isEmpty()) {
      return new ReplicaSet.Status(
          owner.replicas(), owner.status().ready(), owner.status().ready());
    }
    boolean isSuperseded = replicaSetOf(owner, image).isPresent();
    if (isSuperseded) {
      return new ReplicaSet.Status(0, 0, 0);
    }
    List<KubePod> pods = workload.pods().stream().filter(pod -> pod.image().equals(image)).toList();
    int ready = (int) pods.stream().filter(KubePod::isReady).count();
    return new ReplicaSet.Status(pods.size(), ready, ready);
  }

  /** A replica set is as old as its deployment, unless its first event scales it up. */
  private long replicaSetCreatedNanos(Deployment owner, String name) {
    return events.stream()
        .filter(each -> each.cause().isOfDeployment() && each.container().equals(name))
        .findFirst()
        .filter(each -> each.cause() == KubeEvents.Cause.SCALED_UP)
        .map(KubeEvents.Event::atNanos)
        .orElse(owner.createdNanos());
  }

  private static Optional<ApiObject<?>> replicaSetOf(ApiObject<?> owner, String image) {
    return owner.dependents(ReplicaSet.class).stream()
        .filter(each -> each.template().spec().containers().get(0).image().equals(image))
        .findFirst()
        .map(each -> each);
  }

  private StatefulSet addStatefulSet(Map<String, Object> spec) {
    KubeWorkload now = workload.status();
    spec.put("updateStrategy", map("type", "RollingUpdate"));
    StatefulSet set = (StatefulSet) addUnowned(ObjectKind.STATEFUL_SET, now.name(), spec);
    set.setStatus(
        new StatefulSet.Status(
            now.replicas(),
            now.ready(),
            now.ready(),
            now.current(),
            now.updated(),
            now.currentRevision(),
            now.updateRevision()));
    set.setHistory(
        workload.revisions().entrySet().stream()
            .map(each -> revision(each.getKey(), each.getValue()))
            .toList());
    return set;
  }

  private StatefulSet.Revision revision(int number, Workload.Revision revision) {
    Template template = Template.of(template(revision.image(), revision.variables()));
    return new StatefulSet.Revision(
        number, workload.name() + "-" + number, template, revision.cause());
  }

  private Pod addPod(KubePod server, ApiObject<?> owner, Map<String, String> environment) {
    String name = server.id().name();
    Map<String, Object> spec = podSpec(server.image(), environment);
    if (owner instanceof StatefulSet) {
      Object source = map("claimName", addClaim(server).name());
      spec.put("volumes", List.of(map("name", "data", "persistentVolumeClaim", source)));
    }
    ApiObject<?> controller = replicaSetOf(owner, server.image()).orElse(owner);
    Pod pod =
        (Pod) store.mirror(manifest(ObjectKind.POD, name, spec), controller, server.createdNanos());
    pod.setStatus(
        new Pod.Status(
            Pod.Phase.valueOf(server.phase().toUpperCase(Locale.ROOT)),
            server.isNodeLost() ? Pod.NODE_LOST : "",
            "",
            Optional.of(new Pod.Sandbox(server.id(), server.address(), server.createdNanos())),
            List.of(container(server))));
    pod.setCondition(Condition.READY, server.isReady(), "", "");
    pod.setCondition(Pod.CONTAINERS_READY, server.isContainerReady(), "", "");
    store.bind(pod, name);
    server.deletionNanos().ifPresent(pod::markDeleted);
    return pod;
  }

  private ContainerStatus container(KubePod server) {
    ContainerStatus.State state =
        switch (server.state()) {
          case CREATING, BACKING_OFF ->
              new ContainerStatus.Waiting(server.state().waitingReason(), "");
          case RUNNING, TERMINATED ->
              server
                  .termination()
                  .<ContainerStatus.State>map(WorkloadObjects::terminated)
                  .orElseGet(() -> running(server));
        };
    return new ContainerStatus(
        server.container(),
        state,
        server.lastTermination().map(WorkloadObjects::terminated),
        server.restarts(),
        state instanceof ContainerStatus.Running,
        server.isContainerReady());
  }

  private ContainerStatus.Running running(KubePod server) {
    return new ContainerStatus.Running(
        events.stream()
            .filter(each -> each.cause() == KubeEvents.Cause.STARTED)
            .filter(each -> each.name().equals(server.id().name()))
            .mapToLong(KubeEvents.Event::atNanos)
            .max()
            .orElse(server.createdNanos()));
  }

  private static ContainerStatus.Terminated terminated(KubePod.Termination end) {
    return new ContainerStatus.Terminated(
        end.reason(), end.exitCode(), UNKNOWN_NANOS, UNKNOWN_NANOS);
  }

  /** The pod of a client program, which runs on no simulated machine. */
  private void addClientPod(ApiObject<?> owner) {
    String image = workload.image();
    Manifest manifest = manifest(ObjectKind.POD, owner.name() + "-0", podSpec(image, Map.of()));
    Pod pod =
        (Pod)
            store.mirror(manifest, replicaSetOf(owner, image).orElse(owner), owner.createdNanos());
    ContainerStatus.State state = new ContainerStatus.Running(owner.createdNanos());
    ContainerStatus container =
        new ContainerStatus(workload.container(), state, Optional.empty(), 0, true, true);
    pod.setStatus(new Pod.Status(Pod.Phase.RUNNING, "", "", Optional.empty(), List.of(container)));
    pod.setCondition(Condition.READY, true, "", "");
  }

  /** Its volume is the disk that holds the data directory. */
  private Claim addClaim(KubePod server) {
    OperatingSystem host = workload.hosts().premises().operatingSystem(server.id());
    HostSpec disks = host.spec();
    long bytes = disks.dataDiskBytes() > 0 ? disks.dataDiskBytes() : disks.diskBytes();
    String size = Quantity.bytes(Math.max(1, bytes >> 20) << 20);
    Map<String, Object> spec = map("storageClassName", "local", "volumeMode", "Filesystem");
    spec.put("accessModes", List.of("ReadWriteOnce"));
    spec.put("resources", map("requests", map("storage", size)));
    Claim claim = (Claim) addUnowned(ObjectKind.CLAIM, "data-" + server.id(), spec);
    claim.bind(new Claim.LocalVolume("local-" + server.id(), host.storage().dataDirectory()));
    if (workload.provider().isVolumeTerminating(workload.hosts(), server.id())) {
      claim.markDeleted(UNKNOWN_NANOS);
    }
    return claim;
  }

  /** Clients address pods directly, so the service is headless. */
  private void addService(List<Pod> pods) {
    Object spec =
        map("type", "ClusterIP", "clusterIP", "None", "selector", map(NAME_LABEL, workload.name()));
    Service service = (Service) addUnowned(ObjectKind.SERVICE, workload.name(), spec);
    service.setEndpoints(pods.stream().filter(pod -> pod.isActive() && pod.isReady()).toList());
  }

  private ApiObject<?> addUnowned(ObjectKind kind, String name, Object spec) {
    return store.mirror(manifest(kind, name, spec), null, workload.createdNanos());
  }

  private Manifest manifest(ObjectKind kind, String name, Object spec) {
    return Manifest.of(MachineObjects.key(kind, name), labels(), Map.of(), spec);
  }

  private Map<String, String> labels() {
    return new TreeMap<>(Map.of("app", workload.container(), NAME_LABEL, workload.name()));
  }

  private Map<String, Object> spec(long replicas, String image, Map<String, String> environment) {
    Object selector = map("matchLabels", map(NAME_LABEL, workload.name()));
    return map(
        "replicas", replicas, "selector", selector, "template", template(image, environment));
  }

  private Map<String, Object> template(String image, Map<String, String> environment) {
    return map("metadata", map("labels", labels()), "spec", podSpec(image, environment));
  }

  private Map<String, Object> podSpec(String image, Map<String, String> environment) {
    List<Object> variables = new ArrayList<>();
    environment.forEach((name, value) -> variables.add(map("name", name, "value", value)));
    Object container = map("name", workload.container(), "image", image, "env", variables);
    return map("containers", List.of(container), "restartPolicy", "Always");
  }
}
