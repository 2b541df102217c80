package dev.skew.world.fault;

import dev.skew.world.fault.NodeSelector.Group;
import dev.skew.world.fault.NodeSelector.Named;
import dev.skew.world.fault.RaftAct.AddMember;
import dev.skew.world.fault.RaftAct.MoveLeader;
import dev.skew.world.fault.RaftAct.Promote;
import dev.skew.world.fault.RaftAct.Rejoin;
import dev.skew.world.fault.RaftAct.RemoveMember;
import dev.skew.world.fault.RaftAct.ReplayWal;
import dev.skew.world.fault.RaftAct.StepDown;
import java.time.Duration;
import java.util.List;

/** The commands of the consensus group's operators. */
final class RaftVerbs {

  private static final String GROUP = "raft";

  private static final Flag<NodeSelector> TO =
      new Flag<>(
          "to",
          "NODE",
          RaftVerbs::one,
          NodeSelector::toString,
          null,
          "new leader: a name such as etcd-1, or follower for any follower");
  private static final Flag<NodeSelector> CLAIMANTS =
      Flag.nodes(
          "nodes",
          NodeSelector.ALL,
          "members to step down; all selects every member that reports itself as leader");
  private static final Flag<NodeSelector> MEMBER =
      new Flag<>(
          "node",
          "NODE",
          RaftVerbs::one,
          NodeSelector::toString,
          null,
          "member: a name such as etcd-3, or follower for any follower");
  private static final Flag<Duration> DOWN =
      Flag.duration("down", Duration.ofSeconds(1), "downtime before the restart");

  private static final Flag<NodeSelector> PARTITION =
      Flag.nodes("nodes", null, "members of the partition to keep");
  private static final Flag<Boolean> FORCE =
      Flag.toggle("force", "start a new cluster without a quorum (etcd --force-new-cluster)");
  private static final Flag<NodeSelector> JOINING =
      Flag.nodes("nodes", null, "members to rejoin, such as etcd-3,etcd-4");
  private static final Flag<NodeSelector> WAL_OF =
      new Flag<>(
          "node",
          "NODE",
          RaftVerbs::named,
          NodeSelector::toString,
          null,
          "member whose WAL to replay, such as etcd-3; it may be down");

  static final List<Verb<?>> ALL =
      List.of(
          Verb.of(GROUP, "move-leader", MoveLeader.class)
              .on(TO)
              .atOnce()
              .make("transfer leadership (etcdctl move-leader)", args -> new MoveLeader()),
          Verb.of(GROUP, "step-down", StepDown.class)
              .on(CLAIMANTS)
              .onAllNodes()
              .atOnce()
              .with(DOWN, StepDown::down)
              .make(
                  "restart leaders gracefully, transferring leadership (kill -TERM)",
                  args -> new StepDown(args.get(DOWN))),
          Verb.of(GROUP, "promote", Promote.class)
              .on(PARTITION)
              .atOnce()
              .with(FORCE, Promote::force)
              .make(
                  "keep one partition as the cluster and stop the other members",
                  args -> new Promote(args.get(FORCE))),
          Verb.of(GROUP, "rejoin", Rejoin.class)
              .on(JOINING)
              .atOnce()
              .make(
                  "rejoin members with the leader's data (member remove, member add)",
                  args -> new Rejoin()),
          Verb.of(GROUP, "replay-wal", ReplayWal.class)
              .on(WAL_OF)
              .atOnce()
              .make(
                  "replay writes from a member's WAL that conflict with the leader's log",
                  args -> new ReplayWal()),
          Verb.of(GROUP, "add-member", AddMember.class)
              .on(MEMBER)
              .atOnce()
              .make(
                  "add a spare node to the cluster (etcdctl member add)", args -> new AddMember()),
          Verb.of(GROUP, "remove-member", RemoveMember.class)
              .on(MEMBER)
              .atOnce()
              .make(
                  "remove a member permanently (etcdctl member remove)",
                  args -> new RemoveMember()));

  private RaftVerbs() {}

  private static NodeSelector named(String text) {
    NodeSelector selector = SelectorText.read(text);
    if (selector.amount() instanceof Named chosen && chosen.names().size() == 1) {
      return selector;
    }
    throw new IllegalArgumentException("must be the name of one member, got " + text);
  }

  private static NodeSelector one(String text) {
    NodeSelector selector = SelectorText.read(text);
    boolean plain = selector.role() == null && selector.region() == null;
    boolean single = selector.amount() instanceof Named chosen && chosen.names().size() == 1;
    if (plain && (single || selector.amount() == Group.FOLLOWER)) {
      return selector;
    }
    throw new IllegalArgumentException("must be the name of one member or follower, got " + text);
  }
}
