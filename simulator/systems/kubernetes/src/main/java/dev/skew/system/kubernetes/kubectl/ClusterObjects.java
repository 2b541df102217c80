package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Constraints;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.Events;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Taint;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.api.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The objects of a simulated cluster, or of mirrored machines, as the API server returns them. */
record ClusterObjects(ObjectStore store, Times times) {

  private static final Map<String, String> GROUPED_FIELDS =
      Map.of(
          "involvedObject",
          "regarding",
          "message",
          "note",
          "source",
          "deprecatedSource",
          "count",
          "deprecatedCount",
          "firstTimestamp",
          "deprecatedFirstTimestamp",
          "lastTimestamp",
          "deprecatedLastTimestamp");

  List<Resource> list(Kind kind) {
    return switch (kind) {
      case DAEMON_SET, NETWORK_POLICY, LIMIT_RANGE -> List.of();
      case ENDPOINT_SLICE -> new EndpointSlices(store, times).list();
      case SERVICE_ACCOUNT -> store.all(Namespace.class).stream().map(this::account).toList();
      case EVENT -> events();
      case GROUPED_EVENT -> events().stream().map(ClusterObjects::grouped).toList();
      case REVISION -> store.all(StatefulSet.class).stream().flatMap(this::revisions).toList();
      case ENDPOINTS -> store.all(Service.class).stream().map(this::endpoints).toList();
      case VOLUME ->
          store.all(Claim.class).stream()
              .map(this::volume)
              .sorted(Comparator.comparing(Resource::name))
              .toList();
      default ->
          store.all().stream()
              .filter(each -> Kind.of(each.key().kind()) == kind)
              .map(this::resource)
              .toList();
    };
  }

  Resource resource(ApiObject<?> object) {
    Map<String, Object> body = Trees.copy(object.manifest().tree());
    body.put("metadata", metadata(object));
    Map<String, Object> spec = Trees.copy(body.get("spec"));
    spec.remove("taints");
    spec.putAll(assigned(object));
    body.computeIfPresent("spec", (key, given) -> spec);
    body.putAll(map("status", new Statuses(store, times).of(object)));
    return new Resource(Kind.of(object.key().kind()), object.name(), body, List.of(object.name()))
        .row(new Rows(times).of(object).toArray());
  }

  private Map<String, Object> metadata(ApiObject<?> object) {
    Map<String, Object> metadata = Trees.copy(object.manifest().get("metadata"));
    metadata.putAll(
        map(
            "annotations", annotations(object),
            "uid", object.uid(),
            "creationTimestamp", times.time(object.createdNanos()),
            "deletionTimestamp", times.time(object.deletionNanos()),
            "generation",
                Optional.of(object.generation())
                    .filter(each -> object instanceof Templated && !object.isMirror()),
            "ownerReferences", object.owner().stream().map(ClusterObjects::reference).toList()));
    return metadata;
  }

  /** A deployment also shows its latest revision. */
  static Map<String, String> annotations(ApiObject<?> object) {
    Map<String, String> all = new TreeMap<>(object.annotations());
    object.dependents(ReplicaSet.class).stream()
        .mapToInt(ReplicaSet::revision)
        .max()
        .ifPresent(number -> all.put(ReplicaSet.REVISION, Integer.toString(number)));
    return all;
  }

  static Map<String, Object> reference(ApiObject<?> owner) {
    ObjectKind kind = owner.key().kind();
    return map(
        "apiVersion",
        kind.apiVersion(),
        "kind",
        kind.title(),
        "name",
        owner.name(),
        "uid",
        owner.uid(),
        "controller",
        true);
  }

