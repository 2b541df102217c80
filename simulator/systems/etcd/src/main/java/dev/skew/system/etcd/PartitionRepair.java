package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.cluster.OperatorConsole;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Operator repairs for a split consensus group: promotes one partition, replays the other's writes
 * and rejoins its members.
 */
final class PartitionRepair {

  /** The delay between starting one added member and adding the next. */
  private static final long ADD_INTERVAL_NANOS = SimTime.SECOND;

  static final Reason NO_LEADER = Reason.verbatim("etcdserver: no leader");

  /** etcd's {@code ErrNotEnoughStartedMembers}. */
  private static final String NOT_ENOUGH_STARTED_MEMBERS =
      "etcdserver: re-configuration failed due to not enough started members";

  private final ConsensusGroup group;
  private final OperatorConsole console;
  private final DataDirectories directories;

  PartitionRepair(Cluster cluster, ConsensusGroup group, DataDirectories directories) {
    this.directories = directories;
    this.group = group;
    this.console = cluster.console();
  }

  /** Rejoining erases a member's data, so a competing leader among the nodes is also an error. */
  Optional<Reason> refuseRejoin(List<NodeId> nodes) {
    return requireOneLeader(nodes, leadersWithout(List.of()));
  }

  Optional<Reason> refuseReplay(List<NodeId> nodes) {
    List<NodeId> leaders = leadersWithout(nodes);
    return requireOneLeader(nodes, leaders)
        .or(() -> replayOf(nodes.get(0), leaders.get(0)).refusal());
  }

  private Optional<Reason> requireOneLeader(List<NodeId> nodes, List<NodeId> leaders) {
    if (leadersWithout(nodes).isEmpty()) {
      return Optional.of(NO_LEADER);
    }
    return leaders.size() > 1
        ? Optional.of(EtcdReason.SEVERAL_LEADERS.with(names(leaders)))
        : Optional.empty();
  }

  Optional<Reason> refusePromotion(List<NodeId> nodes, boolean isForced) {
    for (NodeId node : nodes) {
      if (!group.isUp(node)) {
        return Optional.of(EtcdReason.MEMBER_DOWN.with(node));
      }
      if (group.isSuperseded(node) || !directories.software(node).hasData()) {
        return Optional.of(EtcdReason.NO_CURRENT_DATA.with(node));
      }
    }
    if (isForced) {
      return Optional.empty();
    }
    Configuration configuration = group.state(nodes.get(0)).configuration();
    long voters = configuration.voters().stream().filter(nodes::contains).count();
    if (voters < configuration.quorum()) {
      return Optional.of(
          EtcdReason.PARTITION_WITHOUT_QUORUM.with(
              NOT_ENOUGH_STARTED_MEMBERS,
              voters,
              configuration.voters().size(),
              configuration.quorum()));
    }
    if (nodes.stream().noneMatch(group::isLeader)) {
      return Optional.of(NO_LEADER);
    }
    return refuseIfLargerCluster(nodes, voters);
  }

  /**
   * Rejects the promotion if another leader has a larger quorum. A forced cluster has a quorum
   * among its few members, and stopping the original quorum would lose acknowledged writes.
   */
  private Optional<Reason> refuseIfLargerCluster(List<NodeId> nodes, long voters) {
    for (NodeId leader : leadersWithout(nodes)) {
      Configuration others = group.state(leader).configuration();
      long up =
          others.voters().stream()
              .filter(node -> !nodes.contains(node) && group.isUp(node))
              .count();
      if (up >= others.quorum() && up > voters) {
        return Optional.of(EtcdReason.LARGER_PARTITION.with(leader, up, others.voters().size()));
      }
    }
    return Optional.empty();
  }

  void promote(List<NodeId> nodes, boolean isForced, Answer answer) {
    if (isForced) {
      directories.stop(nodes);
      directories.afterCopy(() -> startNewCluster(nodes, answer));
    } else {
      fence(nodes, answer);
    }
  }

  void startRejoin(List<NodeId> nodes, Answer answer) {
    directories.stop(nodes);
    directories.afterCopy(() -> rejoin(nodes, answer));
  }

