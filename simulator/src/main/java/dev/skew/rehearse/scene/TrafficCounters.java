package dev.skew.rehearse.scene;

import dev.skew.world.meter.Histogram;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** A system's components, and the counters of the calls between them. */
public interface TrafficCounters {

  /**
   * A box of the traffic graph.
   *
   * @param name unique in the graph
   * @param kind selects its icon, and is shown next to it
   * @param nodes the machines that run it; empty if it is outside the cluster
   */
  record Component(String name, String kind, List<NodeId> nodes) {
    public Component {
      nodes = List.copyOf(nodes);
    }
  }

  /** The calls from one component to another, by name. */
  record Edge(String from, String to) {}

  /** Receives the totals of one process. */
  interface Sink {

    /**
     * Reports calls that have ended since the process started.
     *
     * @param durations those that were sent; the same object for as long as the process lives, with
     *     the bounds of {@link Histogram#ofRequests}
     * @param unsent those that the caller rejected itself
     * @param errors those of both kinds that did not succeed
     */
    void calls(Edge edge, Histogram durations, long unsent, long errors);
  }

  /** Never changes during a run. */
  List<Component> components();

  /** The edges, those of each caller in call order. Never changes during a run. */
  List<Edge> edges();

  /** Reports the counters of all running processes. */
  void read(Sink sink);
}