  /** The fields of a specification that the cluster fills in. */
  private static Map<String, Object> assigned(ApiObject<?> object) {
    if (object instanceof Pod pod) {
      return map(
          "nodeName",
          Statuses.unlessEmpty(pod.node()),
          "tolerations",
          pod.spec().constraints().tolerations().stream()
              .filter(each -> !pod.isMirror())
              .map(ClusterObjects::toleration)
              .toList());
    }
    if (object instanceof Node node) {
      return map("taints", node.taints().stream().map(ClusterObjects::taint).toList());
    }
    if (object instanceof Service service) {
      return map("clusterIP", service.clusterIp());
    }
    return object instanceof Claim claim ? map("volumeName", claim.volumeName()) : Map.of();
  }

  static Map<String, Object> taint(Taint each) {
    return map(
        "key", each.key(), "value", Statuses.unlessEmpty(each.value()), "effect", each.effect());
  }

  private static Map<String, Object> toleration(Constraints.Toleration each) {
    return map(
        "key", Statuses.unlessEmpty(each.key()),
        "operator", each.value().isEmpty() ? "Exists" : "Equal",
        "value", each.value().flatMap(Statuses::unlessEmpty),
        "effect", Statuses.unlessEmpty(each.effect()),
        "tolerationSeconds",
            each.nanos().stream().mapToObj(nanos -> nanos / SimTime.SECOND).findFirst());
  }

  private Resource derived(Kind kind, String namespace, String name, long createdNanos) {
    return Resource.of(kind, namespace, name, times.time(createdNanos));
  }

  private Resource endpoints(Service service) {
    List<Pod> waiting =
        store.inNamespace(Pod.class, service.namespace()).stream()
            .filter(pod -> service.selects(pod) && pod.isActive() && !pod.isReady())
            .toList();
    List<?> ports =
        Stream.concat(service.endpoints().stream(), waiting.stream())
            .flatMap(
                pod -> service.spec().ports().stream().flatMap(port -> portOf(pod, port).stream()))
            .distinct()
            .map(number -> map("port", Long.valueOf(number), "protocol", "TCP"))
            .toList();
    Map<String, Object> subset =
        map("addresses", addresses(service.endpoints()), "notReadyAddresses", addresses(waiting));
    if (!subset.isEmpty()) {
      subset.putAll(map("ports", ports));
    }
    return derived(Kind.ENDPOINTS, service.namespace(), service.name(), service.createdNanos())
        .set("metadata.labels", service.labels())
        .set("subsets", subset.isEmpty() ? List.of() : List.of(subset))
        .row(
            service.name(),
            service.endpoints().isEmpty() && !waiting.isEmpty()
                ? ""
                : Rows.addresses(targets(service, service.spec().ports())),
            times.age(service.createdNanos()));
  }

  /** The addresses to which a service sends the traffic of some ports. */
  static List<String> targets(Service service, List<Service.Port> ports) {
    return ports.isEmpty()
        ? service.endpoints().stream().map(Rows::ip).toList()
        : ports.stream()
            .flatMap(
                port ->
                    service.endpoints().stream()
                        .flatMap(
                            pod ->
                                portOf(pod, port)
                                    .map(number -> Rows.ip(pod) + ":" + number)
                                    .stream()))
            .toList();
  }

  static Optional<String> portOf(Pod pod, Service.Port port) {
    return pod.spec().containers().stream()
        .map(each -> each.portNumber(port.target()))
        .filter(each -> each.matches("\\d{1,5}"))
        .findFirst();
  }

  private static List<Map<String, Object>> addresses(List<Pod> pods) {
    return pods.stream()
        .filter(pod -> pod.status().sandbox().isPresent())
        .map(
            pod ->
                map(
                    "ip",
                    Rows.ip(pod),
                    "nodeName",
                    pod.node(),
                    "targetRef",
                    map("kind", "Pod", "name", pod.name(), "namespace", pod.namespace())))
        .toList();
  }

  private Resource account(Namespace namespace) {
    return derived(Kind.SERVICE_ACCOUNT, namespace.name(), "default", namespace.createdNanos())
        .row("default", 0, times.age(namespace.createdNanos()));
  }

