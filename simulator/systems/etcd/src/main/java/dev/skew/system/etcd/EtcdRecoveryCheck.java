package dev.skew.system.etcd;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.DataRecovery;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.raft.Configuration;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** etcd has recovered when as many voters as at the start follow one leader, without alarms. */
final class EtcdRecoveryCheck implements RecoveryCheck, DataRecovery {

  /** A member must have applied what the leader had committed this long ago. */
  private static final int LAG_SECONDS = 5;

  /** The fraction of the quota at which the alert EtcdDatabaseNearQuota fires. */
  private static final double NEAR_QUOTA = 0.8;

  private final EtcdDeployment etcd;
  private final ConsensusGroup group;
  private final Cluster cluster;
  private final int size;

  /** The leader's commit index in each of the last seconds. */
  private final Deque<Long> commits = new ArrayDeque<>();

  private Configuration membership;
  private long revision;
  private long revisionsPerSecond;
  private boolean hadQuorum = true;
  private boolean hadAlarm;
  private long unrecoverable;

  EtcdRecoveryCheck(EtcdDeployment etcd, Cluster cluster) {
    this.etcd = etcd;
    this.group = etcd.group();
    this.cluster = cluster;
    List<NodeId> voters = group.members().stream().filter(id -> !cluster.isOutside(id)).toList();
    this.size = voters.size();
    this.membership = new Configuration(voters, List.of());
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    if (size == 0) {
      return List.of();
    }
    Optional<NodeId> leader = mainLeader();
    leader.ifPresent(node -> membership = group.state(node).configuration());
    trackQuorum();
    if (leader.isEmpty() || !hadQuorum) {
      commits.clear();
      return List.of(
          RecoveryProblem.of(RecoveryProblem.Kind.SERVER, group.members(), "etcd has no leader"));
    }
    commits.addLast(group.commitIndex(leader.get()));
    if (commits.size() > LAG_SECONDS) {
      commits.removeFirst();
    }
    List<RecoveryProblem> problems = new ArrayList<>();
    for (NodeId node : group.members()) {
      if (group.isUp(node) && (membership.contains(node) || !cluster.isOutside(node))) {
        memberProblem(node, leader.get())
            .ifPresent(text -> problems.add(RecoveryProblem.server(node, text)));
      }
    }
    membership
        .members()
        .forEach(node -> riskAtRestart(node).map(RecoveryProblem::state).ifPresent(problems::add));
    if (etcd.recovery().awaitsRestore()) {
      problems.add(
          RecoveryProblem.state(
              "etcd has started as an empty cluster, and no snapshot was restored"));
    }
    if (membership.voters().size() < size) {
      problems.add(
          RecoveryProblem.state(
              "etcd has %d of its %d voting members".formatted(membership.voters().size(), size)));
    }
    if (!server(leader.get()).store().alarms().isEmpty()) {
      hadAlarm = true;
      problems.add(RecoveryProblem.state("etcd rejects writes: the NOSPACE alarm is active"));
    } else if (hadAlarm) {
      membership.voters().stream()
          .filter(node -> group.isUp(node) && isNearQuota(server(node)))
          .forEach(
              node ->
                  problems.add(RecoveryProblem.state(node.name() + " is still near its quota")));
    }
    return problems;
  }

  private Optional<String> riskAtRestart(NodeId node) {
    return etcd.config(node)
        .filter(EtcdConfig::forcesNewCluster)
        .map(
            config ->
                "%s removes all other members at its next start: ETCD_FORCE_NEW_CLUSTER is still set in %s"
                    .formatted(node, EtcdConfig.PATH));
  }

  private static boolean isNearQuota(EtcdServer server) {
    return server.backend().sizeBytes() > NEAR_QUOTA * (double) server.options().quotaBytes();
  }

  /** The leader of the largest cluster, regardless of term. */
  private Optional<NodeId> mainLeader() {
    return group.selfDeclaredLeaders().stream()
        .max(
            Comparator.comparingLong(this::followers)
                .thenComparing(group::isCurrent)
                .thenComparingLong(group::term));
  }

  private long followers(NodeId leader) {
    return group.members().stream()
        .filter(node -> group.isUp(node) && leader.equals(group.state(node).leader()))
        .count();
  }

  private Optional<String> memberProblem(NodeId node, NodeId leader) {
    if (server(node).identity().lineage() != server(leader).identity().lineage()
        || !membership.contains(node)) {
      return Optional.of("is running, but not as a member of the cluster of " + leader.name());
    }
    if (!leader.equals(group.state(node).leader())) {
      return Optional.of("does not follow the leader, " + leader.name());
    }
    if (membership.learners().contains(node)) {
      return Optional.of("is still a learner");
    }
    boolean isBehind =
        commits.size() == LAG_SECONDS && server(node).appliedIndex() < commits.getFirst();
    return isBehind
        ? Optional.of("is more than %d s behind the leader".formatted(LAG_SECONDS))
        : Optional.empty();
  }

  /** Records, when quorum is lost, how many writes the surviving members may lack. */
  private void trackQuorum() {
    List<NodeId> live = membership.voters().stream().filter(group::isUp).toList();
    long best = live.stream().mapToLong(node -> server(node).revision()).max().orElse(0);
    boolean hasQuorum = live.size() >= membership.quorum();
    if (hasQuorum) {
      revisionsPerSecond = Math.max(0, best - revision);
      revision = best;
    } else if (hadQuorum) {
      // A follower does not know yet that the last entries are committed.
      long inFlight = Math.max(10, Math.min(100, revisionsPerSecond));
      long missing = live.isEmpty() ? Integer.MAX_VALUE : Math.max(0, revision - best) + inFlight;
      unrecoverable = unrecoverable == 0 ? missing : unrecoverable;
    }
    hadQuorum = hasQuorum;
  }

  private EtcdServer server(NodeId node) {
    return Objects.requireNonNull(group.server(node));
  }

  @Override
  public boolean isInService(NodeId node) {
    return membership.contains(node);
  }

  @Override
  public boolean isRunning(NodeId member) {
    return group.server(member) != null;
  }

  /**
   * A forced new cluster drops the entries that the member does not know to be committed. A cluster
   * that has started empty needs a restore, which drops all that it has accepted since.
   */
  @Override
  public Function<String, List<String>> recoverableFrom(NodeId member) {
    if (etcd.recovery().awaitsRestore()) {
      return key -> List.of();
    }
    EtcdServer server = server(member);
    return key -> Stream.ofNullable(server.valueOf(key)).toList();
  }

  /** The tool is {@code etcdctl make-mirror}. */
  @Override
  public boolean canCopyFromSecondLeader() {
    return true;
  }

  @Override
  public long unrecoverableWrites() {
    return unrecoverable;
  }
}
