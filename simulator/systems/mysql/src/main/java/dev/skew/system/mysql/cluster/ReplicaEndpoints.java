package dev.skew.system.mysql.cluster;

import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import dev.skew.world.workload.Endpoints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A client-side proxy that checks which reachable servers are read-only and sends writes to a
 * writable one (like ProxySQL's {@code mysql_replication_hostgroups}). Among several writable
 * servers, it prefers a manually promoted primary, then those in its own region, and among these
 * the last one promoted.
 */
final class ReplicaEndpoints implements Endpoints {

  private final Topology.Node client;
  private final Cluster cluster;
  private final ReplicationObservation servers;
  private final boolean staysWithPrimary;
  private final Map<NodeId, Region> regions = new HashMap<>(); // never iterated

  ReplicaEndpoints(Topology.Node client, Cluster cluster, ReplicationObservation servers) {
    this.client = client;
    this.cluster = cluster;
    this.servers = servers;
    this.staysWithPrimary =
        ModelFeature.CLIENTS_STAY_WITH_NEW_PRIMARY.isIn(cluster.scenario().model());
    for (Topology.Node node : cluster.scenario().topology().nodes()) {
      regions.put(node.id(), node.region());
    }
  }

  @Override
  public List<NodeId> all() {
    List<NodeId> replicas = reachable(servers.replicas());
    if (!replicas.isEmpty()) {
      return cluster.balanced(replicas);
    }
    // Without a replica, the writer also serves reads; without either, any server gets the request.
    return leader().map(List::of).orElse(servers.members());
  }

  @Override
  public Optional<NodeId> leader() {
    List<NodeId> writable = reachable(servers.writable());
    if (writable.size() == 1) {
      return Optional.of(writable.get(0));
    }
    boolean isPreferred =
        servers.isPromotedManually() || (staysWithPrimary && isNear(servers.primary()));
    if (isPreferred && writable.contains(servers.primary())) {
      return Optional.of(servers.primary());
    }
    return writable.stream()
        .filter(this::isNear)
        .findFirst()
        .or(() -> writable.stream().filter(servers.primary()::equals).findFirst())
        .or(() -> writable.stream().findFirst());
  }

  @Override
  public List<NodeId> nearest() {
    List<NodeId> near = all().stream().filter(this::isNear).toList();
    return near.isEmpty() ? all() : near;
  }

  private boolean isNear(NodeId node) {
    return client.region().equals(regions.get(node));
  }

  /** Called for each request, so it avoids streams. */
  private List<NodeId> reachable(List<NodeId> nodes) {
    List<NodeId> reachable = new ArrayList<>(nodes.size());
    for (NodeId node : nodes) {
      if (cluster.isLinked(client.id(), node)) {
        reachable.add(node);
      }
    }
    return reachable;
  }
}
