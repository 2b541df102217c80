package dev.skew.world.node;

import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.List;
import java.util.Optional;

/** One incarnation of a server process; only its disk survives a crash. */
public interface NodeProcess {

  /** The process has started and recovered its state from disk. */
  default void onStart() {}

  void onMessage(NodeId from, Channel channel, WireMessage message);

  void onTimer(Object token);

  /** A disk request is complete. */
  default void onDisk(Object token) {}

  /** The connection to a peer broke; recently sent messages may be lost. */
  default void onDisconnect(NodeId peer, Channel channel) {}

  /** Handles SIGTERM; the process calls {@link NodeContext#exit} when it is ready. */
  void onTerminate();

  /** A message to a peer was dropped for lack of a connection. */
  default void onUnreachable(NodeId peer, Channel channel) {}

  /** Estimated heap of the state that a crash discards, from counts. */
  default long estimatedBytes() {
    return 0;
  }

  /** Its memory and descriptors. It is read at every scrape, so it must be cheap and pure. */
  default ProcessUsage usage() {
    return ProcessUsage.MINIMAL;
  }

  /** The mean number of its other processes that used or waited for a CPU in the last second. */
  default double busyWorkers() {
    return 0;
  }

  /** The version that it runs, if deploys can change it. */
  default Optional<Version> deployedVersion() {
    return Optional.empty();
  }

  /** Its view of its peers. */
  default PeerStatus peerStatus() {
    return new PeerStatus(null, List.of(), List.of());
  }
}