  private Resource volume(Claim claim) {
    Claim.Spec spec = claim.spec();
    String capacity = Quantity.bytes(spec.capacityBytes());
    return derived(Kind.VOLUME, "", claim.volumeName(), claim.createdNanos())
        .set("spec.accessModes", spec.accessModes())
        .set("spec.capacity.storage", capacity)
        .set("spec.claimRef", map("namespace", claim.namespace(), "name", claim.name()))
        .set("spec.local.path", claim.local().map(Claim.LocalVolume::path))
        .set("spec.persistentVolumeReclaimPolicy", "Delete")
        .set("spec.storageClassName", spec.storageClass())
        .set("status.phase", "Bound")
        .row(
            claim.volumeName(),
            capacity,
            Rows.accessModes(claim),
            "Delete",
            "Bound",
            claim.namespace() + "/" + claim.name())
        .row(spec.storageClass(), "<unset>", "", times.age(claim.createdNanos()), "Filesystem");
  }

  /** Each holds the patch that returns a stateful set to its template. */
  private Stream<Resource> revisions(StatefulSet set) {
    return set.history().stream()
        .map(
            each ->
                Resource.of(Kind.REVISION, set.namespace(), each.name(), "")
                    .set("metadata.labels", each.template().labels())
                    .set(
                        "metadata.annotations",
                        map(Deployment.CHANGE_CAUSE, Statuses.unlessEmpty(each.changeCause())))
                    .set("metadata.ownerReferences", List.of(reference(set)))
                    .set(
                        "data.spec.template",
                        Trees.with(each.template().tree(), List.of("$patch"), "replace"))
                    .set("revision", each.number())
                    .row(each.name(), ApiClient.reference(set.key()), each.number(), Rows.UNKNOWN));
  }

  /** Their names sort them by object, and then by their first occurrence. */
  private List<Resource> events() {
    return store.events().list().stream()
        .sorted(
            Comparator.comparing((Events.Entry each) -> namespace(each.event()))
                .thenComparing(each -> each.event().object().name() + ".")
                .thenComparingLong(Events.Entry::firstNanos))
        .map(this::event)
        .toList();
  }

  /** The same event with the field names of its own API group, which k9s reads. */
  private static Resource grouped(Resource event) {
    Map<String, Object> body = new TreeMap<>();
    event
        .body()
        .forEach((field, value) -> body.put(GROUPED_FIELDS.getOrDefault(field, field), value));
    body.put("apiVersion", Kind.GROUPED_EVENT.apiVersion());
    return new Resource(Kind.GROUPED_EVENT, event.name(), body, event.cells());
  }

  private static String namespace(Event event) {
    return event.object().kind().isNamespaced() ? event.object().namespace() : Namespace.DEFAULT;
  }

  Resource event(Events.Entry entry) {
    Event event = entry.event();
    ObjectKey object = event.object();
    String name =
        "%s.%x%08x"
            .formatted(
                object.name(),
                store.secondsAt(entry.firstNanos()),
                (event.reason() + event.message()).hashCode());
    return derived(Kind.EVENT, namespace(event), name, entry.firstNanos())
        .set("type", event.type())
        .set("reason", event.reason())
        .set("message", event.message())
        .set("count", entry.count())
        .set("source.component", event.source())
        .set("firstTimestamp", times.time(entry.firstNanos()))
        .set("lastTimestamp", times.time(entry.lastNanos()))
        .set(
            "involvedObject",
            map(
                "apiVersion",
                object.kind().apiVersion(),
                "kind",
                object.kind().title(),
                "name",
                object.name(),
                "uid",
                store.find(object).map(ApiObject::uid),
                "namespace",
                Statuses.unlessEmpty(object.namespace())))
        .row(times.age(entry.lastNanos()), event.type(), event.reason(), object, event.message())
        .row(event.source(), times.age(entry.firstNanos()), entry.count(), name);
  }
}
