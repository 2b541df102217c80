package dev.skew.rehearse.ledger;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdImage;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.Identity;
import dev.skew.system.etcd.server.KvStore;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.kv.Operation;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.Snapshot;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The keys and logs of etcd members. A restore or a forced new cluster begins a new lineage. */
final class EtcdReplicas extends LedReplicas {

  private final Cluster cluster;
  private final List<NodeId> members;

  EtcdReplicas(Cluster cluster, List<NodeId> members) {
    this.cluster = cluster;
    this.members = members;
  }

  /** A member that has missed the entries of a later term only believes that it leads. */
  @Override
  Optional<NodeId> findLeader() {
    List<NodeId> main = mainCluster();
    long lastTerm = main.stream().mapToLong(id -> software(id).wal().lastTerm()).max().orElse(0);
    return main.stream()
        .flatMap(id -> server(id).stream())
        .map(EtcdServer::state)
        .filter(state -> state.isLeader() && state.term() >= lastTerm)
        .max(Comparator.comparingLong(RaftState::term))
        .map(RaftState::self);
  }

  @Override
  List<Server> readServers() {
    List<NodeId> candidates = mainCluster().isEmpty() ? currentLineage() : mainCluster();
    return members.stream()
        .map(
            id ->
                new Server(
                    id,
                    identity(id).lineage() + "/" + identity(id).cluster(),
                    server(id).map(each -> replay(each.store(), List.of())),
                    server(id).map(EtcdReplicas::finalRows).orElseGet(() -> rowsOnDisk(id)),
                    server(id).filter(each -> each.state().isLeader()).isPresent(),
                    candidates.contains(id)))
        .toList();
  }

  @Override
  boolean follows(NodeId server, NodeId source) {
    return identity(server).cluster() == identity(source).cluster();
  }

  /** The members of the only cluster, or of the oldest one in which a quorum runs; else none. */
  private List<NodeId> mainCluster() {
    Map<Integer, List<NodeId>> clusters = new TreeMap<>();
    for (NodeId id : currentLineage()) {
      clusters.computeIfAbsent(identity(id).cluster(), any -> new ArrayList<>()).add(id);
    }
    return clusters.values().stream()
        .filter(each -> clusters.size() == 1 || hasQuorum(each))
        .findFirst()
        .orElse(List.of());
  }

  private boolean hasQuorum(List<NodeId> group) {
    List<NodeId> running = group.stream().filter(id -> server(id).isPresent()).toList();
    return running.stream()
        .map(id -> server(id).orElseThrow().state().configuration().voters())
        .anyMatch(voters -> 2 * voters.stream().filter(running::contains).count() > voters.size());
  }

  private List<NodeId> currentLineage() {
    int lineage = (int) Fields.field(cluster.consensus(), "lineage");
    return members.stream().filter(id -> identity(id).lineage() == lineage).toList();
  }

  /** A leader may never commit its own proposals, but it commits all earlier entries. */
  private static Map<String, String> finalRows(EtcdServer server) {
    RaftState state = server.state();
    Snapshot snapshot = state.log().snapshot();
    long applied = Math.max(server.appliedIndex(), snapshot.index());
    List<Entry> log = new ArrayList<>();
    state.log().slice(applied + 1, state.lastIndex()).forEach(log::add);
    log.removeIf(
        entry ->
            state.isLeader() && entry.term() == state.term() && entry.index() > state.commit());
    return replay(
        applied == server.appliedIndex() ? server.store() : EtcdImage.of(snapshot).store(), log);
  }

  private Map<String, String> rowsOnDisk(NodeId id) {
    RaftWal.Backup disk = software(id).wal().backup();
    List<Entry> log = new ArrayList<>();
    disk.entries().forEach(log::add);
    log.removeIf(entry -> entry.index() <= disk.snapshot().index());
    return replay(EtcdImage.of(disk.snapshot()).store(), log);
  }

  private static Map<String, String> replay(KvStore store, List<Entry> log) {
    Map<String, String> rows = new HashMap<>();
    store.keys().forEach((key, stored) -> rows.put(key, stored.value()));
    for (Entry entry : log) {
      Optional.ofNullable(EtcdEntries.operationOf(entry.payload()))
          .ifPresent(operation -> apply(operation, rows));
    }
    return rows;
  }

  private static void apply(Operation operation, Map<String, String> rows) {
    if (operation instanceof Operation.Put put) {
      rows.put(put.key(), put.value());
    } else if (operation instanceof Operation.Delete delete) {
      rows.remove(delete.key());
    } else if (operation instanceof Operation.Transaction transaction) {
      transaction.puts().forEach(put -> apply(put, rows));
    } else if (operation instanceof Operation.CompareAndSet swap
        && Objects.equals(swap.expected(), rows.get(swap.key()))) {
      rows.put(swap.key(), swap.value());
    }
  }

  private Optional<EtcdServer> server(NodeId id) {
    return cluster.process(id) instanceof EtcdServer server
        ? Optional.of(server)
        : Optional.empty();
  }

  private Identity identity(NodeId id) {
    return software(id).identity();
  }

  private EtcdSoftware software(NodeId id) {
    return (EtcdSoftware) cluster.software(id);
  }
}
