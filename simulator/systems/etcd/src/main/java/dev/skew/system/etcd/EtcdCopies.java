package dev.skew.system.etcd;

import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.check.DataCopies;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.check.LossCause;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.RaftState;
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
  private Optional<NodeId> authority() {
    return group.leaderAmong(inMainCluster()).filter(leader -> !isOutdated(leader));
  }

  private boolean isOutdated(NodeId leader) {
    long term = group.term(leader);
    for (EtcdSoftware member : installations) {
      if (member.wal().lastTerm() > term && member.identity().cluster() == clusterOf(leader)) {
        return true;
      }
    }
    return false;
  }

  private Predicate<NodeId> inMainCluster() {
    if (!directories.mayHaveSeveralClusters()) {
      return member -> true;
    }
    OptionalInt oldest = running().filter(this::mayHaveQuorum).mapToInt(this::clusterOf).min();
    return member -> oldest.isEmpty() || clusterOf(member) == oldest.getAsInt();
  }

  private boolean mayHaveQuorum(NodeId member) {
    Configuration configuration = group.state(member).configuration();
    long voters =
        running()
            .filter(peer -> configuration.voters().contains(peer))
            .filter(peer -> clusterOf(peer) == clusterOf(member))
            .count();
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
        .flatMap(member -> unappliedOn(member, key).stream())
        .toList();
  }

  @Override
  public List<List<String>> stopped(String key) {
    if (authority().isPresent()) {
      return List.of();
    }
    return group.members().stream()
        .filter(member -> group.server(member) == null)
        .filter(inMainCluster())
        .filter(member -> directories.software(member).identity().lineage() == group.lineage())
        .map(member -> savedOn(member).copyOf(key))
        .toList();
  }

  @Override
  public List<List<String>> disregarded(String key) {
    return running().map(member -> appliedOn(member, key)).toList();
  }

  @Override
  public LossCause causeOfFalseAcknowledgment() {
    return LossCause.WRONG_LEADER;
  }

  private Stream<NodeId> running() {
    return group.members().stream()
        .filter(member -> group.server(member) != null && group.isCurrent(member));
  }

  private List<String> appliedOn(NodeId member, String key) {
    String value = Objects.requireNonNull(group.server(member)).valueOf(key);
    return value == null ? List.of() : List.of(value);
  }

  /** A leader's own proposals are new writes until it has committed them, and preserve nothing. */
  private List<List<String>> unappliedOn(NodeId member, String key) {
    EtcdServer server = Objects.requireNonNull(group.server(member));
    RaftState state = server.state();
    List<List<String>> copies = new ArrayList<>();
    long first = Math.max(server.appliedIndex() + 1, state.log().firstIndex());
    if (server.appliedIndex() < state.log().snapshot().index()) {
      copies.add(SavedKeys.copyIn(state.log().snapshot(), key));
    }
    for (long index = first; index <= state.lastIndex(); index++) {
      Entry entry = state.log().entryAt(index);
      if (state.isLeader() && entry.term() == state.term() && index > state.commit()) {
        break;
      }
      SavedKeys.copyIn(entry, key).ifPresent(copies::add);
    }
    return copies;
  }

  private SavedKeys savedOn(NodeId member) {
    RaftWal wal = directories.software(member).wal();
    return saved.compute(
        member, (id, known) -> known != null && known.isOf(wal) ? known : new SavedKeys(wal));
  }
}
