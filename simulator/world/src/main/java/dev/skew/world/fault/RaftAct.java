package dev.skew.world.fault;

import dev.skew.kernel.Reason;
import dev.skew.world.fault.FaultTargets.Member;
import java.time.Duration;

/** An operator action on the consensus group. */
public sealed interface RaftAct extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onRaft(this);
  }

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** The reason to reject it for a node that is not a member of the group. */
  default Reason rejection(Member nonMember) {
    return Refusal.NOT_A_MEMBER.with(nonMember.id(), nonMember.role());
  }

  /** The text of {@link #rejection}. */
  default String refusalOf(Member nonMember) {
    return rejection(nonMember).text();
  }

  /** {@code etcdctl move-leader} on the leader's endpoint; the selected node is the transferee. */
  record MoveLeader() implements RaftAct {

    /** etcd's error ({@code ErrBadLeaderTransferee}). */
    @Override
    public Reason rejection(Member nonMember) {
      return Reason.verbatim("etcdserver: bad leader transferee");
    }
  }

  /**
   * Makes a partition the cluster. If it has a quorum and a leader, it is unchanged and the members
   * outside it are stopped, so that none acts as leader or serves stale data.
   *
   * @param force whether, without a quorum, to restart the members as a new cluster from the most
   *     advanced one's data ({@code etcd --force-new-cluster}), without contacting or stopping the
   *     others
   */
  record Promote(boolean force) implements RaftAct {}

  /**
   * A member that belonged to another partition gets the leader's data and is started: {@code
   * etcdctl member remove}, {@code member add}, and an empty data directory.
   */
  record Rejoin() implements RaftAct {}

  /**
   * Resubmits the writes in a member's WAL that conflict with the leader's log, unless their key
   * has changed since.
   */
  record ReplayWal() implements RaftAct {}

  /**
   * {@code kill -TERM 1} in the container of a member that considers itself leader: it transfers
   * leadership, exits and is restarted.
   *
   * @param down the downtime before the restart
   */
  record StepDown(Duration down) implements RaftAct {

    public StepDown {
      Ranges.notNegative("down", down);
    }
  }

  /** {@code etcdctl member add}, and the new member's process is started. */
  record AddMember() implements RaftAct {

    @Override
    public Reason rejection(Member nonMember) {
      return Refusal.CANNOT_JOIN.with(nonMember.id(), nonMember.role());
    }
  }

  /** {@code etcdctl member remove}. */
  record RemoveMember() implements RaftAct {

    /** etcd's error ({@code ErrMemberNotFound}). */
    @Override
    public Reason rejection(Member nonMember) {
      return Reason.verbatim("etcdserver: member not found");
    }
  }
}
