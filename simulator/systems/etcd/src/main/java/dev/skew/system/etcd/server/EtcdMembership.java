package dev.skew.system.etcd.server;

import dev.skew.world.node.NodeContext;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.Progress;
import dev.skew.world.raft.RaftInput;
import dev.skew.world.raft.RaftState;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Validates and proposes membership changes with the default {@code --strict-reconfig-check}
 * ({@code AddMember}, {@code RemoveMember} and {@code mayRemoveMember} in {@code
 * etcdserver/server.go} of etcd 3.4). Unlike etcd, it ignores the age of connections.
 */
final class EtcdMembership {

  private static final String EXISTS = "etcdserver: member ID already exist";
  private static final String NOT_FOUND = "etcdserver: member not found";
  private static final String REMOVED = "membership: ID removed";
  private static final String UNHEALTHY = "etcdserver: unhealthy cluster";
  private static final String NOT_ENOUGH_STARTED_MEMBERS =
      "etcdserver: re-configuration failed due to not enough started members";

  /** A request that waits for its change to be applied. */
  record PendingChange(NodeId client, long request, MembershipChange change) {}

  private final EtcdServer server;
  private final NodeContext context;
  private final List<PendingChange> pending = new ArrayList<>();

  /** Only without a {@link Roster}, which lets a removed node return under a new ID. */
  private final Set<NodeId> removed = new HashSet<>(); // never iterated

  EtcdMembership(EtcdServer server, NodeContext context) {
    this.server = server;
    this.context = context;
  }

  /** Proposes a change and tracks it as pending, or returns the error that rejects it. */
  Optional<String> propose(NodeId client, AdminRequest.ChangeMember request) {
    Optional<String> refusal = refusal(request.change());
    if (refusal.isEmpty()) {
      pending.add(new PendingChange(client, request.id(), request.change()));
      server.step(new RaftInput.ProposeChange(request.change()));
    }
    return refusal;
  }

  /** The error with which etcd would reject a change, if any. */
  Optional<String> refusal(MembershipChange change) {
    Configuration group = server.state().configuration();
    NodeId node = change.node();
    if (change.kind() == MembershipChange.Kind.REMOVE) {
      return group.contains(node) ? refuseRemoval(group, node) : Optional.of(NOT_FOUND);
    }
    if (change.kind() == MembershipChange.Kind.ADD_VOTER && group.learners().contains(node)) {
      return isInSync(node) ? Optional.empty() : Optional.of(GrpcCode.LEARNER_NOT_READY);
    }
    if (group.contains(node)) {
      return Optional.of(EXISTS);
    }
    if (change.kind() == MembershipChange.Kind.ADD_LEARNER && !group.learners().isEmpty()) {
      return Optional.of(GrpcCode.TOO_MANY_LEARNERS);
    }
    if (removed.contains(node)) {
      return Optional.of(REMOVED);
    }
    return connectedVoters(group) == group.voters().size()
        ? Optional.empty()
        : Optional.of(UNHEALTHY);
  }

  /**
   * A disconnected member can always be removed; a connected one only if a connected quorum
   * remains.
   */
  private Optional<String> refuseRemoval(Configuration group, NodeId node) {
    if (group.learners().contains(node)) {
      return Optional.empty();
    }
    int voters = group.voters().size();
    if (voters == 1) {
      return Optional.of(NOT_ENOUGH_STARTED_MEMBERS);
    }
    boolean isConnected = isConnected(node);
    int remaining = connectedVoters(group) - 1;
    int quorum = 1 + (voters - 1) / 2;
    return isConnected && remaining < quorum ? Optional.of(UNHEALTHY) : Optional.empty();
  }

  /** A learner is ready once it has 90% of the leader's log ({@code isLearnerReady}). */
  private boolean isInSync(NodeId learner) {
    RaftState state = server.state();
    Progress progress = state.isLeader() ? state.progress(learner) : null;
    return progress != null && 10 * progress.match() >= 9 * state.lastIndex();
  }

  private int connectedVoters(Configuration group) {
    return (int) group.voters().stream().filter(this::isConnected).count();
  }

  private boolean isConnected(NodeId node) {
    return node.equals(context.self()) || server.connectedPeers().contains(node);
  }

  /**
   * Handles an applied change.
   *
   * @return the local requests that waited for it
   */
  List<PendingChange> onApplied(MembershipChange change) {
    if (server.options().raftOnly() && change.kind() == MembershipChange.Kind.REMOVE) {
      removed.add(change.node());
    }
    List<PendingChange> done =
        pending.stream().filter(each -> each.change().equals(change)).toList();
    pending.removeAll(done);
    return done;
  }

  /** Expires a pending change; false if it was already answered. */
  boolean expire(long request) {
    return pending.removeIf(each -> each.request() == request);
  }

  boolean isRemoved(NodeId node) {
    return removed.contains(node);
  }
}
