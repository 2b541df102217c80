package dev.skew.rehearse.writes;

import dev.skew.kernel.TraceEvent;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** Relates the messages and events of one system to clients' writes. It only reads the run. */
public interface WriteProtocol {

  /** What a write needs before its client is told that it succeeded. */
  sealed interface Requirement {

    /** The confirmations of some of the replicas. */
    record Quorum(int needed, int replicas) implements Requirement {}

    /** The commit of a primary, which waits for a replica only if it is synchronous. */
    record Commit(boolean isSynchronous) implements Requirement {}
  }

  /** The requirement for a write that a server receives now; empty if it is not running. */
  Optional<Requirement> requirement(NodeId server, ClientRequest request);

  /** Reports the writes that a message between two servers concerns. */
  void onMessage(Passage passage);

  /** The client's request in a message to a server, if it is one. */
  default Optional<ClientRequest> requestOf(WireMessage message) {
    return message instanceof ClientRequest request ? Optional.of(request) : Optional.empty();
  }

  /** Called for each trace event other than a message. */
  default void onEvent(long atNanos, TraceEvent event) {}

  /** Called after a server has handled any input. */
  default void afterInput(NodeId server) {}

  /** Whether a server runs, so that its data can be read. */
  boolean isRunning(NodeId server);

  /** The servers that should hold a key, whether or not they run. */
  List<NodeId> replicas(String key);

  /** What the system calls its leader. */
  default String leaderTitle() {
    return "primary";
  }

  /** What it calls the other servers that hold a key. */
  default String followerTitle() {
    return "replica";
  }
}
