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

/** Follows from the trace who holds itself for the leader. */
final class LeadershipWatch implements TraceListener {

  private final TreeSet<NodeId> claimants = new TreeSet<>();

  void listenTo(Trace trace) {
    trace.listen(this, List.of(EtcdLogged.class, MachineChanged.class));
  }

  int count() {
    return claimants.size();
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof EtcdLogged logged
        && logged.notice() instanceof RaftNotice.RoleChanged changed) {
      claimants.remove(logged.node());
      if (changed.to() == Role.LEADER) {
        claimants.add(logged.node());
      }
    } else if (event instanceof MachineChanged changed && changed.status().equals("down")) {
      claimants.remove(changed.node());
    }
  }

  /**
   * A meter that is given the number of claimants at its start and whenever it may have changed.
   */
  abstract class Follower extends Meter.OfRecords {

    Follower() {
      super(EtcdLogged.class, MachineChanged.class);
    }

    abstract void onClaimants(long atNanos, int count);

    @Override
    public void begin(long atNanos) {
      onClaimants(atNanos, count());
    }

    @Override
    public void onTrace(long atNanos, TraceEvent event) {
      onClaimants(atNanos, count());
    }
  }
}
