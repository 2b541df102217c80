package dev.skew.system.etcd.server;

import dev.skew.world.raft.RaftInput;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Graceful shutdown on SIGTERM ({@code embed.Etcd.Close} and {@code EtcdServer.Stop} of etcd 3.4):
 * the member drains its requests, transfers any leadership to the longest-connected voter and
 * exits. Each step is limited to the request timeout.
 */
final class EtcdShutdown {

  private final EtcdServer server;
  private final EtcdRequests requests;
  private final EtcdSettings settings;
  private @Nullable NodeId transferee;
  private boolean drained;

  EtcdShutdown(EtcdServer server, EtcdRequests requests, EtcdSettings settings) {
    this.server = server;
    this.requests = requests;
    this.settings = settings;
  }

  void begin() {
    requests.close();
    server.after(settings.requestTimeoutNanos(), this::onDrained);
    checkDrained();
  }

  /** Proceeds once the last request has been answered. */
  void checkDrained() {
    if (requests.isIdle() || !server.isServing()) {
      onDrained();
    }
  }

  private void onDrained() {
    if (drained) {
      return;
    }
    drained = true;
    Optional<NodeId> next = longestConnected();
    if (next.isEmpty()) {
      server.exit();
      return;
    }
    transferee = next.get();
    server.step(new RaftInput.TransferLeadership(next.get()));
    server.after(settings.requestTimeoutNanos(), server::exit);
    server.after(settings.tickNanos(), this::poll);
  }

  /** Polls once per heartbeat interval, as for {@code move-leader}. */
  private void poll() {
    if (server.state().leader() != null && server.state().leader().equals(transferee)) {
      server.exit();
    } else {
      server.after(settings.tickNanos(), this::poll);
    }
  }

  /** The transferee ({@code longestConnected}); empty on a follower or if no voter is connected. */
  private Optional<NodeId> longestConnected() {
    RaftState state = server.state();
    List<NodeId> voters = state.configuration().voters();
    return state.isLeader()
        ? server.connectedPeers().stream().filter(voters::contains).findFirst()
        : Optional.empty();
  }
}
