package dev.skew.rehearse.ledger;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tables of MySQL servers. A server is promoted when it takes writes and has no source. */
final class MysqlReplicas extends LedReplicas {

  private final Cluster cluster;
  private final List<NodeId> members;
  private final Set<NodeId> promoted = new HashSet<>();
  private final List<NodeId> rebuilt = new ArrayList<>();

  private final Map<NodeId, Long> ownCommits = new HashMap<>();
  private NodeId promotedLast;

  MysqlReplicas(Cluster cluster, List<NodeId> members) {
    this.cluster = cluster;
    this.members = members;
    this.promotedLast = members.get(0);
    cluster.trace().on(ReplicaEvent.Rebuilt.class, (atNanos, event) -> rebuilt.add(event.node()));
  }

  @Override
  List<Server> readServers() {
    return members.stream().map(this::read).toList();
  }

  private Server read(NodeId id) {

    Map<String, String> rows = Map.copyOf(node(id).rows());
    String origin = "clone " + Collections.frequency(rebuilt, id);
    return new Server(
        id,
        origin,
        Optional.of(rows).filter(any -> cluster.isUp(id)),
        leader().isEmpty() && cluster.isUp(id) ? node(id).rowsAfterRelayLog() : rows,
        promoted.contains(id),
        true);
  }

  @Override
  Optional<NodeId> findLeader() {
    for (NodeId id : members) {
      if (node(id).isReadOnly() || node(id).source().isPresent()) {
        promoted.remove(id);
      } else if (promoted.add(id)) {
        promotedLast = id;
      }
    }
    NodeId primary =
        node(promotedLast).source().filter(id -> node(id).source().isEmpty()).orElse(promotedLast);
    return Optional.of(primary).filter(cluster::isUp);
  }

  @Override
  boolean follows(NodeId server, NodeId source) {
    return node(server).source().equals(Optional.of(source)) && !hasErrantTransactions(server);
  }

  /** A former primary can still be committing its own last writes. */
  @Override
  boolean isMixing(NodeId id) {
    Long own = node(id).executed().lastOf(id.name());
    return own.equals(ownCommits.put(id, own)) && hasErrantTransactions(id);
  }

  private boolean hasErrantTransactions(NodeId id) {
    return node(id).source().stream()
        .anyMatch(source -> !node(source).synced().containsAll(node(id).executed()));
  }

  private MysqlNode node(NodeId id) {
    return ((MysqlSoftware) cluster.software(id)).node();
  }
}
