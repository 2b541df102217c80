package dev.skew.system.etcd.server;

import dev.skew.kernel.SimTime;
import dev.skew.world.node.NodeContext;
import dev.skew.world.raft.RaftInput;

/**
 * How a member that has just booted shortens its first election time-out ({@code adjustTicks} in
 * {@code etcdserver/server.go}): one that sees its peers connected lets all but two ticks pass at
 * once; it looks for 5 s. A lone one lets all but one pass and does not look.
 */
final class FirstElection {

  /** Time to look whether the peers are there. */
  enum Look {
    DUE
  }

  private static final long INTERVAL_NANOS = 50 * SimTime.MILLISECOND;
  private static final int LOOKS = 100;

  private final EtcdServer server;
  private final NodeContext context;
  private final int electionTicks;
  private int looks;

  FirstElection(EtcdServer server, NodeContext context, int electionTicks) {
    this.server = server;
    this.context = context;
    this.electionTicks = electionTicks;
  }

  void begin() {
    if (server.state().configuration().members().size() == 1) {
      passTicks(electionTicks - 1);
    } else {
      context.setTimer(INTERVAL_NANOS, Look.DUE);
    }
  }

  void look() {
    if (context.connectedPeers().size() > 1) {
      passTicks(electionTicks - 2);
    } else if (++looks < LOOKS) {
      context.setTimer(INTERVAL_NANOS, Look.DUE);
    }
  }

  private void passTicks(int count) {
    for (int i = 0; i < count; i++) {
      server.step(RaftInput.Tick.INSTANCE);
    }
  }
}
