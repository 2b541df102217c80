package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.MachineObjects.NAME_LABEL;
import static dev.skew.system.kubernetes.kubectl.Resource.NONE;
import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.kubectl.WorkloadProvider;
import dev.skew.world.host.HostSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The objects that follow from the workloads: services, replica sets and volumes. */
record WorkloadObjects(Hosts hosts, MachineObjects objects) {

  /** Clients address pods directly, so every service is headless. */
  Stream<Resource> services() {
    return withPods().map(this::service);
  }

  private Resource service(Workload owner) {
    return ownedBy(owner, Kind.SERVICE, owner.name(), 0)
        .set("spec.type", "ClusterIP")
        .set("spec.clusterIP", "None")
        .set("spec.selector", map(NAME_LABEL, owner.name()))
        .row(
            "ClusterIP",
            "None",
            NONE,
            NONE,
            objects.times().age(0),
            NAME_LABEL + "=" + owner.name());
  }

  Stream<Resource> endpoints() {
    return withPods().map(this::endpointsOf);
  }

  private Resource endpointsOf(Workload workload) {
    List<KubePod> pods =
        workload.pods().stream().filter(pod -> pod.deletionNanos().isEmpty()).toList();
    List<KubePod> ready = pods.stream().filter(KubePod::isReady).toList();
    List<KubePod> waiting = pods.stream().filter(pod -> !pod.isReady()).toList();
    Map<String, Object> subset =
        map("addresses", addresses(ready), "notReadyAddresses", addresses(waiting));
    return ownedBy(workload, Kind.ENDPOINTS, workload.name(), 0)
        .set("subsets", pods.isEmpty() ? List.of() : List.of(subset))
        .row(Rows.addresses(ready.stream().map(KubePod::address).toList()))
        .row(objects.times().age(0));
  }

  private static List<Map<String, Object>> addresses(List<KubePod> pods) {
    return pods.stream().map(pod -> address(pod.address(), pod.id().name())).toList();
  }

  private static Map<String, Object> address(String ip, String pod) {
    return map("ip", ip, "nodeName", pod, "targetRef", map("kind", "Pod", "name", pod));
  }

  /** One for each revision of a deployment. */
  Stream<Resource> replicaSets() {
    return Workload.all(hosts).stream()
        .filter(each -> each.kind() == Kind.DEPLOYMENT)
        .flatMap(each -> each.revisions().values().stream().map(own -> replicaSet(each, own)));
  }

  /** A pod belongs to the latest revision with its image. */
  private Resource replicaSet(Workload owner, Workload.Revision revision) {
    String image = revision.image();
    String name = KubePod.replicaSet(owner.name(), image, revision.variables());
    boolean isLatest =
        owner.revisions().descendingMap().values().stream()
            .filter(each -> each.image().equals(image))
            .limit(1)
            .anyMatch(revision::equals);
    List<KubePod> pods =
        owner.pods().stream().filter(pod -> isLatest && pod.image().equals(image)).toList();
    long replicas = owner.pods().isEmpty() ? owner.status().replicas() : pods.size();
    long ready =
        owner.pods().isEmpty()
            ? owner.status().ready()
            : pods.stream().filter(KubePod::isReady).count();
    return ownedBy(owner, Kind.REPLICA_SET, name, owner.createdNanos())
        .set("spec.replicas", replicas)
        .set("status", map("replicas", replicas, "readyReplicas", ready))
        .row(replicas, replicas, ready, owner.container(), image);
  }

  Stream<Resource> claims() {
    return statefulPods().map(this::claim);
  }

  private Resource claim(KubePod pod) {
    String name = "data-" + pod.id();
    boolean isTerminating =
        WorkloadProvider.of(pod.container()).isVolumeTerminating(hosts, pod.id());
    return objects
        .resource(Kind.CLAIM, name, 0)
        .set("metadata.labels", MachineObjects.labels(pod.container(), pod.owner()))
        .set("spec", map("accessModes", List.of("ReadWriteOnce"), "volumeName", volumeName(pod)))
        .set("status.phase", "Bound")
        .set("status.capacity.storage", capacity(pod))
        .row(name, isTerminating ? "Terminating" : "Bound", volumeName(pod), capacity(pod))
        .row("RWO", objects.times().age(0), "Filesystem");
  }

  Stream<Resource> volumes() {
    return statefulPods().map(this::volume);
  }

  private Resource volume(KubePod pod) {
    String claim = "data-" + pod.id();
    String path = hosts.premises().operatingSystem(pod.id()).storage().dataDirectory();
    return objects
        .resource(Kind.VOLUME, volumeName(pod), 0)
        .set("spec.accessModes", List.of("ReadWriteOnce"))
        .set("spec.capacity.storage", capacity(pod))
        .set("spec.claimRef", map("namespace", KubernetesApi.NAMESPACE, "name", claim))
        .set("spec.local.path", path)
        .set("status.phase", "Bound")
        .row(volumeName(pod), capacity(pod), "RWO", "Bound", KubernetesApi.NAMESPACE + "/" + claim)
        .row(objects.times().age(0), "Filesystem");
  }

  private static String volumeName(KubePod pod) {
    return "local-" + pod.id();
  }

  /** The size of the disk that holds the data directory. */
  private String capacity(KubePod pod) {
    HostSpec host = hosts.premises().operatingSystem(pod.id()).spec();
    long bytes = host.dataDiskBytes() > 0 ? host.dataDiskBytes() : host.diskBytes();
    return bytes % (1L << 30) == 0 ? (bytes >> 30) + "Gi" : (bytes >> 20) + "Mi";
  }

  private Stream<Workload> withPods() {
    return Workload.all(hosts).stream().filter(each -> !each.pods().isEmpty());
  }

  private Stream<KubePod> statefulPods() {
    return withPods()
        .filter(each -> each.kind() == Kind.STATEFUL_SET)
        .flatMap(each -> each.pods().stream());
  }

  /** An object with the labels of a workload, and its name in the first cell. */
  private Resource ownedBy(Workload owner, Kind kind, String name, long createdNanos) {
    return objects
        .resource(kind, name, createdNanos)
        .set("metadata.labels", MachineObjects.labels(owner.container(), owner.name()))
        .row(name);
  }
}
