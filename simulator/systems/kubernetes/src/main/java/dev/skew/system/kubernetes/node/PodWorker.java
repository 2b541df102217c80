package dev.skew.system.kubernetes.node;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.rehearse.placement.Programs;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A pod on its node. */
public final class PodWorker {
  private static final String SOURCE = "kubelet";

  /** The grace period of a pod that was evicted or deleted by force. */
  private static final long MIN_GRACE_NANOS = SimTime.SECOND;

  private static final long MOUNT_RETRY_NANOS = 10 * SimTime.SECOND;

  private final Kubelet kubelet;
  private final Pod pod;
  private final Pod.Sandbox sandbox;
  private final List<ContainerWorker> containers;
  private @Nullable PodServer server;
  private @Nullable Container serverContainer;
  private @Nullable Volume volume;
  private long mountNanos;
  private boolean isMounted;
  private boolean isDeleted;
  private boolean isStopped;
  private String eviction = "";
  private double cpuSeconds;
  private @Nullable Resources usage;

  PodWorker(Kubelet kubelet, Pod pod, String ip) {
    this.kubelet = kubelet;
    this.pod = pod;
    this.containers =
        pod.spec().containers().stream().map(each -> new ContainerWorker(this, each)).toList();
    String role = kubelet.machine().roleName();
    for (Container each : pod.spec().containers()) {
      Programs provider = services().providers().get(each.program());
      if (provider != null && serverContainer == null) {
        serverContainer = each;
        role = provider.role();
      }
    }
    this.sandbox =
        new Pod.Sandbox(
            services().cluster().guests().add(pod.name(), kubelet.machine().id(), role),
            ip,
            nowNanos());
    services().cluster().guests().setIp(sandbox.address(), ip);
    Container main = serverContainer == null ? pod.spec().containers().get(0) : serverContainer;
    services()
        .cluster()
        .guests()
        .forward(sandbox.address(), services().registry().servedPort(main));
    this.mountNanos = nowNanos() + (services().isBeforeRun() ? 0 : SimTime.SECOND);
  }

  public Pod pod() {
    return pod;
  }

  public NodeId address() {
    return sandbox.address();
  }

  public List<ContainerWorker> containers() {
    return containers;
  }

  /** The container that runs the server of another system. A pod has at most one. */
  public Optional<Container> serverContainer() {
    return Optional.ofNullable(serverContainer);
  }

  /** That server, from its first start until the pod stops. Its actor is that of the node. */
  public Optional<Cluster.Host> server() {
    return Optional.ofNullable(server).map(each -> each.host);
  }

  public boolean isMounted() {
    return isMounted && !isStopped;
  }

  /** The mean CPU usage and the memory of the last measurement. */
  public Optional<Resources> usage() {
    return Optional.ofNullable(usage);
  }

  /** The working set of its running containers. */
  public long memoryBytes() {
    return containers.stream()
        .flatMap(each -> each.process().stream())
        .mapToLong(ContainerProcess::memoryBytes)
        .sum();
  }

  void measure(long periodNanos) {
    List<ContainerProcess> running =
        containers.stream().flatMap(each -> each.process().stream()).toList();
    double total = running.stream().mapToDouble(each -> each.cgroup().cpuSeconds()).sum();
    boolean isComplete =
        running.size() == containers.size()
            && running.stream().allMatch(each -> nowNanos() - each.startedNanos() >= periodNanos);
    usage =
        isComplete
            ? new Resources(Math.round((total - cpuSeconds) * 1e12 / periodNanos), memoryBytes())
            : null;
    cpuSeconds = total;
  }

  /**
   * The kubelet's step.
   *
   * @param isConnected whether it reaches the API server
   */
  void sync(boolean isConnected) {
    isDeleted |= isConnected && (pod.isTerminating() || !pod.exists());
    if (!isStopped && (isDeleted || !eviction.isEmpty())) {
      stop();
    } else if (!isStopped && (isMounted || (isConnected && mount()))) {
      containers.forEach(ContainerWorker::sync);
      if (containers.stream().allMatch(ContainerWorker::isDone)) {
        stop();
      }
    }
    if (isConnected && pod.exists()) {
      if (isDeleted && isStopped) {
        services().store().remove(pod);
      } else if (!isStopped || !pod.hasEnded()) { // the status of an ended pod is final
        reportStatus();
      }
    }
  }

