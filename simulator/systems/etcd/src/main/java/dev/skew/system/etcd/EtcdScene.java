package dev.skew.system.etcd;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.dashboard.Unit;
import dev.skew.rehearse.scene.Chronicle;
import dev.skew.rehearse.scene.KeyChart;
import dev.skew.rehearse.scene.Mechanism;
import dev.skew.rehearse.scene.NodeShape;
import dev.skew.rehearse.scene.SceneSource;
import dev.skew.rehearse.scene.WriteReader;
import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.RaftAct;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.raft.RaftMessage;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import java.util.List;
import java.util.Optional;

/** Elections and log replication in the cluster view. */
interface EtcdScene extends SceneSource {

  @Override
  default List<KeyChart> keyCharts() {
    return List.of(
        new KeyChart("Members with a leader", Unit.COUNT, "sum(etcd_server_has_leader)"),
        new KeyChart(
            "Commits",
            Unit.PER_SECOND,
            "clamp_min(max(deriv(etcd_server_proposals_committed_total[1m])), 0)"),
        new KeyChart(
            "Leader changes in 5 minutes",
            Unit.COUNT,
            "round(max(increase(etcd_server_leader_changes_seen_total[5m])))"));
  }

  @Override
  default NodeShape nodeShape() {
    return NodeShape.HEXAGON;
  }

  @Override
  default Optional<String> reportedVersion(NodeProcess process) {
    return process instanceof EtcdServer server
        ? Optional.of(server.options().version().toString().substring(1))
        : Optional.empty();
  }

  @Override
  default Optional<Mechanism> mechanism() {
    return Optional.of(new RaftMechanism());
  }

  @Override
  default List<String> exampleCommands(String node) {
    return List.of(ChaosLine.chaos(RaftAct.MoveLeader.class).on(node).toString());
  }

  @Override
  default void chronicle(Chronicle chronicle, long atNanos, TraceEvent event) {
    if (event instanceof EtcdLogged logged) {
      if (logged.notice() instanceof RaftNotice.CampaignStarted) {
        chronicle.onCampaign(atNanos);
      } else if (logged.notice() instanceof RaftNotice.RoleChanged changed) {
        chronicle.onRoleChanged(atNanos, logged.node(), changed.to() == Role.LEADER);
      }
    }
  }

  @Override
  default boolean isLandmark(TraceEvent event) {
    return event instanceof EtcdLogged logged
        && logged.notice() instanceof RaftNotice.RoleChanged changed
        && changed.to() == Role.LEADER;
  }

  @Override
  default void readWrites(WriteReader reader, MessageDelivered event, long atNanos) {
    WireMessage message = EtcdEntries.unwrap(event.message());
    if (message instanceof RaftMessage.AppendEntries append) {
      if (!append.entries().isEmpty()) {
        reader.onEntriesSent(
            event, append.entries().first().index(), append.entries().last().index(), atNanos);
      }
      reader.onCommitted(event, append.commit());
    } else if (message instanceof RaftMessage.AppendResponse response && !response.rejected()) {
      reader.onEntriesStored(event, response.index(), atNanos);
    }
  }
}
