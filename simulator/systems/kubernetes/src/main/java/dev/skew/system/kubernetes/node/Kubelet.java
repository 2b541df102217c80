package dev.skew.system.kubernetes.node;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.host.Tenants;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeAddresses;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The pods of one machine. The kubelet is that machine's server: while it is stopped, containers
 * continue to run, but none is probed or started and nothing is reported.
 */
public final class Kubelet implements Tenants {
  private static final String SOURCE = "kubelet";

  /** The period of its lease, and of its checks for pressure. */
  private static final long HEARTBEAT_NANOS = 10 * SimTime.SECOND;

  /** The resolution of metrics-server. */
  private static final long MEASUREMENT_NANOS = 15 * SimTime.SECOND;

  private final NodeServices services;
  private final Topology.Node machine;
  private final OperatingSystem host;
  private final int maxPods;
  private final Map<Pod, PodWorker> workers = new LinkedHashMap<>();
  private final Set<String> images = new HashSet<>(); // never iterated
  private EvictionManager eviction = new EvictionManager();
  private long poweredNanos;
  private int incarnation = -1;
  private boolean isRegistered;
  private int podCount;

  public Kubelet(NodeServices services, Topology.Node machine, int maxPods) {
    this.services = services;
    this.machine = machine;
    this.host = services.cluster().operatingSystem(machine.id());
    this.maxPods = maxPods;
  }

  public Topology.Node machine() {
    return machine;
  }

  public OperatingSystem host() {
    return host;
  }

  /** Its pods in the order of their arrival, including those that have ended. */
  public Collection<PodWorker> workers() {
    return Collections.unmodifiableCollection(workers.values());
  }

  public Optional<PodWorker> worker(Pod pod) {
    return Optional.ofNullable(workers.get(pod));
  }

  /** The number of pods that its current process has evicted, by signal. */
  public Map<String, Long> evictions() {
    return eviction.evictions();
  }

  /** Whether its process is serving. */
  public boolean isRunning() {
    return host.server().isUp() && !host.server().isPaused();
  }

  NodeServices services() {
    return services;
  }

  Set<String> images() {
    return images;
  }

  private List<ContainerProcess> processes() {
    List<ContainerProcess> running = new ArrayList<>();
    for (PodWorker worker : workers.values()) {
      for (ContainerWorker container : worker.containers()) {
        container.process().ifPresent(running::add);
      }
    }
    return running;
  }

  /** Lets one second pass for the containers, which needs no kubelet. */
  public void runContainers() {
    NodeHandle server = host.server();
    boolean isRebooted = server.isPowered() && server.poweredNanos() > poweredNanos;
    poweredNanos = server.poweredNanos();
    if (isRebooted || !server.isPowered()) {
      processes().forEach(each -> each.onPowerLost(isRebooted));
      return;
    }
    processes().forEach(ContainerProcess::onSecond);
    if (ModelFeature.WORK_ON_HOST_CPUS.isIn(services.cluster().scenario().model())) {
      processes().forEach(each -> each.slowDown(server.cpuSlowdown()));
    }
    CpuShares.divide(host.sharedCores(), processes());
    if (services.store().nowNanos() % MEASUREMENT_NANOS == 0) {
      workers.values().forEach(each -> each.measure(MEASUREMENT_NANOS));
    }
  }

  /**
   * One step of the kubelet.
   *
   * @param isConnected whether it reaches the API server
   */
  public void sync(ApiServer api, boolean isConnected) {
    ObjectStore store = services.store();
    if (incarnation != host.server().life()) {
      incarnation = host.server().life();
      eviction = new EvictionManager();
      isRegistered = false;
    }
    boolean isDue = store.nowNanos() % HEARTBEAT_NANOS == 0;
    if (isDue) {
      eviction.sync(store.nowNanos(), host, workers.values());
    }
    if (isConnected) {
      ObjectKey key = ObjectKey.ofNode(machine.id().name());
      if (!isRegistered && store.find(key).isEmpty()) {
        register(api, key);
      }
      isRegistered = true;
      store
          .find(Node.class, key)
          .filter(node -> isDue || !node.is(Condition.READY))
          .ifPresent(this::report);
      for (Pod pod : store.podsOn(key.name())) {
        workers.computeIfAbsent(pod, added -> new PodWorker(this, added, nextIp()));
      }
    }
    workers.values().forEach(each -> each.sync(isConnected));
    workers.values().removeIf(PodWorker::isGone);
  }

  private String nextIp() {
    return "10.244." + machine.id().index() % 256 + "." + (podCount++ % 250 + 2);
  }

  private void register(ApiServer api, ObjectKey key) {
    String region = machine.region().name();
    Map<String, String> labels =
        new TreeMap<>(
            Map.of(
                Node.HOSTNAME,
                key.name(),
                "kubernetes.io/os",
                "linux",
                "topology.kubernetes.io/region",
                region,
                Node.ZONE,
                region));
    Node node = (Node) api.create(Manifest.of(key, labels, Map.of(), Map.of()), null);
    Resources capacity = new Resources(host.spec().cores() * 1000L, host.spec().memoryBytes());
    node.setStatus(
        new Node.Status(
            NodeAddresses.ofMachine(machine.id()),
            capacity,
            new Resources(
                capacity.milliCpu(),
                Math.max(1, capacity.memoryBytes() - EvictionManager.MIN_MEMORY_BYTES)),
            maxPods));
  }

  private void report(Node node) {
    long nowNanos = services.store().nowNanos();
    node.renewLease(Math.max(0, nowNanos));
    boolean lacksMemory = eviction.hasMemoryPressure(nowNanos);
    boolean lacksDisk = eviction.hasDiskPressure(nowNanos);
    report(
        node,
        Node.MEMORY_PRESSURE,
        lacksMemory,
        lacksMemory ? "HasInsufficientMemory" : "HasSufficientMemory",
        lacksMemory ? "has insufficient memory available" : "has sufficient memory available");
    report(
        node,
        Node.DISK_PRESSURE,
        lacksDisk,
        lacksDisk ? "HasDiskPressure" : "HasNoDiskPressure",
        lacksDisk ? "has disk pressure" : "has no disk pressure");
    report(node, Node.PID_PRESSURE, false, "HasSufficientPID", "has sufficient PID available");
    report(node, Condition.READY, true, "Ready", "is posting ready status");
  }

  private void report(Node node, String type, boolean holds, String state, String message) {
    if (node.condition(type)
        .filter(each -> each.status() == Condition.Status.of(holds))
        .isEmpty()) {
      node.setCondition(type, holds, "Kubelet" + state, "kubelet " + message);
      services
          .store()
          .events()
          .normal(
              node,
              SOURCE,
              "Node" + state,
              "Node %s status is now: Node%s".formatted(node.name(), state));
    }
  }

  @Override
  public long residentBytes() {
    return processes().stream().mapToLong(ContainerProcess::memoryBytes).sum();
  }

  @Override
  public double cpuSeconds() {
    return processes().stream().mapToDouble(each -> each.cgroup().lastCores()).sum();
  }

  @Override
  public boolean killLargest(long minBytes) {
    List<ContainerProcess> running = processes();
    Optional<ContainerProcess> victim =
        running.stream().anyMatch(each -> each.memoryBytes() >= minBytes)
            ? running.stream()
                .max(Comparator.comparing(each -> each.oomScore(host.spec().memoryBytes())))
            : Optional.empty();
    victim.ifPresent(ContainerProcess::killForMemory);
    return victim.isPresent();
  }
}
