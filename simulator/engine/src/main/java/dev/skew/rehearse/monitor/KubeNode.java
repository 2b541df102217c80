package dev.skew.rehearse.monitor;

import static dev.skew.kernel.SimTime.MINUTE;
import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.host.Filesystem;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeAddresses;
import dev.skew.world.topology.NodeId;

/**
 * A Node object, as its kubelet and the node lifecycle controller maintain it with the defaults of
 * Kubernetes 1.31.
 */
public final class KubeNode {

  /** The period of the kubelet's lease and of its checks for pressure. */
  private static final long HEARTBEAT_NANOS = 10 * SECOND;

  private static final long MONITOR_PERIOD_NANOS = 5 * SECOND;
  private static final long GRACE_PERIOD_NANOS = 40 * SECOND;

  /** How long a pod tolerates an unreachable node. */
  private static final long TOLERATION_NANOS = 5 * MINUTE;

  /** The kubelet's {@code evictionPressureTransitionPeriod}. */
  private static final long PRESSURE_HOLD_NANOS = 5 * MINUTE;

  /** Its hard eviction thresholds. */
  private static final long MIN_MEMORY_BYTES = 100L << 20;

  private static final double MIN_DISK_FRACTION = 0.10;
  private static final double MIN_INODE_FRACTION = 0.05;

  private static final int MAX_PODS = 110;

  /** The conditions that can change here. */
  public enum Condition {
    MEMORY_PRESSURE("MemoryPressure"),
    DISK_PRESSURE("DiskPressure"),
    READY("Ready");

    private final String label;

    Condition(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /** The status of a condition. */
  public enum Status {
    TRUE("True"),
    FALSE("False"),
    UNKNOWN("Unknown");

    private final String label;

    Status(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    static Status of(boolean holds) {
      return holds ? TRUE : FALSE;
    }
  }

  /** The taints that Kubernetes derives from conditions and cordons. */
  public enum Taint {
    UNREACHABLE_NO_EXECUTE("unreachable", "NoExecute"),
    UNREACHABLE("unreachable", "NoSchedule"),
    MEMORY_PRESSURE("memory-pressure", "NoSchedule"),
    DISK_PRESSURE("disk-pressure", "NoSchedule"),
    UNSCHEDULABLE("unschedulable", "NoSchedule");

    private static final String PREFIX = "node.kubernetes.io/";

    private final String key;
    private final String effect;

    Taint(String key, String effect) {
      this.key = PREFIX + key;
      this.effect = effect;
    }

    public String key() {
      return key;
    }

    public String effect() {
      return effect;
    }
  }

  /** An amount of resources. */
  public record Resources(int cores, long memoryBytes, int pods) {}

  private final Topology.Node machine;
  private final Cluster cluster;
  private final OperatingSystem host;
  private final KubePod pod;
  private long bootNanos;
  private long heartbeatNanos;
  private long unreachableNanos;
  private boolean isUnreachable;
  private long memoryPressureUntilNanos;
  private long diskPressureUntilNanos;

  KubeNode(Topology.Node machine, Cluster cluster) {
    this.machine = machine;
    this.cluster = cluster;
    this.host = cluster.operatingSystem(machine.id());
    this.pod = new KubePod(machine, cluster.scenario().model());
  }

  public NodeId id() {
    return machine.id();
  }

  public String role() {
    return machine.roleName();
  }

  public String region() {
    return machine.region().name();
  }

  /** The address of a machine. */
  public static String address(NodeId node) {
    return NodeAddresses.ofMachine(node);
  }

  public Status status(Condition condition) {
    if (isUnreachable) {
      return Status.UNKNOWN;
    }
    return Status.of(
        switch (condition) {
          case MEMORY_PRESSURE -> heartbeatNanos < memoryPressureUntilNanos;
          case DISK_PRESSURE -> heartbeatNanos < diskPressureUntilNanos;
          case READY -> true;
        });
  }

  /** A cordon is written to the API server, so it is visible immediately. */
  public boolean isUnschedulable() {
    return cluster.isCordoned(machine.id());
  }

  public boolean has(Taint taint) {
    return switch (taint) {
      case UNREACHABLE, UNREACHABLE_NO_EXECUTE -> isUnreachable;
      case MEMORY_PRESSURE -> status(Condition.MEMORY_PRESSURE) == Status.TRUE;
      case DISK_PRESSURE -> status(Condition.DISK_PRESSURE) == Status.TRUE;
      case UNSCHEDULABLE -> isUnschedulable();
    };
  }

  public Resources capacity() {
    return new Resources(host.spec().cores(), host.spec().memoryBytes(), MAX_PODS);
  }

  /** The capacity minus the eviction threshold. */
  public Resources allocatable() {
    return new Resources(
        host.spec().cores(), host.spec().memoryBytes() - MIN_MEMORY_BYTES, MAX_PODS);
  }

  /** Its pod, which does not exist while the node is a spare. */
  public KubePod pod() {
    return pod;
  }

  /** Called at every whole second. */
  void sync(long nowNanos) {
    NodeHandle server = host.server();
    pod.setDesired(!cluster.isOutside(machine.id()), server, nowNanos);
    if (server.isPowered()) {
      boolean isRebooted = server.poweredNanos() > bootNanos;
      bootNanos = server.poweredNanos();
      if (isRebooted || nowNanos % HEARTBEAT_NANOS == 0) {
        heartbeat(nowNanos, isRebooted);
      }
      pod.report(server, isRebooted, nowNanos);
    } else if (!isUnreachable) {
      if (nowNanos % MONITOR_PERIOD_NANOS == 0 && nowNanos - heartbeatNanos > GRACE_PERIOD_NANOS) {
        isUnreachable = true;
        unreachableNanos = nowNanos;
        pod.onNodeLost();
      }
    } else if (nowNanos - unreachableNanos == TOLERATION_NANOS) {
      pod.evict(nowNanos);
    }
  }

  private void heartbeat(long nowNanos, boolean isRebooted) {
    heartbeatNanos = nowNanos;
    isUnreachable = false;
    if (isRebooted) {
      memoryPressureUntilNanos = 0;
      diskPressureUntilNanos = 0;
    }
    if (host.memory().availableBytes() < MIN_MEMORY_BYTES) {
      memoryPressureUntilNanos = nowNanos + PRESSURE_HOLD_NANOS;
    }
    Filesystem root = host.storage().filesystems().get(0);
    if (root.availableBytes() < MIN_DISK_FRACTION * root.sizeBytes()
        || root.freeInodes() < MIN_INODE_FRACTION * root.inodes()) {
      diskPressureUntilNanos = nowNanos + PRESSURE_HOLD_NANOS;
    }
  }
}
