package dev.skew.system.etcd;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.Bootstrap;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.spi.ActiveFault.Answer;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.topology.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Adds, promotes and removes members, and lets a process without data join its cluster. */
final class Membership {

  private final Cluster cluster;
  private final ConsensusGroup group;
  private final DataDirectories directories;
  private boolean hasHadLearners;

  Membership(Cluster cluster, ConsensusGroup group, DataDirectories directories) {
    this.cluster = cluster;
    this.group = group;
    this.directories = directories;
  }

  /** Requests a change from a member, and calls {@code onAdded} if a node was added or promoted. */
  void change(EtcdServer via, MembershipChange change, Runnable onAdded, Answer answer) {
    NodeId node = change.node();
    boolean isRemoval = change.kind() == MembershipChange.Kind.REMOVE;
    cluster
        .console()
        .ask(
            via.state().self(),
            id -> new AdminRequest.ChangeMember(id, change),
            Reason.verbatim("Member " + node + outcome(via, change)),
            (done, text) -> {
              if (done && isRemoval && !belongsToLargerCluster(node, via)) {
                cluster.left(node);
              } else if (done && !isRemoval) {
                onAdded.run();
              }
              answer.onAnswer(done, text);
            });
    hasHadLearners |= change.kind() == MembershipChange.Kind.ADD_LEARNER;
  }

  private static String outcome(EtcdServer via, MembershipChange change) {
    if (change.kind() == MembershipChange.Kind.REMOVE) {
      return " removed from cluster";
    }
    return via.state().configuration().contains(change.node())
        ? " promoted in cluster"
        : " added to cluster";
  }

  /** After a split, the smaller cluster can still list a node that serves in the other one. */
  private boolean belongsToLargerCluster(NodeId node, EtcdServer via) {
    EtcdServer server = group.server(node);
    return server != null
        && server.identity().cluster() != via.identity().cluster()
        && server.state().configuration().voters().size()
            > via.state().configuration().voters().size();
  }

  /**
   * Joins a node without a configuration file to the cluster that lists it as unstarted, or returns
   * the error with which its process exits.
   */
  Optional<String> discover(NodeId node) {
    List<EtcdServer> peers =
        group.members().stream()
            .filter(peer -> group.isCurrent(peer) && cluster.isLinked(node, peer))
            .map(peer -> Objects.requireNonNull(group.server(peer)))
            .sorted(Comparator.comparingLong(EtcdServer::appliedIndex).reversed())
            .toList();
    List<EtcdServer> listing =
        peers.stream().filter(peer -> peer.state().configuration().contains(node)).toList();
    for (EtcdServer peer : listing) {
      if (!peer.store().roster().published().containsKey(node)) {
        join(node, peer);
        return Optional.empty();
      }
    }
    if (!listing.isEmpty()) {
      return Optional.of(
          "member " + listing.get(0).memberId(node) + " has already been bootstrapped");
    }
    return Optional.of(
        peers.isEmpty()
            ? "discovery failed: cannot fetch cluster info from peer urls"
            : "discovery failed: error validating peerURLs: member count is unequal");
  }

  /** Initializes a starting process without data with the IDs from a peer. */
  void join(NodeId node, EtcdServer peer) {
    directories.write(node, Bootstrap.joining(peer));
    directories.connect(List.of(node), peer.state().configuration().members());
    cluster.joined(node);
  }

  /** Clients are not given the addresses of learners, which would reject their requests. */
  List<NodeId> withoutLearners(List<NodeId> nodes) {
    if (!hasHadLearners) {
      return nodes;
    }
    List<NodeId> learners =
        group
            .leader()
            .map(leader -> group.state(leader).configuration().learners())
            .orElse(List.of());
    List<NodeId> voters = nodes.stream().filter(node -> !learners.contains(node)).toList();
    return voters.isEmpty() ? nodes : voters;
  }
}
