package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.world.node.NodeActor.Deliver;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows and explains how the servers of a system replicate. It only reads their state. */
public interface Mechanism {

  /** What a step is about. */
  enum Topic {
    /** Elections and failovers. */
    LEADERSHIP,
    WRITES,
    /** Heartbeats, gossip and reads. */
    ROUTINE
  }

  /**
   * What a server did with an input, and why.
   *
   * @param key the key whose versions it concerns; empty if none
   */
  record Explanation(Topic topic, String sentence, String key) {

    public static Optional<Explanation> of(Topic topic, String sentence) {
      return Optional.of(new Explanation(topic, sentence, ""));
    }
  }

  /** Remembers the state of a server before one input. */
  interface Narration {

    /**
     * Compares it with the state after the input; empty if there is nothing to explain.
     *
     * @param events the events that the server has emitted meanwhile
     */
    Optional<Explanation> explain(List<TraceEvent> events);
  }

  /** One sentence on what a write needs in order to succeed. */
  String writeRule();

  /** Whether a process is a server that it can read, unlike one that is failing to start. */
  boolean canRead(NodeProcess process);

  /**
   * The current state of a server.
   *
   * @param key the key to show; empty for none
   */
  Internals inspect(NodeProcess process, String key, long nowNanos);

  /** The key to show if the user has neither chosen nor written one. */
  default Optional<String> firstKey(NodeProcess process) {
    return Optional.empty();
  }

  /**
   * Called before a server handles an input.
   *
   * @param message null for a local input, such as a timer
   */
  Narration beforeInput(NodeId node, NodeProcess process, @Nullable Deliver message, long nowNanos);
}
