package dev.skew.rehearse.scene;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.PeerStatus;
import dev.skew.world.node.PeerStatus.Consensus;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a machine and its process, as an operator would see it.
 *
 * @param role the role, such as {@code etcd}
 * @param status {@code running}, {@code paused}, {@code booting}, {@code down}, or {@code off} if
 *     powered off; see also {@link #asMonitored}
 * @param version the software version, without the leading v
 * @param clockOffsetNanos how far its clock is ahead of true time
 * @param queueNanos how long new work waits for the CPU
 * @param isCordoned whether load balancers skip it
 * @param consensus null unless a Raft member is running
 * @param replicationRole the replication role, such as {@code primary}; empty unless a replicated
 *     database is running
 * @param missingPeers peers that it considers down
 * @param quarantined peers that it knows to be quarantined
 * @param member null unless a server of a cluster with changing members has a process
 */
public record SceneNode(
    NodeId id,
    String role,
    String region,
    String status,
    String version,
    long clockOffsetNanos,
    long queueNanos,
    boolean isCordoned,
    @Nullable Consensus consensus,
    String replicationRole,
    boolean isSpare,
    boolean isExternal,
    List<NodeId> missingPeers,
    List<NodeId> quarantined,
    @Nullable MemberView member) {

  /** The status of a server that does not answer, as far as monitoring can tell. */
  static final String UNREACHABLE = "unreachable";

  public SceneNode {
    missingPeers = List.copyOf(missingPeers);
    quarantined = List.copyOf(quarantined);
  }

  /** A node without a {@link #member} view. */
  public SceneNode(
      NodeId id,
      String role,
      String region,
      String status,
      String version,
      long clockOffsetNanos,
      long queueNanos,
      boolean isCordoned,
      @Nullable Consensus consensus,
      String replicationRole,
      boolean isSpare,
      boolean isExternal,
      List<NodeId> missingPeers,
      List<NodeId> quarantined) {
    this(
        id,
        role,
        region,
        status,
        version,
        clockOffsetNanos,
        queueNanos,
        isCordoned,
        consensus,
        replicationRole,
        isSpare,
        isExternal,
        missingPeers,
        quarantined,
        null);
  }

  /** The system that decides how the node is drawn. */
  public SceneSource source() {
    return sourceOf(role);
  }

  private static SceneSource sourceOf(String role) {
    return Plugins.named(SceneSource.class, role).orElse(() -> role);
  }

  boolean isRunning() {
    return status.equals("running");
  }

  /** Whether it considers itself the leader or the primary. */
  boolean isLeading() {
    return replicationRole.equals("primary")
        || (consensus != null && consensus.role().equals("leader"));
  }

  /** The node without what a server that does not answer cannot report, such as why it does not. */
  SceneNode asMonitored() {
    if (isRunning()) {
      return this;
    }
    return new SceneNode(
        id,
        role,
        region,
        isSpare ? "off" : UNREACHABLE,
        "",
        0,
        0,
        isCordoned,
        null,
        "",
        isSpare,
        isExternal,
        List.of(),
        List.of());
  }

  /**
   * @param machine a machine that runs a server
   */
  static SceneNode of(Premises premises, Machine machine, NodeHandle handle) {
    NodeProcess process = handle.process();
    PeerStatus peers =
        process == null ? new PeerStatus(null, List.of(), List.of()) : process.peerStatus();
    NodeId id = machine.id();
    return new SceneNode(
        id,
        machine.role(),
        machine.region().name(),
        statusOf(premises, id, handle),
        Optional.ofNullable(process)
            .flatMap(sourceOf(machine.role())::reportedVersion)
            .orElseGet(() -> machine.runningVersion().toString().substring(1)),
        premises.dateNanos(id) - premises.dateNanos(null),
        handle.waitNanos(),
        premises.isCordoned(id),
        peers.consensus(),
        process == null ? "" : sourceOf(machine.role()).replicationRole(process),
        premises.isSpare(id),
        premises.isExternal(id),
        peers.missing(),
        peers.quarantined(),
        Optional.ofNullable(process).flatMap(sourceOf(machine.role())::memberView).orElse(null));
  }

  /** A new sandbox is paused before its first event, which starts the servers. */
  private static String statusOf(Premises premises, NodeId id, NodeHandle handle) {
    if (!handle.isPowered()) {
      return "off";
    }
    boolean awaitsStart = premises.nowNanos() == 0 && handle.life() == 0 && !premises.isSpare(id);
    return awaitsStart && !handle.isUp() ? "booting" : handle.status();
  }
}