  private boolean mount() {
    if (nowNanos() < mountNanos) {
      return false;
    }
    mountNanos = nowNanos() + MOUNT_RETRY_NANOS;
    for (Map.Entry<String, Container.Reference> each : pod.spec().volumes().entrySet()) {
      Container.Reference source = each.getValue();
      ApiObject<?> object =
          services().store().find(pod.key().sibling(source.kind(), source.name())).orElse(null);
      if (object == null && !source.isOptional()) {
        warn(
            "FailedMount",
            "MountVolume.SetUp failed for volume \"%s\" : %s"
                .formatted(each.getKey(), Environment.notFound(source)));
        return false;
      }
      if (object instanceof Claim claim) {
        Volume mounted = services().volumes().of(claim);
        volume = volume == null ? mounted : volume;
      }
    }
    if (volume != null && services().isBeforeRun()) {
      long stored =
          services()
              .registry()
              .find(pod.spec().containers().get(0))
              .map(ImageSpec::storedBytes)
              .orElse(0L);
      volume.add(Math.max(0, stored - volume.usedBytes()), 0);
    }
    isMounted = true;
    return true;
  }

  private void stop() {
    long graceNanos =
        pod.exists() && eviction.isEmpty()
            ? Math.max(MIN_GRACE_NANOS, pod.deletionNanos().orElse(0) - nowNanos())
            : MIN_GRACE_NANOS;
    isStopped = true;
    for (ContainerWorker container : containers) {
      isStopped &= container.stop(graceNanos);
    }
    if (isStopped && server != null) {
      server.remove();
      server = null;
    }
  }

  void evict(String message) {
    eviction = message;
    warn("Evicted", message);
  }

  /** Whether it runs, or will. */
  boolean isActive() {
    return !isStopped && !isDeleted && eviction.isEmpty();
  }

  /** Whether nothing of it is left on the node or in the API server. */
  boolean isGone() {
    return isStopped && !pod.exists();
  }

  private void reportStatus() {
    List<ContainerStatus> statuses = containers.stream().map(ContainerWorker::status).toList();
    boolean isEvicted = isStopped && !eviction.isEmpty();
    pod.setStatus(
        new Pod.Status(
            phase(),
            isEvicted ? "Evicted" : "",
            isEvicted ? eviction : "",
            Optional.of(sandbox),
            statuses));
    String unready =
        statuses.stream()
            .filter(each -> !each.isReady())
            .map(ContainerStatus::name)
            .collect(Collectors.joining(" "));
    String reason = unready.isEmpty() ? "" : "ContainersNotReady";
    if (pod.hasEnded()) {
      reason = pod.status().phase() == Pod.Phase.SUCCEEDED ? "PodCompleted" : "PodFailed";
    }
    String message =
        unready.isEmpty() || pod.hasEnded()
            ? ""
            : "containers with unready status: [" + unready + "]";
    pod.setCondition(Condition.READY, unready.isEmpty(), reason, message);
    pod.setCondition(Pod.CONTAINERS_READY, unready.isEmpty(), reason, message);
  }

  private Pod.Phase phase() {
    if (isStopped) {
      return eviction.isEmpty() && containers.stream().allMatch(ContainerWorker::hasSucceeded)
          ? Pod.Phase.SUCCEEDED
          : Pod.Phase.FAILED;
    }
    return containers.stream().allMatch(ContainerWorker::hasRun)
        ? Pod.Phase.RUNNING
        : Pod.Phase.PENDING;
  }

  /** The server that a container runs; null for a generic program. */
  @Nullable PodServer serverOf(Container container, ImageSpec image) {
    if (!container.equals(serverContainer)) {
      return null;
    }
    if (server == null) {
      server = new PodServer(services(), kubelet.machine(), address(), container, image);
    }
    return server;
  }

  /** The volume to which a container writes. The first container writes to the first claim. */
  @Nullable Volume volume(Container container) {
    return volume != null && container.name().equals(pod.spec().containers().get(0).name())
        ? volume
        : null;
  }

  NodeServices services() {
    return kubelet.services();
  }

  long nowNanos() {
    return services().store().nowNanos();
  }

  /** When the kubelet accepted it. */
  long startNanos() {
    return sandbox.startNanos();
  }

  String ip() {
    return sandbox.ip();
  }

  int nodeCores() {
    return kubelet.host().spec().cores();
  }

  Set<String> nodeImages() {
    return kubelet.images();
  }

  void report(String reason, String message) {
    services().store().events().normal(pod, SOURCE, reason, message);
  }

  void warn(String reason, String message) {
    services().store().events().warning(pod, SOURCE, reason, message);
  }

  void log(Container container, LogLine.Level level, String message) {
    trace(new PodLogged(address(), container.name(), level, message));
  }

  void trace(TraceEvent event) {
    if (!services().isBeforeRun()) {
      services().cluster().trace().record(event);
    }
  }
}
