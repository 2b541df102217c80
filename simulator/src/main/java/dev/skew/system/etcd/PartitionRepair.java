package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.rehearse.cluster.OperatorConsole;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdSoftware;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.node.NodeActor;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What operators do to a consensus group that has come apart: make one partition the cluster, bring
 * back what the other had written, and take its members in again.
 */
final class PartitionRepair {

  /** To copy a data directory and start the process: seconds where it is small. */
  private static final long RESTORE_NANOS = 2 * SimTime.SECOND;

  /** From the start of one added member to the addition of the next. */
  private static final long ADD_NANOS = SimTime.SECOND;

  private static final Reason NO_LEADER = Reason.verbatim("etcdserver: no leader");

  /** etcd's own words ({@code ErrNotEnoughStartedMembers}). */
  private static final String NOT_ENOUGH =
      "etcdserver: re-configuration failed due to not enough started members";

  private final Cluster cluster;
  private final ConsensusGroup group;
  private final OperatorConsole console;
  private int clusters;

  PartitionRepair(Cluster cluster, ConsensusGroup group) {
    this.cluster = cluster;
    this.group = group;
    this.console = cluster.console();
  }

  /** A member loses its data when it rejoins, so no rival leader may be among the nodes either. */
  Optional<Reason> refuseRejoin(List<NodeId> nodes) {
    return requireOneLeader(nodes, leadersWithout(List.of()));
  }

  Optional<Reason> refuseReplay(List<NodeId> nodes) {
    List<NodeId> leaders = leadersWithout(nodes);
    return requireOneLeader(nodes, leaders)
        .or(() -> replayOf(nodes.get(0), leaders.get(0)).refusal());
  }

  private Optional<Reason> requireOneLeader(List<NodeId> nodes, List<NodeId> rivals) {
    if (leadersWithout(nodes).isEmpty()) {
      return Optional.of(NO_LEADER);
    }
    return rivals.size() > 1
        ? Optional.of(EtcdReason.SEVERAL_LEADERS.with(names(rivals)))
        : Optional.empty();
  }

  Optional<Reason> refusePromotion(List<NodeId> nodes, boolean isForced) {
    for (NodeId node : nodes) {
      if (!group.isUp(node)) {
        return Optional.of(EtcdReason.MEMBER_DOWN.with(node));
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
              NOT_ENOUGH, voters, configuration.voters().size(), configuration.quorum()));
    }
    if (nodes.stream().noneMatch(group::isLeader)) {
      return Optional.of(NO_LEADER);
    }
    return largerCluster(nodes, voters);
  }

  /**
   * Who leads more members than these, if somebody does. A cluster that was begun by force counts a
   * quorum of its own few; to stop the quorum that all began with would lose what it acknowledged.
   */
  private Optional<Reason> largerCluster(List<NodeId> nodes, long voters) {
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
      stop(nodes);
      later(() -> startNewCluster(nodes, answer));
    } else {
      fence(nodes, answer);
    }
  }

  void startRejoin(List<NodeId> nodes, Answer answer) {
    stop(nodes);
    later(() -> rejoin(nodes, answer));
  }

  void replay(List<NodeId> nodes, Answer answer) {
    replayOf(nodes.get(0), leadersWithout(nodes).get(0)).run(console, answer);
  }

  private void fence(List<NodeId> nodes, Answer answer) {
    List<NodeId> others =
        group.members().stream().filter(node -> !nodes.contains(node) && group.isUp(node)).toList();
    stop(others);
    NodeId leader = nodes.stream().filter(group::isLeader).findFirst().orElseThrow();
    answer.onAnswer(
        true,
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
    RaftWal.Backup fresh = found.ofNewCluster(++clusters, Configuration.ofVoters(nodes));
    startWith(fresh, nodes);
    long discarded = found.lastIndex() - fresh.lastIndex();
    answer.onAnswer(
        true,
        EtcdReason.NEW_CLUSTER.with(
            names(nodes),
            source,
            fresh.hardState().commit(),
            discarded == 0 ? Reason.NONE : EtcdReason.ENTRIES_DISCARDED.with(discarded)));
  }

  private void rejoin(List<NodeId> nodes, Answer answer) {
    List<NodeId> leaders = leadersWithout(nodes);
    if (leaders.size() != 1) {
      answer.onAnswer(false, NO_LEADER);
      return;
    }
    NodeId leader = leaders.get(0);
    Configuration members = group.state(leader).configuration();
    startWithDataOf(leader, nodes.stream().filter(members::contains).toList());
    List<NodeId> strangers = nodes.stream().filter(node -> !members.contains(node)).toList();
    add(
        leader,
        new ArrayDeque<>(strangers),
        (done, text) ->
            answer.onAnswer(
                done, done ? EtcdReason.MEMBERS_REJOINED.with(names(nodes), leader) : text));
  }

  /**
   * Adds members to a cluster that has never had them: one after the other, each of them started
   * before the next, or two living members of four would have no quorum to add a fifth.
   */
  private void add(NodeId leader, ArrayDeque<NodeId> strangers, Answer answer) {
    if (strangers.isEmpty()) {
      answer.onAnswer(true, Reason.NONE);
      return;
    }
    NodeId node = strangers.removeFirst();
    MembershipChange change = new MembershipChange(MembershipChange.Kind.ADD_VOTER, node);
    console.ask(
        leader,
        id -> new AdminRequest.ChangeMember(id, change),
        Reason.NONE,
        (isMember, error) -> {
          if (isMember) {
            startWithDataOf(leader, List.of(node));
            after(ADD_NANOS, () -> add(leader, strangers, answer));
          } else {
            answer.onAnswer(false, error);
          }
        });
  }

  private void startWithDataOf(NodeId leader, List<NodeId> nodes) {
    startWith(wal(leader).backup().ofFollower(leader), nodes);
  }

  /** Somebody may have started them during the copy; no data is exchanged under a process. */
  private void startWith(RaftWal.Backup backup, List<NodeId> nodes) {
    List<NodeId> running = nodes.stream().filter(group::isUp).toList();
    if (!running.isEmpty()) {
      stop(running);
      after(0, () -> startWith(backup, nodes));
      return;
    }
    nodes.forEach(node -> software(node).restore(backup));
    start(nodes);
  }

  private WalReplay replayOf(NodeId node, NodeId leader) {
    return new WalReplay(node, wal(node).appended(), leader, group);
  }

  private List<NodeId> leadersWithout(List<NodeId> nodes) {
    return group.members().stream()
        .filter(node -> !nodes.contains(node) && group.isUp(node) && group.isLeader(node))
        .toList();
  }

  private void stop(List<NodeId> nodes) {
    nodes.forEach(node -> cluster.tell(node, new NodeActor.Crash(false, false)));
  }

  private void start(List<NodeId> nodes) {
    nodes.forEach(node -> cluster.tell(node, new NodeActor.Start()));
  }

  private void later(Runnable step) {
    after(RESTORE_NANOS, step);
  }

  private void after(long nanos, Runnable step) {
    cluster.queue().schedule(cluster.queue().nowNanos() + nanos, nothing -> step.run(), null);
  }

  private RaftWal wal(NodeId node) {
    return software(node).wal();
  }

  private EtcdSoftware software(NodeId node) {
    return (EtcdSoftware) cluster.software(node);
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }
}
