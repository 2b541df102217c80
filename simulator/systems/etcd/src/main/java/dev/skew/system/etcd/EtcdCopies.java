package dev.skew.system.etcd;

import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.Identity;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.HistoryMark;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.LossCause;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.Snapshot;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The values of a key on the members of the current cluster. Only the leader's value counts, unless
 * a later leader may have committed entries that it lacks. Otherwise, any member can become the
 * next leader.
 *
 * <p>If an operator has split the members into two clusters, the older one counts for as long as
 * enough of its members run to form a quorum.
 */
final class EtcdCopies implements DataCopies {

  private final ConsensusGroup group;
  private final DataDirectories directories;
  private final List<EtcdSoftware> installations;
  private final Map<NodeId, SavedKeys> saved = new HashMap<>(); // never iterated

  EtcdCopies(ConsensusGroup group, DataDirectories directories) {
    this.group = group;
    this.directories = directories;
    this.installations = group.members().stream().map(directories::software).toList();
  }

  /** The leader whose data counts, if there is one. */
  Optional<NodeId> authority() {
    OptionalInt main = mainCluster();
    return main.isEmpty()
        ? Optional.empty()
        : group
            .leaderAmong(member -> clusterOf(member) == main.getAsInt())
            .filter(leader -> !isOutdated(leader));
  }

  private boolean isOutdated(NodeId leader) {
    long term = group.term(leader);
    for (EtcdSoftware member : installations) {
      if (member.wal().lastTerm() > term
          && member.identity().cluster() == clusterOf(leader)
          && member.identity().lineage() == group.lineage()) {
        return true;
      }
    }
    return false;
  }

  /** The ID of the cluster that counts; empty if several exist and none has a quorum. */
  private OptionalInt mainCluster() {
    OptionalInt only = OptionalInt.empty();
    for (EtcdSoftware member : installations) {
      Identity identity = member.identity();
      if (identity.lineage() == group.lineage()) {
        if (only.isPresent() && only.getAsInt() != identity.cluster()) {
          return oldestWithQuorum();
        }
        only = only.isPresent() ? only : OptionalInt.of(identity.cluster());
      }
    }
    return only;
  }

  /** Called several times for each write, so it avoids streams. */
  private OptionalInt oldestWithQuorum() {
    int oldest = Integer.MAX_VALUE;
    for (NodeId member : group.members()) {
      if (isRunning(member) && clusterOf(member) < oldest && mayHaveQuorum(member)) {
        oldest = clusterOf(member);
      }
    }
    return oldest == Integer.MAX_VALUE ? OptionalInt.empty() : OptionalInt.of(oldest);
  }

  private Predicate<NodeId> inMainCluster() {
    OptionalInt main = mainCluster();
    return member -> main.isEmpty() || clusterOf(member) == main.getAsInt();
  }

  private Stream<NodeId> ofCurrentLineage() {
    return group.members().stream()
        .filter(member -> directories.software(member).identity().lineage() == group.lineage());
  }

  private boolean mayHaveQuorum(NodeId member) {
    Configuration configuration = group.state(member).configuration();
    int voters = 0;
    for (NodeId peer : configuration.voters()) {
      voters += isRunning(peer) && clusterOf(peer) == clusterOf(member) ? 1 : 0;
    }
    return voters >= configuration.quorum();
  }

  private int clusterOf(NodeId member) {
    return directories.software(member).identity().cluster();
  }

  @Override
  public KeySemantics semantics(String key) {
    return KeySemantics.REGISTER;
  }

  @Override
  public List<List<String>> serving(String key) {
    Optional<NodeId> leader = authority();
    return leader.isPresent()
        ? List.of(appliedOn(leader.get(), key))
        : running().filter(inMainCluster()).map(member -> appliedOn(member, key)).toList();
  }

  @Override
  public List<List<String>> pending(String key) {
    return authority()
        .map(Stream::of)
        .orElseGet(() -> running().filter(inMainCluster()))
        .map(member -> afterLogOn(member, key))
        .toList();
  }

