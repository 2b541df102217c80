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
import org.jspecify.annotations.Nullable;

/**
 * The state of a machine and its process, as an operator would see it.
 *
 * @param role such as {@code etcd}
 * @param status {@code running}, {@code paused}, {@code booting}, {@code down}, or {@code off} if
 *     powered off
 * @param version the software version, without the leading v
 * @param clockOffsetNanos how far its clock is ahead of true time
 * @param queueNanos how long new work waits for the CPU
 * @param isCordoned whether load balancers skip it
 * @param consensus null unless a Raft member is running
 * @param missingPeers peers that it considers down
 * @param quarantined peers that it knows to be quarantined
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
    List<NodeId> missingPeers,
    List<NodeId> quarantined) {

  public SceneNode {
    missingPeers = List.copyOf(missingPeers);
    quarantined = List.copyOf(quarantined);
  }

  /** The system that decides how the node is drawn. */
  public SceneSource source() {
    return Plugins.named(SceneSource.class, role).orElse(() -> role);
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
        handle.isPowered() ? handle.status() : "off",
        machine.runningVersion().toString().substring(1),
        premises.dateNanos(id) - premises.dateNanos(null),
        handle.waitNanos(),
        premises.isCordoned(id),
        peers.consensus(),
        peers.missing(),
        peers.quarantined());
  }
}
