package dev.skew.system.mysql;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.check.StoreView;
import dev.skew.world.replica.Gtid;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The primary and its replicas as an outsider sees them who sees everything. The primary is whoever
 * was promoted last, or told to take writes after that: what it holds is what there is, whoever
 * else takes writes.
 */
final class ReplicationObservation implements StoreView, HealthCheck, TraceListener {

  /** A replica that is further behind does not keep up. */
  private static final long LATE_SECONDS = 5;

  /** The fewest commits between two compactions. */
  private static final int COMPACTION_STEP = 1_000;

  /** A commit of some primary, in the order in which they happened. */
  private record Commit(Gtid gtid, long atNanos) {}

  private final List<NodeId> members;
  private final Cluster cluster;
  private final List<Commit> commits = new ArrayList<>();
  private final Map<String, Long> numbered = new HashMap<>(); // the highest of each server

  /** Commits whose GTID another commit has by now. */
  private final BitSet superseded = new BitSet();

  private final Map<NodeId, Integer> executedUpTo = new HashMap<>(); // never iterated
  private NodeId primary;

  /** What each replica has skipped, and would lose if it were promoted. */
  private final Map<NodeId, List<Gtid>> skipped = new HashMap<>(); // never iterated

  /** The servers whose source an administrator has removed, as in a manual failover. */
  private final Set<NodeId> detached = new HashSet<>(); // never iterated

  private int compactAtSize = COMPACTION_STEP;

  /** The heartbeats and administrators' commits since the last compaction. */
  private int otherCommits;

  /** Whether rows can differ without an errant transaction, which takes longer to check. */
  private boolean isEdited;

  /** Who was removed, or was the primary and made way by force: nobody waits for them. */
  private final Set<NodeId> invalidated = new HashSet<>(); // never iterated

  /**
   * What a cluster begins with.
   *
   * @param members at least one; the first that is no spare is the primary
   */
  ReplicationObservation(List<NodeId> members, Cluster cluster) {
    this.members = List.copyOf(members);
    this.cluster = cluster;
    this.primary = firstPrimary();
  }

  NodeId firstPrimary() {
    return initialMembers().stream().findFirst().orElse(members.get(0));
  }

  /** The servers that run from the start: all but the spares. */
  List<NodeId> initialMembers() {
    return cluster.scenario().topology().withRole(MysqlSystem.ROLE).stream()
        .filter(node -> !node.spare())
        .map(Topology.Node::id)
        .toList();
  }

  void listenTo(Trace trace) {
    trace.listen(this, List.of(ReplicaEvent.class));
  }

  List<NodeId> members() {
    return members;
  }

  /** Whose history counts. */
  NodeId primary() {
    return primary;
  }

  boolean isPromotedManually() {
    return detached.contains(primary);
  }

  /** The server's state, or null while it is down. */
  @Nullable MysqlNode node(NodeId node) {
    return cluster.process(node) instanceof MysqlServer server ? server.node() : null;
  }

  /** Servers that are up and replicate from another. */
  List<NodeId> replicas() {
    List<NodeId> replicas = new ArrayList<>();
    for (NodeId member : members) {
      MysqlNode node = node(member);
      if (node != null && node.source().isPresent()) {
        replicas.add(member);
      }
    }
    return replicas;
  }

  /** Servers that are down though the others count on them. */
  List<NodeId> missing() {
    return members.stream()
        .filter(member -> node(member) == null && !invalidated.contains(member))
        .filter(member -> !cluster.isOutside(member))
        .toList();
  }

  /**
   * Whether each live server that was not removed accepts connections, and is the primary or keeps
   * up with it.
   */
  @Override
  public boolean isHealthy(long atNanos) {
    for (NodeId member : members) {
      MysqlNode node = node(member);
      if (node != null && node.isMember() && !isHealthy(node, atNanos)) {
        return false;
      }
    }
    return true;
  }

  /** A former primary takes no writes. */
  @Override
  public boolean isExcused(NodeId node) {
    return replicas().contains(node);
  }

