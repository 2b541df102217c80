package dev.skew.rehearse.monitor;

import static dev.skew.kernel.SimTime.SECOND;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.ServiceUnit;
import dev.skew.world.topology.NodeAddresses;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The Pod object of a machine's server, with one container. A process that fails restarts within
 * its pod. One that is stopped on request gets a new pod of the same name, as in a rollout.
 */
public final class KubePod {

  /** The defaults of a readiness probe. */
  private static final long PROBE_PERIOD_NANOS = 10 * SECOND;

  private static final int FAILURE_THRESHOLD = 3;

  private static final long TERMINATION_GRACE_NANOS = 30 * SECOND;

  /** The state of the container, with the reason for which it waits. */
  public enum State {
    CREATING("ContainerCreating"),
    BACKING_OFF("CrashLoopBackOff"),
    RUNNING(""),
    TERMINATED("");

    private final String waitingReason;

    State(String waitingReason) {
      this.waitingReason = waitingReason;
    }

    public boolean isWaiting() {
      return !waitingReason.isEmpty();
    }

    public String waitingReason() {
      return waitingReason;
    }
  }

  /** How a container ended. */
  public enum Termination {
    FAILED("Error", 1),
    KILLED("Error", 137),
    OOM_KILLED("OOMKilled", 137),
    /** The reason that containerd reports after a reboot. */
    LOST("Unknown", 255);

    private final String reason;
    private final int exitCode;

    Termination(String reason, int exitCode) {
      this.reason = reason;
      this.exitCode = exitCode;
    }

    public String reason() {
      return reason;
    }

    public int exitCode() {
      return exitCode;
    }
  }

  private final Topology.Node machine;
  private final String owner;

  /** Whether a change of its version or variables rolls it out. */
  private final boolean hasReplicaSets;

  private Version version;
  private String revision;
  private boolean exists;
  private long createdNanos;
  private OptionalLong deletionNanos = OptionalLong.empty();
  private State state = State.CREATING;
  private boolean isContainerReady;
  private boolean isNodeLost;
  private int failedProbes;
  private Map<String, String> variables = Map.of();
  private @Nullable Termination newest;
  private @Nullable Termination previous;

  /** The server's process incarnation when the pod was created, and now. */
  private int firstIncarnation;

  private int incarnation;

  KubePod(Topology.Node machine, Model model) {
    this.machine = machine;
    this.owner = machine.id().kind();
    this.hasReplicaSets = isOfDeployment() && model.showsRollouts();
    this.version = machine.version();
    this.revision = nameRevision();
    this.exists = !machine.spare();
  }

  /** Its name, and that of its node. */
  public NodeId id() {
    return machine.id();
  }

  /** The name of its deployment or stateful set: {@code etcd} for {@code etcd-0}. */
  public String owner() {
    return owner;
  }

  /** Whether its owner is a deployment instead of a stateful set. */
  public boolean isOfDeployment() {
    return SystemSchema.of(machine.roleName()).runsServices();
  }

  /** The name of its revision, which is also that of a deployment's replica set. */
  public String revision() {
    return revision;
  }

  public String container() {
    return machine.roleName();
  }

  public String image() {
    return "registry.example/" + container() + ":" + version;
  }

  public String address() {
    return NodeAddresses.ofPod(id());
  }

  public long createdNanos() {
    return createdNanos;
  }

  /** Set once it is evicted. It stays until its kubelet confirms that it has stopped. */
  public OptionalLong deletionNanos() {
    return deletionNanos;
  }

  /** A pod that is always restarted never leaves the phase Running, even on a lost node. */
  public String phase() {
    return state == State.CREATING ? "Pending" : "Running";
  }

  /** The condition Ready, which the node controller clears when the node is lost. */
  public boolean isReady() {
    return isContainerReady && !isNodeLost;
  }

  /** Whether its status is only the last one that its kubelet reported. */
  public boolean isNodeLost() {
    return isNodeLost;
  }

  public boolean isContainerReady() {
    return isContainerReady;
  }

  public State state() {
    return state;
  }

  public int restarts() {
    return incarnation
        - firstIncarnation
        - (state == State.RUNNING || state == State.CREATING ? 0 : 1);
  }

  /** How the container ended, if its state is terminated. */
  public Optional<Termination> termination() {
    return Optional.ofNullable(state == State.TERMINATED ? newest : null);
  }

