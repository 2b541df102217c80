package dev.skew.rehearse.ledger;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.server.MysqlSoftware;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The tables of MySQL servers. A server is promoted when it takes writes and has no source. */
final class MysqlReplicas extends LedReplicas {

  /** The state of a server just after it committed a transaction of its own. */
  private record Commit(GtidSet executed, Map<String, String> rows) {}

  /** The last transaction of another server that one has applied, and what it had before. */
  private record Applied(Commit commit, GtidSet before) {}

  private final Cluster cluster;
  private final List<NodeId> members;
  private final Set<NodeId> promoted = new HashSet<>();
  private final List<NodeId> rebuilt = new ArrayList<>();

  private final Map<String, Commit> commits = new HashMap<>(); // by GTID
  private final Map<NodeId, GtidSet> executed = new HashMap<>();
  private final Set<NodeId> committing = new HashSet<>();
  private final Map<NodeId, Applied> applied = new HashMap<>();
  private NodeId promotedLast;

  MysqlReplicas(Cluster cluster, List<NodeId> members) {
    this.cluster = cluster;
    this.members = members;
    this.promotedLast = members.get(0);
    cluster.trace().on(ReplicaEvent.Rebuilt.class, (atNanos, event) -> rebuilt.add(event.node()));
  }

  @Override
  List<Server> readServers() {
    committing.clear();
    applied.clear();
    members.forEach(this::noteTransactions);
    return members.stream().map(this::read).toList();
  }

  private void noteTransactions(NodeId id) {
    GtidSet now = node(id).executed();
    GtidSet before = Objects.requireNonNullElse(executed.put(id, now), now);
    for (NodeId author : members) {
      for (long n = before.lastOf(author.name()) + 1; n <= now.lastOf(author.name()); n++) {
        String gtid = author.name() + ":" + n;
        if (author.equals(id)) {
          committing.add(id);
          commits.put(gtid, new Commit(now, Map.copyOf(node(id).rows())));
        } else if (commits.containsKey(gtid)) {
          applied.put(id, new Applied(commits.get(gtid), before));
        }
      }
    }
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

  /**
   * A source also passes on the transactions of other branches, even if it has all that its replica
   * has. A former primary can still be committing its own last writes.
   */
  @Override
  boolean isMixing(NodeId id) {
    Applied last = applied.get(id);
    return (last != null && !last.commit().executed().containsAll(last.before()))
        || (!committing.contains(id) && hasErrantTransactions(id));
  }

  @Override
  Optional<Map<String, String>> rowsOfAuthor(NodeId id) {
    return Optional.ofNullable(applied.get(id)).map(last -> last.commit().rows());
  }

  private boolean hasErrantTransactions(NodeId id) {
    return node(id).source().stream()
        .anyMatch(source -> !node(source).synced().containsAll(node(id).executed()));
  }

  private MysqlNode node(NodeId id) {
    return ((MysqlSoftware) cluster.software(id)).node();
  }
}