  @Override
  public IntSupplier watchDivergence() {
    return () ->
        (int)
            members.stream()
                .flatMap(member -> Stream.ofNullable(node(member)))
                .filter(this::isDiverged)
                .count();
  }

  private boolean isHealthy(MysqlNode node, long atNanos) {
    return !node.view(atNanos).isOutOfConnections()
        && (node.self().equals(primary) || keepsUp(node, atNanos));
  }

  private boolean keepsUp(MysqlNode node, long atNanos) {
    ReplicaStatus status = node.status(atNanos);
    return status.ioRunning() == ReplicaStatus.IoState.YES
        && status.sqlRunning()
        && errant(node) == 0
        && lagNanos(node, atNanos) <= (node.delaySeconds() + LATE_SECONDS) * SimTime.SECOND;
  }

  /** Servers that are up and take writes. */
  List<NodeId> writable() {
    List<NodeId> writable = new ArrayList<>();
    for (NodeId member : members) {
      MysqlNode node = node(member);
      if (node != null && !node.isReadOnly()) {
        writable.add(member);
      }
    }
    return writable;
  }

  /** The age of the oldest commit of the primary that a server lacks, 0 where it lacks none. */
  long lagNanos(MysqlNode node, long atNanos) {
    MysqlNode source = node(primary);
    int at = executedUpTo.getOrDefault(node.self(), 0);
    while (at < commits.size()
        && (superseded.get(at) || !isMissing(commits.get(at).gtid(), node, source))) {
      at++;
    }
    executedUpTo.put(node.self(), at);
    return at == commits.size() ? 0 : atNanos - commits.get(at).atNanos();
  }

  /** What the primary never got, or dropped, counts for nobody's lag. */
  private static boolean isMissing(Gtid gtid, MysqlNode node, @Nullable MysqlNode source) {
    return !node.executed().contains(gtid) && (source == null || source.executed().contains(gtid));
  }

  /**
   * Commits of any primary that the present one lacks; none while it is down.
   *
   * <p>A server numbers on from what it holds: made a copy of another and promoted again it gives
   * the numbers of what it has lost to something else. Who has that has not the first.
   */
  long transactionsLost() {
    MysqlNode source = node(primary);
    long lost = source == null ? 0 : superseded.cardinality();
    for (int i = 0; source != null && i < commits.size(); i++) {
      lost += superseded.get(i) || source.executed().contains(commits.get(i).gtid()) ? 0 : 1;
    }
    return lost;
  }

  /** Transactions that a server has and the primary lacks. */
  long errant(MysqlNode node) {
    MysqlNode source = node(primary);
    return source == null ? 0 : node.executed().countOutside(source.synced());
  }

  /** Whether a server has what the primary lacks, or other rows after the same transactions. */
  boolean isDiverged(MysqlNode node) {
    MysqlNode source = node(primary);
    if (source == null) {
      return false;
    }
    if (errant(node) > 0) {
      return true;
    }
    return isEdited
        ? source.differsFrom(node)
        : node.executed().equals(source.executed()) && !node.rows().equals(source.rows());
  }