  @Override
  public List<List<String>> stopped(String key) {
    if (authority().isPresent()) {
      return List.of();
    }
    return ofCurrentLineage()
        .filter(member -> group.server(member) == null)
        .filter(inMainCluster())
        .map(member -> afterLogOn(member, key))
        .toList();
  }

  @Override
  public List<Disregarded> disregarded(String key) {
    Optional<NodeId> leader = authority();
    List<NodeId> candidates = ofCurrentLineage().filter(inMainCluster()).toList();
    List<Disregarded> copies = new ArrayList<>();
    for (NodeId member : group.members()) {
      if (!candidates.contains(member)) {
        copies.add(new Disregarded(afterLogOn(member, key), beyond(candidates, historyOf(member))));
        copies.add(committedOn(member, key, candidates));
      } else if (leader.isPresent() && !member.equals(leader.get())) {
        // The leader overwrites the entries of a follower, whose index therefore proves nothing.
        copies.add(new Disregarded(afterLogOn(member, key), Optional.empty()));
      }
    }
    return copies;
  }

  @Override
  public List<Disregarded> backups(String key) {
    List<NodeId> candidates = ofCurrentLineage().filter(inMainCluster()).toList();
    return directories.ancestry().snapshots().stream()
        .map(
            each ->
                new Disregarded(
                    SavedKeys.copyIn(each.image(), key), beyond(candidates, each.position())))
        .toList();
  }

  /** A history, unless a member of the current cluster has all of it. */
  private Optional<HistoryMark> beyond(List<NodeId> candidates, HistoryMark history) {
    return Optional.of(history)
        .filter(own -> candidates.stream().noneMatch(each -> historyOf(each).includes(own)));
  }

  @Override
  public boolean awaitsLeader() {
    return authority().isEmpty();
  }

  @Override
  public Optional<HistoryMark> leaderHistory() {
    return authority().map(this::historyOf);
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.WRONG_LEADER;
  }

  private Stream<NodeId> running() {
    return group.members().stream().filter(this::isRunning);
  }

  private boolean isRunning(NodeId member) {
    return group.server(member) != null && group.isCurrent(member);
  }

  private List<String> appliedOn(NodeId member, String key) {
    return DataCopies.copyOf(Objects.requireNonNull(group.server(member)).valueOf(key));
  }

  /**
   * The value once a member has applied its log. A leader's own proposals are new writes until it
   * has committed them, and preserve nothing.
   */
  private List<String> afterLogOn(NodeId member, String key) {
    EtcdServer server = group.server(member);
    if (server == null) {
      return savedOn(member).copyOf(key);
    }
    RaftState state = server.state();
    Snapshot snapshot = state.log().snapshot();
    List<String> copy =
        server.appliedIndex() < snapshot.index()
            ? SavedKeys.copyIn(snapshot, key)
            : appliedOn(member, key);
    long first = Math.max(server.appliedIndex(), snapshot.index()) + 1;
    for (long index = first; index <= state.lastIndex(); index++) {
      Entry entry = state.log().entryAt(index);
      if (state.isLeader() && entry.term() == state.term() && index > state.commit()) {
        break;
      }
      copy = SavedKeys.copyAfter(entry, key, copy);
    }
    return copy;
  }

  /** A cluster that is forced from a member keeps only the committed entries. */
  private Disregarded committedOn(NodeId member, String key, List<NodeId> candidates) {
    EtcdServer server = group.server(member);
    long index = server == null ? savedOn(member).commit() : server.appliedIndex();
    return new Disregarded(
        server == null ? savedOn(member).committedCopyOf(key) : appliedOn(member, key),
        beyond(candidates, positionOf(member, index)));
  }

  private HistoryMark historyOf(NodeId member) {
    boolean isStopped = group.server(member) == null;
    return positionOf(member, isStopped ? savedOn(member).lastIndex() : group.lastIndex(member));
  }

  private HistoryMark positionOf(NodeId member, long index) {
    return directories.ancestry().positionOf(directories.software(member).identity(), index);
  }

  private SavedKeys savedOn(NodeId member) {
    RaftWal wal = directories.software(member).wal();
    return saved.compute(
        member, (id, known) -> known != null && known.isOf(wal) ? known : new SavedKeys(wal));
  }
}
