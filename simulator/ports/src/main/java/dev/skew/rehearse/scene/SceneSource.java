package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.plugin.Plugin;
import java.util.List;
import java.util.Optional;

/** What a system adds to the cluster view of the web UI. */
public interface SceneSource extends Plugin {

  /** How its nodes are drawn. */
  default NodeShape nodeShape() {
    return NodeShape.CIRCLE;
  }

  /** What the legend and the node details call its nodes. */
  default String roleLabel() {
    return name();
  }

  /** The role that a running server reports, such as {@code primary}; empty if it has none. */
  default String replicationRole(NodeProcess process) {
    return "";
  }

  /**
   * The version that a server reports to its clients, where that can differ from the topology's.
   */
  default Optional<String> reportedVersion(NodeProcess process) {
    return Optional.empty();
  }

  /**
   * What a server reports about its membership, if members join and leave. This method is not part
   * of the stable API.
   */
  default Optional<MemberView> memberView(NodeProcess process) {
    return Optional.empty();
  }

  /** How its servers replicate, if the view can explain that. */
  default Optional<Mechanism> mechanism() {
    return Optional.empty();
  }

  /** The charts that the workspace shows beside its nodes, the most important first. */
  default List<KeyChart> keyCharts() {
    return List.of();
  }

  /** The commands that the incident editor suggests for a node, besides the shared faults. */
  default List<String> exampleCommands(String node) {
    return List.of();
  }

  /** The components whose calls the view draws as a graph, if the system has any in this run. */
  default Optional<TrafficCounters> traffic(Premises premises) {
    return Optional.empty();
  }

  /** Reports elections and leadership from its trace events. */
  default void chronicle(Chronicle chronicle, long atNanos, TraceEvent event) {}

  /** Whether the log line of an event is marked on the time axis. */
  default boolean isLandmark(TraceEvent event) {
    return false;
  }

  /** Reports the replication of writes that a message shows. */
  default void readWrites(WriteReader reader, MessageDelivered event, long atNanos) {}
}
