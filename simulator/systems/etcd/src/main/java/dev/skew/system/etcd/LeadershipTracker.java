package dev.skew.system.etcd;

import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.meter.Meter;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.TreeSet;

/** Tracks from the trace which members consider themselves the leader. */
final class LeadershipTracker implements TraceListener {

  private final TreeSet<NodeId> leaders = new TreeSet<>();

  void listenTo(Trace trace) {
    trace.listen(this, List.of(EtcdLogged.class, MachineChanged.class));
  }

  int count() {
    return leaders.size();
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof EtcdLogged logged
        && logged.notice() instanceof RaftNotice.RoleChanged changed) {
      leaders.remove(logged.node());
      if (changed.to() == Role.LEADER) {
        leaders.add(logged.node());
      }
    } else if (event instanceof MachineChanged changed && changed.status().equals("down")) {
      leaders.remove(changed.node());
    }
  }

  /**
   * A meter that receives the leader count at its start and whenever the count may have changed.
   */
  abstract class LeaderCountMeter extends Meter.OfRecords {

    LeaderCountMeter() {
      super(EtcdLogged.class, MachineChanged.class);
    }

    abstract void onLeaderCount(long atNanos, int count);

    @Override
    public void begin(long atNanos) {
      onLeaderCount(atNanos, count());
    }

    @Override
    public void onTrace(long atNanos, TraceEvent event) {
      onLeaderCount(atNanos, count());
    }
  }
}