  /** The container's {@code lastState}. */
  public Optional<Termination> lastTermination() {
    return Optional.ofNullable(state == State.TERMINATED ? previous : newest);
  }

  int failedProbes() {
    return failedProbes;
  }

  boolean hasReplicaSets() {
    return hasReplicaSets;
  }

  boolean exists() {
    return exists;
  }

  Version version() {
    return version;
  }

  /** Creates or removes it when its machine joins or leaves its group. */
  void setDesired(boolean isDesired, NodeHandle server, long nowNanos) {
    if (isDesired && !exists) {
      replace(server, nowNanos);
    }
    exists = isDesired;
  }

  /** The name of the replica set of a deployment's template. */
  public static String replicaSet(String owner, String image, Map<String, String> variables) {
    return owner + "-" + Integer.toHexString(image.hashCode() + variables.hashCode());
  }

  private String nameRevision() {
    return hasReplicaSets
        ? replicaSet(owner, image(), variables)
        : owner + "-" + Integer.toHexString((owner + version).hashCode());
  }

  /** A server whose template has changed in place becomes a new pod; returns whether it has. */
  boolean rollOut(NodeHandle server, Map<String, String> current, long nowNanos) {
    NodeProcess process = server.process();
    Version deployed = process == null ? version : process.deployedVersion().orElse(version);
    if (process == null || (deployed.equals(version) && current.equals(variables))) {
      return false;
    }
    version = deployed;
    variables = current;
    revision = nameRevision();
    replace(server, nowNanos);
    return true;
  }

  void onNodeLost() {
    isNodeLost = true;
  }

  void evict(long nowNanos) {
    deletionNanos = OptionalLong.of(nowNanos + TERMINATION_GRACE_NANOS);
  }

  /** The kubelet reports the container, which it inspects every second. */
  void report(NodeHandle server, boolean isRebooted, long nowNanos) {
    isNodeLost = false;
    if (deletionNanos.isPresent() || (!isRebooted && isBackOffCanceled(server))) {
      replace(server, nowNanos);
    } else if (server.life() != incarnation) {
      onExit(server, isRebooted, nowNanos);
    }
    if (!server.isDown()) {
      state = State.RUNNING;
      probe(server, nowNanos);
    } else if (incarnation != firstIncarnation) {
      state = server.unit().isBackingOff() ? State.BACKING_OFF : State.TERMINATED;
    }
  }

  /** Only an operator's restart stops the unit during a back-off or resets its restart count. */
  private boolean isBackOffCanceled(NodeHandle server) {
    ServiceUnit unit = server.unit();
    return state == State.BACKING_OFF
        && (server.isDown() ? unit.state() == ServiceUnit.State.INACTIVE : unit.restarts() == 0);
  }

  private void onExit(NodeHandle server, boolean isRebooted, long nowNanos) {
    Termination termination =
        switch (server.unit().lastExit().orElse(ServiceUnit.Exit.SIGNAL)) {
          case SUCCESS -> null;
          case EXIT_CODE -> Termination.FAILED;
          case OOM_KILL -> Termination.OOM_KILLED;
          case SIGNAL -> isRebooted ? Termination.LOST : Termination.KILLED;
        };
    if (termination == null) {
      replace(server, nowNanos);
    } else {
      previous = newest;
      newest = termination;
      resetContainer(server);
    }
  }

  private void replace(NodeHandle server, long nowNanos) {
    createdNanos = nowNanos;
    deletionNanos = OptionalLong.empty();
    state = State.CREATING;
    newest = null;
    previous = null;
    firstIncarnation = server.life();
    resetContainer(server);
  }

  private void resetContainer(NodeHandle server) {
    incarnation = server.life();
    isContainerReady = false;
    failedProbes = 0;
  }

  /** A new container is ready as soon as it serves. From then on, the probe runs periodically. */
  private void probe(NodeHandle server, long nowNanos) {
    NodeProcess process = server.process();
    boolean isNew = !isContainerReady && failedProbes == 0;
    if (process == null || !(isNew || nowNanos % PROBE_PERIOD_NANOS == 0)) {
      return;
    }
    version = process.deployedVersion().orElse(version);
    revision = nameRevision();
    failedProbes = server.isPaused() ? failedProbes + 1 : 0;
    isContainerReady = failedProbes == 0 || (isContainerReady && failedProbes < FAILURE_THRESHOLD);
  }
}
