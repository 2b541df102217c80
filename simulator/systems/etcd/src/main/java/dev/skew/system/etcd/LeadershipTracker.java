package dev.skew.system.etcd;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.meter.Leadership;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import java.util.List;

/** Reports from the trace which members consider themselves the leader. */
record LeadershipTracker(Leadership leadership) implements TraceListener {

  static Leadership follow(Cluster cluster) {
    Leadership leadership =
        new Leadership(Leadership.Kind.ELECTED, cluster.queue(), cluster.trace());
    cluster
        .trace()
        .listen(new LeadershipTracker(leadership), List.of(EtcdLogged.class, MachineChanged.class));
    return leadership;
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof EtcdLogged logged
        && logged.notice() instanceof RaftNotice.RoleChanged changed) {
      leadership.report(logged.node(), changed.to() == Role.LEADER);
      if (changed.to() == Role.LEADER) {
        leadership.reportTakeover();
      }
    } else if (event instanceof MachineChanged changed && changed.status().equals("down")) {
      leadership.report(changed.node(), false);
    }
  }
}
