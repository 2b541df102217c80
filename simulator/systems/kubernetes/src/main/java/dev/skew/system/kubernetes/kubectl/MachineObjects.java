package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.monitor.KubeEvents;
import dev.skew.rehearse.monitor.KubeNode;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Taint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Mirrors the machines of the {@link KubernetesApi} as the objects of a cluster, so that the same
 * code shows both. No controller runs on the result, and changing it has no effect.
 */
final class MachineObjects {

  static final String VERSION = "v1.31.4";

  private MachineObjects() {}

  /** A new store with the current state. */
  static ObjectStore snapshot(Hosts hosts) {
    KubernetesApi api = hosts.premises().kubernetes();
    long nowNanos = hosts.premises().nowNanos();
    List<KubeEvents.Event> events = api.events().list(nowNanos);
    ObjectStore store = new ObjectStore(0, new Seed(0).random());
    store.setTime(ObjectStore.UNKNOWN_NANOS); // machines do not record when a condition changed
    ObjectKey namespace = key(ObjectKind.NAMESPACE, KubernetesApi.NAMESPACE);
    store.mirror(Manifest.of(namespace, Map.of(), Map.of(), Map.of()), null, 0);
    api.nodes().forEach(each -> addNode(store, each));
    Workload.all(hosts).forEach(each -> new WorkloadObjects(store, each, events).add());
    for (KubeEvents.Event each : events) {
      store.setTime(each.atNanos());
      store.events().add(event(each));
    }
    store.setTime(nowNanos);
    return store;
  }

  static ObjectKey key(ObjectKind kind, String name) {
    return new ObjectKey(kind, KubernetesApi.NAMESPACE, name);
  }

  private static void addNode(ObjectStore store, KubeNode machine) {
    String name = machine.id().name();
    Map<String, String> labels =
        Map.ofEntries(
            Map.entry("app", machine.role()),
            Map.entry(Node.HOSTNAME, name),
            Map.entry("topology.kubernetes.io/region", machine.region()),
            Map.entry(Rows.ROLE_LABEL + machine.role(), ""));
    Object spec = machine.isUnschedulable() ? map("unschedulable", true) : map();
    Manifest manifest = Manifest.of(ObjectKey.ofNode(name), new TreeMap<>(labels), Map.of(), spec);
    Node node = (Node) store.mirror(manifest, null, 0);
    node.renewLease(ObjectStore.UNKNOWN_NANOS);
    node.setStatus(
        new Node.Status(
            KubeNode.address(machine.id()),
            amounts(machine.capacity()),
            amounts(machine.allocatable()),
            machine.capacity().pods()));
    node.setConditionTaints(
        Stream.of(KubeNode.Taint.values())
            .filter(machine::has)
            .map(each -> new Taint(each.key(), "", each.effect()))
            .toList());
    for (KubeNode.Condition each : KubeNode.Condition.values()) {
      KubeNode.Status status = machine.status(each);
      node.setCondition(
          each.label(), Condition.Status.valueOf(status.name()), reason(each, status), "");
    }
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

  private static Resources amounts(KubeNode.Resources amount) {
    return new Resources(amount.cores() * 1000L, amount.memoryBytes());
  }

  private static Event event(KubeEvents.Event event) {
    KubeEvents.Cause cause = event.cause();
    ObjectKind kind = kindOf(cause);
    String source =
        switch (cause) {
          case SCALED_UP, SCALED_DOWN -> "deployment-controller";
          case NODE_NOT_READY, POD_NODE_NOT_READY -> "node-controller";
          case EVICTED -> "taint-eviction-controller";
          default -> "kubelet";
        };
    boolean isWarning = cause.type().equals("Warning");
    return new Event(key(kind, event.name()), isWarning, cause.reason(), source, event.message());
  }

  private static ObjectKind kindOf(KubeEvents.Cause cause) {
    if (cause.isOfDeployment()) {
      return ObjectKind.DEPLOYMENT;
    }
    return cause.isOfPod() ? ObjectKind.POD : ObjectKind.NODE;
  }
}
