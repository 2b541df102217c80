package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.system.etcd.server.Watch;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Clients that watch all keys and keep a lease alive, as controllers do. They try to connect to a
 * serving member once a second, and fail over when it exits; their streams are counted on the
 * member and bypass the simulated network.
 */
final class WatchClients {

  private static final long LEASE_TTL_NANOS = 15 * SimTime.SECOND;
  private static final int SECONDS_PER_KEEP_ALIVE = 5;

  private final Cluster cluster;
  private final ConsensusGroup group;
  private long leases;

  WatchClients(Cluster cluster, ConsensusGroup group) {
    this.cluster = cluster;
    this.group = group;
  }

  /** Spreads watchers evenly over the members, and returns an action that stops them. */
  Runnable start(List<NodeId> members, int watchers, int eventsPerSecond) {
    List<Session> sessions = new ArrayList<>();
    for (int i = 0; i < Math.min(members.size(), watchers); i++) {
      int count = (watchers + members.size() - 1 - i) / members.size();
      sessions.add(new Session(members.get(i), new Watch(count, eventsPerSecond)));
    }
    return () -> sessions.forEach(Session::stop);
  }

  /** The clients of one member, which share a lease. */
  private final class Session {

    private final NodeId preferred;
    private final Watch watch;
    private final Ticker ticker;
    private @Nullable EtcdServer server;
    private long lease;
    private long seconds;

    Session(NodeId preferred, Watch watch) {
      this.preferred = preferred;
      this.watch = watch;
      this.ticker = new Ticker(cluster.queue(), SimTime.SECOND, this::poll);
    }

    void stop() {
      ticker.stop();
      if (server != null) {
        server.watches().close(watch);
      }
    }

    private void poll() {
      if (server == null || !server.equals(group.server(server.state().self()))) {
        connect();
      }
      if (server != null && ++seconds % SECONDS_PER_KEEP_ALIVE == 0) {
        keepAlive(server);
      }
    }

    private void connect() {
      server =
          Stream.concat(Stream.of(preferred), group.members().stream())
              .filter(this::isServing)
              .findFirst()
              .map(group::server)
              .orElse(null);
      if (server != null) {
        server.watches().open(watch);
      }
    }

    /** A member forwards keep-alives to its leader. A lease that has expired is replaced. */
    private void keepAlive(EtcdServer member) {
      NodeId self = member.state().self();
      NodeId leader = member.state().leader();
      if (leader == null
          || !isServing(self)
          || !isServing(leader)
          || !(leader.equals(self) || cluster.isLinked(self, leader))) {
        return;
      }
      if (!Objects.requireNonNull(group.server(leader)).renewLease(lease)) {
        long wallNanos = cluster.clocks().of(self).wallNanos(cluster.queue().nowNanos());
        lease = MemberId.leaseId(member.memberId(self), wallNanos, ++leases);
        cluster
            .console()
            .ask(
                self,
                id -> new AdminRequest.GrantLease(id, lease, LEASE_TTL_NANOS),
                Reason.NONE,
                (done, text) -> {});
      }
    }

    private boolean isServing(NodeId node) {
      return group.isServing(node) && !cluster.isOutside(node);
    }
  }
}
