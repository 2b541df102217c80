package dev.skew.system.etcd;

import static dev.skew.system.etcd.EtcdCommands.action;
import static dev.skew.system.etcd.EtcdCommands.answered;
import static dev.skew.system.etcd.EtcdCommands.etcd;
import static dev.skew.system.etcd.EtcdCommands.request;
import static dev.skew.system.etcd.EtcdCommands.sendRequest;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.ConsensusSettings.ClusterState;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.etcd.etcdctl.EtcdAction.AddMember;
import dev.skew.system.etcd.etcdctl.EtcdAction.FailedCall;
import dev.skew.system.etcd.etcdctl.EtcdAction.MoveLeader;
import dev.skew.system.etcd.etcdctl.EtcdAction.PromoteMember;
import dev.skew.system.etcd.etcdctl.EtcdAction.RemoveMember;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdRpc;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.GrpcCode;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The requests of {@code etcdctl member}. Unlike {@code chaos raft}, they change no data directory.
 */
final class MemberCommands {

  private static final Flag<NodeSelector> MEMBER =
      Flag.node("node", "NODE", "member", "member, such as etcd-3");

  static final List<FaultType<?>> ALL =
      EtcdCommands.declare(
          answered(
              request("member-add", AddMember.class)
                  .on(MEMBER)
                  .with(Flag.toggle("learner", "add it without a vote"), AddMember::isLearner)
                  .with(
                      Flag.toggle("manual", "do not configure or start it, as etcdctl does not"),
                      AddMember::isManual)
                  .makeRecord(
                      "add a member, which joins once it starts without data (etcdctl member add)")
                  .phrase(
                      "add a member[{learner} as a learner][{manual} by hand][, through {via}]"),
              MemberCommands::add),
          answered(
              request("member-promote", PromoteMember.class)
                  .on(MEMBER)
                  .makeRecord("make a learner a voter (etcdctl member promote)")
                  .phrase("make a learner a voter[, through {via}]"),
              MemberCommands::promote),
          answered(
              request("member-remove", RemoveMember.class)
                  .on(MEMBER)
                  .makeRecord("remove a member from one cluster (etcdctl member remove)")
                  .phrase("remove a member[, through {via}]"),
              (active, via) -> change(active, via, MembershipChange.Kind.REMOVE)),
          answered(
              request("move-leader", MoveLeader.class)
                  .on(MEMBER)
                  .makeRecord("ask one of several leaders to hand over (etcdctl move-leader)")
                  .phrase("hand over leadership[, through {via}]"),
              MemberCommands::moveLeader),
          action("failed-call", FailedCall.class)
              .on(MEMBER)
              .with(
                  Flag.choice("method", EtcdRpc.values(), null, "gRPC method"), FailedCall::method)
              .with(
                  Flag.choice("code", GrpcCode.values(), null, "status that the client got"),
                  FailedCall::code)
              .with(Flag.duration("took", Duration.ZERO, "duration of the call"), FailedCall::took)
              .makeRecord("count a failed call of etcdctl in a member's gRPC metrics")
              .phrase("count a {method} call that failed with {code}[ after {took}]")
              .apply(MemberCommands::countFailure));

  private MemberCommands() {}

  private static void add(ActiveFault<AddMember> active, EtcdServer via) {
    if (via.state().configuration().contains(active.nodes().get(0))) {
      active.answer(/* done= */ false, Reason.verbatim("etcdserver: Peer URLs already exists"));
    } else {
      change(
          active,
          via,
          active.fault().isLearner()
              ? MembershipChange.Kind.ADD_LEARNER
              : MembershipChange.Kind.ADD_VOTER);
    }
  }

  private static void promote(ActiveFault<PromoteMember> active, EtcdServer via) {
    if (via.state().configuration().learners().contains(active.nodes().get(0))) {
      change(active, via, MembershipChange.Kind.ADD_VOTER);
    } else {
      active.answer(false, Reason.verbatim("etcdserver: can only promote a learner member"));
    }
  }

  private static void change(ActiveFault<?> active, EtcdServer via, MembershipChange.Kind kind) {
    NodeId node = active.nodes().get(0);
    boolean isProvisioned = !(active.fault() instanceof AddMember add && add.isManual());
    etcd(active)
        .membership()
        .change(
            via,
            new MembershipChange(kind, node),
            () -> {
              if (isProvisioned) {
                provision(active, node, via);
              }
            },
            active::answer);
  }

  /** Configures a new member, and starts it unless it has data or a fault keeps it down. */
  private static void provision(ActiveFault<?> active, NodeId node, EtcdServer via) {
    List<NodeId> members = via.state().configuration().members();
    etcd(active)
        .config(node)
        .ifPresent(config -> config.setCluster(node, members, ClusterState.EXISTING));
    Cluster cluster = active.get(Cluster.class);
    if (etcd(active).software(node).isEmpty()
        && Objects.requireNonNull(cluster.handle(node)).isPowered()
        && !active.isStopped(node)
        && active.activeOn(node, NodeFault.class).stream().noneMatch(NodeFault::holdsDown)) {
      cluster.joined(node);
    }
  }

  private static void countFailure(ActiveFault<FailedCall> active) {
    EtcdServer server = etcd(active).group().server(active.nodes().get(0));
    if (server != null) {
      FailedCall call = active.fault();
      server.calls().countFailed(call.method(), call.code(), call.took().toNanos());
    }
  }

  static void moveLeader(ActiveFault<?> active, EtcdServer via) {
    NodeId to = active.nodes().get(0);
    sendRequest(
        active,
        via,
        id -> new AdminRequest.MoveLeader(id, to),
        Reason.verbatim("Leadership transferred from " + via.state().self() + " to " + to));
  }
}