  void replay(List<NodeId> nodes, Answer answer) {
    replayOf(nodes.get(0), leadersWithout(nodes).get(0)).run(console, answer);
  }

  private void fence(List<NodeId> nodes, Answer answer) {
    List<NodeId> others =
        group.members().stream().filter(node -> !nodes.contains(node) && group.isUp(node)).toList();
    directories.stop(others);
    NodeId leader = nodes.stream().filter(group::isLeader).findFirst().orElseThrow();
    answer.onAnswer(
        /* done= */ true,
        EtcdReason.PARTITION_PROMOTED.with(
            leader,
            nodes.size(),
            group.members().size(),
            others.isEmpty() ? Reason.NONE : EtcdReason.MEMBERS_STOPPED.with(names(others))));
  }

  private void startNewCluster(List<NodeId> nodes, Answer answer) {
    Comparator<NodeId> byCommit =
        Comparator.comparingLong(node -> wal(node).backup().hardState().commit());
    NodeId source =
        nodes.stream().max(byCommit.thenComparing(Comparator.reverseOrder())).orElseThrow();
    RaftWal.Backup found = wal(source).backup();
    RaftWal.Backup fresh =
        found.ofNewCluster(directories.newClusterId(), Configuration.ofVoters(nodes));
    directories.onForked(source, fresh);
    directories.startWith(fresh, nodes);
    long discarded = found.lastIndex() - fresh.lastIndex();
    answer.onAnswer(
        /* done= */ true,
        EtcdReason.NEW_CLUSTER.with(
            names(nodes),
            source,
            fresh.hardState().commit(),
            discarded == 0 ? Reason.NONE : EtcdReason.ENTRIES_DISCARDED.with(discarded)));
  }

  private void rejoin(List<NodeId> nodes, Answer answer) {
    List<NodeId> leaders = leadersWithout(nodes);
    if (leaders.size() != 1) {
      answer.onAnswer(/* done= */ false, NO_LEADER);
      return;
    }
    NodeId leader = leaders.get(0);
    Configuration members = group.state(leader).configuration();
    startWithDataOf(leader, nodes.stream().filter(members::contains).toList());
    List<NodeId> newMembers = nodes.stream().filter(node -> !members.contains(node)).toList();
    add(
        leader,
        new ArrayDeque<>(newMembers),
        (done, text) ->
            answer.onAnswer(
                done, done ? EtcdReason.MEMBERS_REJOINED.with(names(nodes), leader) : text));
  }

  /**
   * Adds new members one at a time and starts each before the next, because two live members of
   * four have no quorum to add a fifth.
   */
  private void add(NodeId leader, ArrayDeque<NodeId> newMembers, Answer answer) {
    if (newMembers.isEmpty()) {
      answer.onAnswer(/* done= */ true, Reason.NONE);
      return;
    }
    NodeId node = newMembers.removeFirst();
    MembershipChange change = new MembershipChange(MembershipChange.Kind.ADD_VOTER, node);
    console.ask(
        leader,
        id -> new AdminRequest.ChangeMember(id, change),
        Reason.NONE,
        (isMember, error) -> {
          if (isMember) {
            startWithDataOf(leader, List.of(node));
            directories.after(ADD_INTERVAL_NANOS, () -> add(leader, newMembers, answer));
          } else {
            answer.onAnswer(/* done= */ false, error);
          }
        });
  }

  private void startWithDataOf(NodeId leader, List<NodeId> nodes) {
    directories.startWith(wal(leader).backup().ofFollower(leader), nodes);
  }

  private WalReplay replayOf(NodeId node, NodeId leader) {
    return new WalReplay(node, wal(node).appended(), leader, group);
  }

  private List<NodeId> leadersWithout(List<NodeId> nodes) {
    return group.members().stream()
        .filter(node -> !nodes.contains(node) && group.isCurrent(node) && group.isLeader(node))
        .toList();
  }

  private RaftWal wal(NodeId node) {
    return directories.software(node).wal();
  }

  static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }
}
