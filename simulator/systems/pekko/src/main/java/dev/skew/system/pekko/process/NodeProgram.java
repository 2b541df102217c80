package dev.skew.system.pekko.process;

import dev.skew.system.pekko.api.Membership;
import java.util.Optional;
import java.util.function.Consumer;

/** The actor system of one process. Create it, and change it, only within a step. */
public interface NodeProgram {

  /** The implementation, which only the class loader of the nodes may load. */
  String CLASS_NAME = "dev.skew.system.pekko.node.PekkoProgram";

  /** Creates the actor system and starts the adapter. */
  void start(NodeSpec spec);

  boolean hasCluster();

  /** Whether it has Pekko Cluster without a list of seed nodes, so that it waits to be joined. */
  boolean discoversSeeds();

  ManagementSettings management();

  /** A frame has arrived from another node. */
  void receive(String peer, Frame frame);

  /** The connection for the frames to a peer has failed. */
  void onConnectionFailed(String peer, boolean isControl);

  void read(String key, Consumer<Answer> reply);

  void write(String key, String value, Consumer<Answer> reply);

  /** Forms a new cluster. */
  void joinSelf();

  /** Starts to leave the cluster gracefully, or to remove another member in that way. */
  void leave(String node);

  /** Marks a member as down. */
  void down(String node);

  /** Does what Pekko's shutdown hook does at SIGTERM, and then exits. */
  void terminate();

  /** The current view. It is the same object for as long as Pekko has published no other. */
  Membership membership();

  /**
   * The result of an adapter's read or write.
   *
   * @param value the value that a read has returned
   * @param error empty for {@link Outcome#OK}
   */
  record Answer(Outcome outcome, Optional<String> value, String error) {}

  /** What a request is known to have done. */
  enum Outcome {
    OK,
    REJECTED,
    UNKNOWN
  }
}
