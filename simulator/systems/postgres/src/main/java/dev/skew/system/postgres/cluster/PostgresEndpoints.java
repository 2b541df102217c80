package dev.skew.system.postgres.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Firewalls;
import dev.skew.system.postgres.engine.Errors;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.host.Packet;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Endpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** How one client finds the primary for its writes, and standbys for its reads. */
final class PostgresEndpoints implements Endpoints {

  /** HAProxy's {@code inter 3s fall 3 rise 2}, as in Patroni's example configuration. */
  private static final long CHECK_NANOS = 3 * SimTime.SECOND;

  private static final int FALL = 3;
  private static final int RISE = 2;

  private final Cluster cluster;
  private final Servers servers;
  private final Topology.Node client;
  private final boolean isProxied;
  private final boolean canRefuse;

  /** For each member, whether the proxy uses it. */
  private final boolean[] isUp;

  private final int[] disagreeing;
  private long checks;
  private NodeId writer;

  PostgresEndpoints(Cluster cluster, Servers servers, Topology.Node client, boolean isProxied) {
    this.cluster = cluster;
    this.servers = servers;
    this.client = client;
    this.isProxied = isProxied;
    this.canRefuse = isProxied && ModelFeature.PROXY_REFUSALS.isIn(cluster.scenario().model());
    this.writer = servers.newest();
    this.isUp = new boolean[servers.members().size()];
    this.disagreeing = new int[isUp.length];
    this.checks = cluster.queue().nowNanos() / CHECK_NANOS;
    isUp[servers.members().indexOf(writer)] = true;
  }

  /**
   * A client stays with its server while that works. While no other does, this is still the former
   * one, but see {@link #refusal}.
   */
  @Override
  public Optional<NodeId> leader() {
    if (isProxied) {
      runChecks();
    }
    if (!isWriter(writer)) {
      writer = servers.members().stream().filter(this::isWriter).findFirst().orElse(writer);
    }
    return Optional.of(writer);
  }

  /** A proxy without a primary refuses the requests for it, including reads without a standby. */
  @Override
  public Optional<String> refusal(boolean needsLeader) {
    boolean isRefused =
        canRefuse
            && (needsLeader || standbys().isEmpty())
            && leader().filter(this::isWriter).isEmpty();
    return isRefused ? Optional.of(Errors.REFUSED) : Optional.empty();
  }

  @Override
  public List<NodeId> all() {
    List<NodeId> standbys = standbys();
    return standbys.isEmpty() ? leader().stream().toList() : cluster.balanced(standbys);
  }

  private List<NodeId> standbys() {
    List<NodeId> standbys = new ArrayList<>(isUp.length);
    for (NodeId each : servers.members()) {
      if (reachable(each)
          .flatMap(DatabaseHost::postgres)
          .filter(Postgres::isInRecovery)
          .isPresent()) {
        standbys.add(each);
      }
    }
    return standbys;
  }

  @Override
  public List<NodeId> nearest() {
    List<NodeId> all = all();
    List<NodeId> near =
        all.stream()
            .filter(each -> cluster.members().get(each.index()).region().equals(client.region()))
            .toList();
    return near.isEmpty() ? all : near;
  }

  private boolean isWriter(NodeId node) {
    return isProxied
        ? isUp[servers.members().indexOf(node)]
        : reachable(node).filter(host -> host.control().isPrimary()).isPresent();
  }

  /** The checks that were due since the last request all see the current state. */
  private void runChecks() {
    long due = cluster.queue().nowNanos() / CHECK_NANOS;
    for (int i = 0; i < isUp.length && due > checks; i++) {
      boolean passes =
          reachable(servers.members().get(i))
              .flatMap(DatabaseHost::patroni)
              .filter(
                  patroni ->
                      patroni.answers() && patroni.isLeader() && patroni.role().equals("master"))
              .isPresent();
      disagreeing[i] = passes == isUp[i] ? 0 : disagreeing[i] + (int) Math.min(FALL, due - checks);
      if (disagreeing[i] >= (isUp[i] ? FALL : RISE)) {
        isUp[i] = passes;
        disagreeing[i] = 0;
      }
    }
    checks = due;
  }

  private Optional<DatabaseHost> reachable(NodeId node) {
    return servers
        .host(node)
        .filter(any -> isLinked(node) && !Objects.requireNonNull(cluster.handle(node)).isPaused());
  }

  /** A proxy judges a server by Patroni's port, even if a firewall blocks that of the queries. */
  private boolean isLinked(NodeId node) {
    Firewalls firewalls = new Firewalls(cluster);
    return (isProxied && firewalls.coverAllServers())
        ? firewalls.pass(client.id(), node, Packet.to(Patroni.PORT))
        : cluster.isLinked(client.id(), node);
  }
}
