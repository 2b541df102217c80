package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.etcdctl.EtcdAction;
import dev.skew.system.etcd.etcdctl.SnapshotFile;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.Bootstrap;
import dev.skew.system.etcd.server.EtcdImage;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.Identity;
import dev.skew.system.etcd.server.KeyValue;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.check.HistoryMark;
import dev.skew.world.check.StoreView;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.node.NodeActor;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Simulates data loss, new members, backups, snapshot restores and forced new clusters. */
final class DisasterRecovery {

  /** Bounds the memory of a run. */
  static final int MAX_SNAPSHOTS = 16;

  /** A restore that can be run on one member after another. */
  private record Restore(
      EtcdAction.RestoreSnapshot command,
      EtcdImage saved,
      List<NodeId> members,
      RaftWal.Backup data,
      Set<NodeId> remaining) {}

  private final Cluster cluster;
  private final ConsensusGroup group;
  private final DataDirectories directories;
  private final Map<String, EtcdImage> snapshots = new TreeMap<>();

  private final Map<NodeId, List<NodeId>> preparedPeers = new TreeMap<>();
  private final Map<String, SnapshotFile> files = new TreeMap<>();
  private final Set<Integer> emptyLineages = new TreeSet<>();
  private Consumer<StoreView> onRebuilt = data -> {};
  private @Nullable Restore restore;
  private int lastLineage;

  DisasterRecovery(Cluster cluster, ConsensusGroup group, DataDirectories directories) {
    this.cluster = cluster;
    this.group = group;
    this.directories = directories;
    cluster.trace().on(EtcdLogged.class, (atNanos, logged) -> onRaftEvent(logged));
  }

  /** Registers the listener for the initial data of a rebuilt cluster. */
  void onRebuilt(Consumer<StoreView> listener) {
    onRebuilt = listener;
  }

  /**
   * The image is kept, so that deleting a backup does not make an empty cluster count as healthy.
   */
  void delete(String file) {
    files.remove(file);
  }

  Map<String, SnapshotFile> snapshotFiles() {
    return Collections.unmodifiableMap(files);
  }

  /** Empties data directories. Members that were running are started again, and fail. */
  void erase(List<NodeId> nodes, Predicate<NodeId> isStopped) {
    List<NodeId> running = nodes.stream().filter(cluster::isUp).filter(isStopped.negate()).toList();
    directories.whileStopped(
        nodes,
        () -> {
          nodes.forEach(directories::erase);
          running.forEach(node -> cluster.tell(node, new NodeActor.Start()));
        });
  }

  /** Starts a member that has just been added, with an empty data directory. */
  void join(NodeId node, EtcdServer peer) {
    directories.startWith(Bootstrap.joining(peer), List.of(node));
    directories.connect(List.of(node), peer.state().configuration().members());
  }

  Optional<Reason> refuseSave(String file) {
    return snapshots.size() < MAX_SNAPSHOTS || snapshots.containsKey(file)
        ? Optional.empty()
        : Optional.of(EtcdReason.TOO_MANY_SNAPSHOTS.with(MAX_SNAPSHOTS));
  }

  void save(NodeId node, EtcdAction.SaveSnapshot command, Answer answer) {
    EtcdServer server = Objects.requireNonNull(group.server(node));
    EtcdImage image = server.image();
    HistoryMark position =
        directories.ancestry().positionOf(server.identity(), server.appliedIndex());
    cluster
        .console()
        .ask(
            node,
            AdminRequest.ReadSnapshot::new,
            command.timeout().toNanos(),
            Reason.verbatim("Snapshot saved at " + command.file()),
            (done, text) -> {
              if (done) {
                snapshots.put(command.file(), image);
                directories.ancestry().onSaved(command.file(), new Ancestry.Saved(image, position));
                long wallNanos = cluster.clocks().wallTime().nanosAt(cluster.queue().nowNanos());
                files.put(command.file(), SnapshotFile.of(image, wallNanos));
              }
              answer.onAnswer(done, text);
            });
  }

  /**
   * Restores some members of a new cluster. The first call stops the old cluster; later calls for
   * the other members join the same new one.
   */
  void restore(
      EtcdAction.RestoreSnapshot command, List<NodeId> nodes, List<NodeId> members, Answer answer) {
    Restore earlier = restore;
    Restore current = restoreFor(command, nodes, members);
    boolean continues = current.equals(earlier);
    if (!continues) {
      directories.stop(group.members());
    }
    directories.afterCopy(
        () -> {
          if (!continues) {
            adopt(current.data());
          }
          directories.startWith(current.data(), nodes);
          directories.connect(nodes, members);
          long revision = EtcdImage.of(current.data().snapshot()).store().revision();
          answer.onAnswer(
              /* done= */ true,
              EtcdReason.SNAPSHOT_RESTORED.with(
                  PartitionRepair.names(nodes), command.file(), revision));
        });
  }

  /** Writes the data directories of stopped members without starting or stopping any process. */
  void restoreOffline(
      EtcdAction.RestoreSnapshot command, List<NodeId> nodes, List<NodeId> members) {
    RaftWal.Backup data = restoreFor(command, nodes, members).data();
    nodes.forEach(node -> prepare(node, data));
  }

