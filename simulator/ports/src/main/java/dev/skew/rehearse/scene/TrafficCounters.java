package dev.skew.rehearse.scene;

import dev.skew.world.meter.Histogram;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** A system's components, and the counters of the calls between them. */
public interface TrafficCounters {

  /**
   * A box of the traffic graph.
   *
   * @param name unique in the graph
   * @param kind selects its icon, and is shown next to it
   * @param nodes the machines that run it; empty if it is outside the cluster
   * @param pods present if it runs in pods, of which a machine can have several
   */
  record Component(String name, String kind, List<NodeId> nodes, Optional<Pods> pods) {
    public Component {
      nodes = List.copyOf(nodes);
    }

    /** Creates a component with an instance on each machine. */
    public Component(String name, String kind, List<NodeId> nodes) {
      this(name, kind, nodes, Optional.empty());
    }
  }

  /**
   * The pods of a component.
   *
   * @param ready the pods that receive traffic
   * @param started the pods whose container has started, and that have not stopped for good
   */
  record Pods(int ready, int started) {}

  /** The calls from one component to another, by name. */
  record Edge(String from, String to) {}

  /** Receives the totals of one process. */
  interface Sink {

    /**
     * Reports calls that have ended since the process started.
     *
     * @param durations the durations of the calls that were sent; the same object for as long as
     *     the process lives, with the bounds of {@link Histogram#ofRequests}
     * @param unsent the calls that the caller rejected itself
     * @param errors the sent and unsent calls that did not succeed
     */
    void calls(Edge edge, Histogram durations, long unsent, long errors);
  }

  /** Only the pods of a component, and their machines, change during a run. */
  List<Component> components();

  /** The edges, those of each caller in call order. Never changes during a run. */
  List<Edge> edges();

  /** Reports the counters of all running processes. */
  void read(Sink sink);
}
