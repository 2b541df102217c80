package dev.skew.rehearse.ledger;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.WalRecord;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.system.postgres.server.PostgresSoftware;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The data directories of PostgreSQL. A server is promoted when it loses its standby signal. */
final class PostgresReplicas extends LedReplicas {

  private final Cluster cluster;
  private final List<NodeId> members;

  private final Set<NodeId> promoted = new HashSet<>();
  private final Map<NodeId, Long> commits = new HashMap<>();
  private NodeId promotedLast;
  private NodeId inCharge;

  PostgresReplicas(Cluster cluster, List<NodeId> members) {
    this.cluster = cluster;
    this.members = members;
    this.promotedLast = members.get(0);
    this.inCharge = promotedLast;
  }

  /** While the server promoted last is no primary, another takes charge by committing. */
  @Override
  Optional<NodeId> findLeader() {
    for (NodeId id : members) {
      if (data(id).map(DataDirectory::isStandby).orElse(true)) {
        promoted.remove(id);
      } else if (promoted.add(id)) {
        promotedLast = id;
        inCharge = id;
      }
    }
    for (NodeId id : members) {
      Long count = server(id).map(each -> each.commits().acknowledged()).orElse(0L);
      boolean hasCommitted = !count.equals(commits.put(id, count)) && count > 0;
      if (isPrimary(id) && (id.equals(promotedLast) || (hasCommitted && !isPrimary(inCharge)))) {
        inCharge = id;
      }
    }
    return Optional.of(inCharge).filter(this::isPrimary);
  }

  private boolean isPrimary(NodeId id) {
    return server(id).filter(each -> !each.isInRecovery()).isPresent();
  }

  @Override
  List<Server> readServers() {
    return members.stream().map(this::read).toList();
  }

  @Override
  boolean follows(NodeId server, NodeId source) {
    return data(server).flatMap(DataDirectory::upstream).equals(Optional.of(source));
  }

  /** What the primary has yet to apply are new writes that it has not committed. */
  private Server read(NodeId id) {
    Optional<Map<String, String>> rows =
        server(id).map(each -> Map.copyOf(each.data().database().rows()));
    Optional<Map<String, String>> finalRows =
        leader().equals(Optional.of(id)) ? rows : data(id).map(PostgresReplicas::rowsOf);
    return new Server(
        id,
        "directory " + data(id).map(System::identityHashCode).orElse(0),
        rows,
        finalRows.orElse(Map.of()),
        promoted.contains(id),
        true);
  }

  private static Map<String, String> rowsOf(DataDirectory data) {
    Map<String, String> rows = new HashMap<>(data.database().rows());
    for (WalRecord record : data.unapplied()) {
      if (record.change() instanceof WalRecord.Row row) {
        rows.compute(row.key(), (key, old) -> row.value());
      }
    }
    return rows;
  }

  private Optional<DataDirectory> data(NodeId id) {
    return ((PostgresSoftware) cluster.software(id)).installation().data();
  }

  private Optional<Postgres> server(NodeId id) {
    return cluster.process(id) instanceof DatabaseHost host ? host.postgres() : Optional.empty();
  }
}