  /** Makes a stopped member the only voter from its next start. */
  void forceOffline(NodeId node) {
    prepare(node, forcedData(node));
  }

  private RaftWal.Backup forcedData(NodeId node) {
    RaftWal.Backup data = Bootstrap.forced(node, directories.software(node), ++lastLineage);
    directories.onForked(node, data);
    return data;
  }

  /** Allocates a lineage for members that start a cluster without data. */
  int newEmptyLineage() {
    group.expectOtherLineages();
    emptyLineages.add(++lastLineage);
    return lastLineage;
  }

  /** Whether the current cluster started without data, although a snapshot has been saved. */
  boolean awaitsRestore() {
    return emptyLineages.contains(group.lineage()) && !snapshots.isEmpty();
  }

  private void prepare(NodeId node, RaftWal.Backup data) {
    directories.write(node, data);
    preparedPeers.put(node, data.snapshot().configuration().members());
    group.expectOtherLineages();
  }

  void onStarting(NodeId node) {
    List<NodeId> peers = preparedPeers.remove(node);
    if (peers != null && !directories.software(node).isEmpty()) {
      directories.connect(List.of(node), peers);
      cluster.joined(node);
    }
  }

  /**
   * Adopts data that was prepared offline once its members elect a leader; an empty cluster is
   * adopted only if the current one has no leader.
   */
  private void onRaftEvent(EtcdLogged logged) {
    if (lastLineage > group.lineage()
        && logged.notice() instanceof RaftNotice.RoleChanged changed
        && changed.to() == Role.LEADER) {
      EtcdSoftware software = directories.software(logged.node());
      int lineage = software.identity().lineage();
      if (lineage > group.lineage()
          && (!emptyLineages.contains(lineage) || group.leader().isEmpty())) {
        adopt(software.wal().backup());
      }
    }
  }

  /** The latest restore if these nodes can still be part of it, or else a new one. */
  private Restore restoreFor(
      EtcdAction.RestoreSnapshot command, List<NodeId> nodes, List<NodeId> members) {
    EtcdImage saved = Objects.requireNonNull(snapshots.get(command.file()));
    Restore current = restore;
    if (current == null
        || !current.saved().equals(saved)
        || !current.members().equals(members)
        || current.command().bumpRevision() != command.bumpRevision()
        || !(current.remaining().containsAll(nodes)
            || current.data().identity().lineage() > group.lineage())) {
      Identity identity = new Identity(directories.newClusterId(), ++lastLineage, 0);
      RaftWal.Backup data = Bootstrap.restored(saved, members, command.bumpRevision(), identity);
      directories.ancestry().onRestored(command.file(), identity);
      current = new Restore(command, saved, members, data, new TreeSet<>(members));
    }
    current.remaining().removeAll(nodes);
    restore = current;
    return current;
  }

  /** Restarts a member as the only voter. Other members exit as soon as they contact it. */
  void forceNewCluster(NodeId node, Answer answer) {
    List<NodeId> nodes = List.of(node);
    directories.stop(nodes);
    // Members without data would start an empty cluster while the survivor is down.
    directories.stop(group.members().stream().filter(this::mayStartEmptyCluster).toList());
    directories.afterCopy(() -> directories.whileStopped(nodes, () -> force(node, answer)));
  }

  private boolean mayStartEmptyCluster(NodeId node) {
    EtcdSoftware software = directories.software(node);
    return software.isEmpty() && !software.configFiles().isEmpty();
  }

  private void force(NodeId node, Answer answer) {
    EtcdSoftware software = directories.software(node);
    if (!software.hasData()) {
      answer.onAnswer(/* done= */ false, EtcdReason.NO_DATA.with(node));
      return;
    }
    RaftWal.Backup data = forcedData(node);
    long discarded = software.wal().backup().lastIndex() - data.lastIndex();
    restore = null;
    adopt(data);
    directories.startWith(data, List.of(node));
    answer.onAnswer(
        /* done= */ true,
        EtcdReason.NEW_CLUSTER.with(
            node,
            node,
            data.lastIndex(),
            discarded == 0 ? Reason.NONE : EtcdReason.ENTRIES_DISCARDED.with(discarded)));
  }

  /** Makes the members with this data the current cluster for clients and checkers. */
  private void adopt(RaftWal.Backup data) {
    List<NodeId> members = data.snapshot().configuration().members();
    group.members().stream().filter(node -> !members.contains(node)).forEach(cluster::left);
    group.supersedeWith(data.identity().lineage());
    onRebuilt.accept(new UniformStoreView(members, EtcdImage.of(data.snapshot()).store().keys()));
  }

  long estimatedBytes() {
    return snapshots.values().stream().mapToLong(each -> each.store().estimatedBytes()).sum();
  }

  /** The same data on all members. */
  private record UniformStoreView(List<NodeId> members, Map<String, KeyValue> data)
      implements StoreView {

    @Override
    public Collection<String> keys() {
      return data.keySet();
    }

    @Override
    public List<NodeId> owners(String key) {
      return members;
    }

    @Override
    public List<String> values(NodeId owner, String key) {
      KeyValue found = data.get(key);
      return found == null ? List.of() : List.of(found.value());
    }
  }
}
