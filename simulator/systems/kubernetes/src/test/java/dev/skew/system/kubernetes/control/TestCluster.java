package dev.skew.system.kubernetes.control;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.YamlData;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.Events;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A control plane whose nodes have 4 CPUs. In place of kubelets, a test decides when pods start and
 * end.
 */
final class TestCluster {

  static final String CONTAINER = "{ name: main, image: 'app:v1' }";

  final ObjectStore store = new ObjectStore(0, new Seed(1).random());
  final ApiServer api = new ApiServer(store);

  /** The CPU usage of the pods that have a measurement, in thousandths. */
  final Map<Pod, Long> usage = new HashMap<>();

  private final ControlPlane control =
      new ControlPlane(
          api, pod -> Optional.ofNullable(usage.get(pod)).map(cpu -> new Resources(cpu, 0)));
  private final Set<String> lost = new HashSet<>();

  TestCluster() {
    this("a", "a", "a");
  }

  /** Has the nodes {@code node-0} and so on, one for each zone given. */
  TestCluster(String... zones) {
    apply("{ kind: Namespace, metadata: { name: default } }");
    for (int i = 0; i < zones.length; i++) {
      String name = "node-" + i;
      Map<String, String> labels = Map.of(Node.HOSTNAME, name, Node.ZONE, zones[i]);
      Node node =
          (Node) api.create(Manifest.of(ObjectKey.ofNode(name), labels, Map.of(), Map.of()), null);
      Resources size = new Resources(4_000, 16L << 30);
      node.setStatus(new Node.Status("", size, size, 110));
      node.setCondition(Condition.READY, true, "", "");
    }
  }

  ApiObject<?> apply(String manifest) {
    ApiObject<?> object = api.put(Manifest.read(YamlData.parse(manifest), Namespace.DEFAULT));
    control.sync();
    return object;
  }

  /** Creates a workload whose pods have the label {@code app: NAME}. */
  ApiObject<?> workload(String kind, String name, String spec, String podSpec) {
    return apply(
        """
        { kind: %s, metadata: { name: %s }, spec: { selector: { matchLabels: { app: %<s } },
          template: { metadata: { labels: { app: %<s } }, spec: { %s } }, %s } }
        """
            .formatted(
                kind,
                name,
                podSpec.contains("containers:")
                    ? podSpec
                    : "containers: [" + CONTAINER + "], " + podSpec,
                spec));
  }

  Deployment deployment(String name, String spec, String podSpec) {
    return (Deployment) workload("Deployment", name, spec, podSpec);
  }

  /** The containers of a pod that requests this much CPU. */
  static String requesting(String cpu) {
    return "containers: [{ name: main, image: 'app:v1', resources: { requests: { cpu: %s } } }]"
        .formatted(cpu);
  }

  void patch(ApiObject<?> object, String patch) {
    edit(object, manifest -> manifest.patched(YamlData.parse(patch)));
  }

  void scale(ApiObject<?> workload, int replicas) {
    edit(workload, manifest -> Edits.scale(manifest, replicas));
  }

  void release(ApiObject<?> workload, String tag) {
    edit(workload, manifest -> Edits.container(manifest, "main", Map.of("image", "app:" + tag)));
  }

  private void edit(ApiObject<?> object, UnaryOperator<Manifest> change) {
    api.put(change.apply(object.manifest()));
    control.sync();
  }

  void delete(ApiObject<?> object) {
    api.delete(object);
    control.sync();
  }

  Node node(int index) {
    return store.find(Node.class, ObjectKey.ofNode("node-" + index)).orElseThrow();
  }

  /** Stops the renewal of these nodes' leases. */
  void lose(int... indexes) {
    Arrays.stream(indexes).forEach(index -> lost.add("node-" + index));
  }

  void sleep(int seconds) {
    for (int i = 0; i < seconds; i++) {
      store.setTime(store.nowNanos() + SimTime.SECOND);
      store.all(Node.class).stream()
          .filter(node -> !lost.contains(node.name()))
          .forEach(node -> node.renewLease(store.nowNanos()));
      control.onSecond();
    }
  }

  /** Oldest first. */
  List<Pod> pods() {
    return store.all(Pod.class).stream().sorted(Comparator.comparing(Pod::serial)).toList();
  }

  List<Pod> activePods() {
    return pods().stream().filter(Pod::isActive).toList();
  }

  /**
   * Removes the terminating pods, and starts the scheduled ones unless their tag is {@code bad}.
   */
  void step() {
    List<Pod> pods = pods();
    pods.stream().filter(Pod::isTerminating).forEach(store::remove);
    pods.stream()
        .filter(pod -> pod.isActive() && !pod.node().isEmpty() && !pod.isReady())
        .filter(pod -> !pod.spec().containers().get(0).tag().equals("bad"))
        .forEach(pod -> report(pod, Pod.Phase.RUNNING, 0));
    control.sync();
  }

  /** Steps until nothing changes. */
  void settle() {
    for (long version = -1; version != store.version(); ) {
      version = store.version();
      step();
    }
  }

  void set(Pod pod, Pod.Phase phase, int restarts) {
    report(pod, phase, restarts);
    control.sync();
  }

  private void report(Pod pod, Pod.Phase phase, int restarts) {
    boolean isReady = phase == Pod.Phase.RUNNING;
    ContainerStatus container =
        new ContainerStatus(
            "main",
            new ContainerStatus.Running(store.nowNanos()),
            Optional.empty(),
            restarts,
            isReady,
            isReady);
    Pod.Sandbox sandbox = new Pod.Sandbox(new NodeId(0, pod.name()), "", store.nowNanos());
    pod.setStatus(new Pod.Status(phase, "", "", Optional.of(sandbox), List.of(container)));
    pod.setCondition(Condition.READY, isReady, "", "");
  }

  /** The messages of the events with a reason, in the order of their last occurrence. */
  List<String> messages(String reason) {
    return store.events().list().stream()
        .map(Events.Entry::event)
        .filter(event -> event.reason().equals(reason))
        .map(Event::message)
        .toList();
  }

  static String reason(ApiObject<?> object, String condition) {
    return object.condition(condition).map(Condition::reason).orElse("");
  }
}
