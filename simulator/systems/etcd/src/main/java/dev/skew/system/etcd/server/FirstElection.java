package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;
import dev.skew.world.node.NodeContext;
import dev.skew.world.raft.RaftInput;

/**
 * Shortens a member's first election timeout ({@code adjustTicks} in {@code etcdserver/server.go}).
 * It skips all but two ticks if peers connect within 5 s, or all but one in a single-member
 * cluster.
 */
final class FirstElection {

  private static final long INTERVAL_NANOS = 50 * SimTime.MILLISECOND;
  private static final int MAX_CHECKS = 100;

  private final EtcdServer server;
  private final NodeContext context;
  private final int electionTicks;
  private int checks;

  FirstElection(EtcdServer server, NodeContext context, int electionTicks) {
    this.server = server;
    this.context = context;
    this.electionTicks = electionTicks;
  }

  void begin() {
    if (server.state().configuration().members().size() == 1) {
      advanceTicks(electionTicks - 1);
    } else {
      server.after(INTERVAL_NANOS, this::checkPeers);
    }
  }

  private void checkPeers() {
    if (context.connectedPeers().size() > 1) {
      advanceTicks(electionTicks - 2);
    } else if (++checks < MAX_CHECKS) {
      server.after(INTERVAL_NANOS, this::checkPeers);
    }
  }

  private void advanceTicks(int count) {
    for (int i = 0; i < count; i++) {
      server.step(RaftInput.Tick.INSTANCE);
    }
  }
}
