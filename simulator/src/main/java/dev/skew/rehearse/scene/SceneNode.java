package dev.skew.rehearse.scene;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.PeerStatus;
import dev.skew.world.node.PeerStatus.Consensus;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A machine with its process, as somebody finds it who logs in there and asks.
 *
 * @param role as {@code etcd}
 * @param status {@code running}, {@code paused}, {@code booting}, {@code down}, or {@code off} for
 *     a machine without power
 * @param version of its software, without a v
 * @param clockOffsetNanos how far its clock is ahead of the right time
 * @param queueNanos how long whatever comes now waits until the processor has time for it
 * @param isCordoned whether balancers pass it by
 * @param consensus null where no member of a Raft group runs
 * @param misses peers that it believes gone
 * @param quarantined peers that it has heard to be in quarantine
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
    List<NodeId> misses,
    List<NodeId> quarantined) {

  public SceneNode {
    misses = List.copyOf(misses);
    quarantined = List.copyOf(quarantined);
  }

  /**
   * @param machine one with a server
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