  @Override
  public void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof ReplicaEvent.Committed committed) {
      number(committed.gtid());
      commits.add(new Commit(committed.gtid(), atNanos));
    } else if (event instanceof ReplicaEvent.AdminCommitted committed) {
      onAdminCommit(committed.node(), committed.gtid());
    } else if (event instanceof ReplicaEvent.DataEdited) {
      isEdited = true;
    } else if (event instanceof ReplicaEvent.Promoted promoted) {
      if (promoted.isForced()) {
        invalidated.add(primary);
      }
      invalidated.remove(promoted.node());
      primaryIs(promoted.node());
    } else if (event instanceof ReplicaEvent.Left left) {
      invalidated.add(left.node());
    } else if (event instanceof ReplicaEvent.Followed followed) {
      invalidated.remove(followed.node());
    } else if (event instanceof ReplicaEvent.ReadOnlySet set && !set.isOn()) {
      takesWrites(set.node());
    } else if (event instanceof ReplicaEvent.SourceReset reset) {
      detached.add(reset.node());
      if (writable().contains(reset.node())) {
        takesWrites(reset.node());
      }
    } else if (event instanceof ReplicaEvent.Rebuilt rebuilt) {
      executedUpTo.remove(rebuilt.node());
      skipped.remove(rebuilt.node());
    }
  }

  /** An empty transaction on the primary takes the GTID of a commit, but does not restore it. */
  private void onAdminCommit(NodeId node, Gtid gtid) {
    otherCommits++;
    if (gtid.server().equals(node.name())) {
      number(gtid);
    } else if (node.equals(primary)) {
      supersede(gtid);
    } else {
      skipped.computeIfAbsent(node, absent -> new ArrayList<>()).add(gtid);
    }
  }

  private void number(Gtid gtid) {
    if (gtid.number() > numbered.getOrDefault(gtid.server(), 0L)) {
      numbered.put(gtid.server(), gtid.number());
    } else {
      supersede(gtid);
    }
  }

  /** Whether enough was committed since the last compaction to pay for another. */
  boolean isCompactionDue() {
    return commits.size() + otherCommits >= compactAtSize;
  }

  /**
   * Drops the transactions that every server has executed. They can be neither lost nor late.
   *
   * @param servers all of them, including those that are down or removed
   * @param keep transactions that each binary log keeps in any case
   */
  void compact(List<MysqlNode> servers, int keep) {
    if (servers.stream().anyMatch(MysqlNode::isRebuilding)) {
      return; // a copy in flight may be older than what any server has now
    }
    GtidSet replicated =
        servers.stream().map(MysqlNode::executed).reduce(GtidSet::intersection).orElseThrow();
    servers.forEach(server -> server.evictReplicated(replicated, keep));
    int[] movedTo = new int[commits.size() + 1];
    BitSet wasSuperseded = (BitSet) superseded.clone();
    superseded.clear();
    int kept = 0;
    for (int i = 0; i < commits.size(); i++) {
      if (wasSuperseded.get(i) || !replicated.contains(commits.get(i).gtid())) {
        superseded.set(kept, wasSuperseded.get(i));
        commits.set(kept++, commits.get(i));
      }
      movedTo[i + 1] = kept;
    }
    commits.subList(kept, commits.size()).clear();
    members.forEach(member -> executedUpTo.computeIfPresent(member, (node, at) -> movedTo[at]));
    otherCommits = 0;
    compactAtSize = kept + Math.max(COMPACTION_STEP, kept / 8);
  }

  private void supersede(Gtid gtid) {
    for (int i = commits.size() - 1; i >= 0; i--) {
      if (commits.get(i).gtid().equals(gtid)) {
        superseded.set(i);
        return;
      }
    }
  }

  private void primaryIs(NodeId node) {
    primary = node;
    executedUpTo.clear();
    skipped.getOrDefault(node, List.of()).forEach(this::supersede);
    skipped.remove(node);
  }

  /** A replica that takes writes is a replica all the same. */
  private void takesWrites(NodeId node) {
    MysqlNode server = node(node);
    if (server != null && server.source().isEmpty()) {
      primaryIs(node);
    }
  }

  @Override
  public Collection<String> keys() {
    Set<String> keys = new LinkedHashSet<>();
    liveMembers().forEach(node -> keys.addAll(node.rows().keySet()));
    return keys;
  }

  @Override
  public List<NodeId> holders(String key) {
    return liveMembers().map(MysqlNode::self).toList();
  }

  private Stream<MysqlNode> liveMembers() {
    return members.stream()
        .flatMap(member -> Stream.ofNullable(node(member)))
        .filter(MysqlNode::isMember);
  }

  @Override
  public List<NodeId> owners(String key) {
    return node(primary) == null ? List.of() : List.of(primary);
  }

  @Override
  public List<String> values(NodeId owner, String key) {
    MysqlNode node = members.contains(owner) ? node(owner) : null;
    String value = node == null ? null : node.rows().get(key);
    return value == null ? List.of() : List.of(value);
  }

  /** Estimated heap of the commit times. */
  @Override
  public long estimatedBytes() {
    return commits.size() * 40L;
  }
}
