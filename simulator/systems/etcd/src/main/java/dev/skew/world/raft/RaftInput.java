package dev.skew.world.raft;

import dev.skew.world.topology.NodeId;
import java.util.List;

/** An input to a Raft member. */
public sealed interface RaftInput {

  void accept(Handler handler);

  /** One method per kind. */
  interface Handler {
    void onTick(Tick input);

    void onReceive(Receive input);

    void onPropose(Propose input);

    void onProposeChange(ProposeChange input);

    void onReadIndex(ReadIndex input);

    void onTransferLeadership(TransferLeadership input);

    void onPeerUnreachable(PeerUnreachable input);

    void onSnapshotSent(SnapshotSent input);

    void onApplied(Applied input);

    void onCompact(Compact input);

    void onCampaign(Campaign input);

    void onResign(Resign input);
  }

  /** One tick of the node's own clock has passed: 100 ms with etcd's defaults. */
  record Tick() implements RaftInput {

    public static final Tick INSTANCE = new Tick();

    @Override
    public void accept(Handler handler) {
      handler.onTick(this);
    }
  }

  /** A message arrived. */
  record Receive(NodeId from, RaftMessage message) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onReceive(this);
    }
  }

  /**
   * Commands to append, forwarded if another member is the leader. While no leader is known, etcd
   * queues local and forwarded proposals without the client's deadline, so they may be appended
   * long after the client gave up. A driver does the same by holding back {@code Propose}, {@code
   * ProposeChange} and received {@link RaftMessage.ForwardProposal}s while {@link
   * RaftState#hasLeader()} is false; otherwise they are dropped.
   */
  record Propose(List<Payload> payloads) implements RaftInput {

    public Propose {
      payloads = List.copyOf(payloads);
      if (payloads.isEmpty()) {
        throw new IllegalArgumentException("a proposal needs at least one command");
      }
    }

    public static Propose of(Command command) {
      return new Propose(List.of(command));
    }

    @Override
    public void accept(Handler handler) {
      handler.onPropose(this);
    }
  }

  /** A membership change to append, forwarded like a proposal. */
  record ProposeChange(MembershipChange change) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onProposeChange(this);
    }
  }

  /**
   * Requests the index that a linearizable read must wait for ({@link RaftEffect.ReadReady}).
   * Without a responsive leader there is no reply, so the driver must time out and retry.
   *
   * @param context nonzero, and unique across the cluster and across restarts
   */
  record ReadIndex(long context) implements RaftInput {

    public ReadIndex {
      if (context == 0) {
        throw new IllegalArgumentException("a read's context must not be 0");
      }
    }

    @Override
    public void accept(Handler handler) {
      handler.onReadIndex(this);
    }
  }

  /** An operator requests a leadership transfer. */
  record TransferLeadership(NodeId to) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onTransferLeadership(this);
    }
  }

  /** The transport could not send to a peer. */
  record PeerUnreachable(NodeId peer) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onPeerUnreachable(this);
    }
  }

  /** The transport has delivered a snapshot or failed to. */
  record SnapshotSent(NodeId peer, boolean arrived) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onSnapshotSent(this);
    }
  }

  /**
   * The state machine has applied all entries up to an index: etcd's {@code Advance}. Membership
   * changes up to there take effect now.
   */
  record Applied(long index) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onApplied(this);
    }
  }

  /**
   * The driver has persisted a snapshot from {@link RaftState#snapshotOf}, usually after {@link
   * RaftEffect.SnapshotDue}. Older entries are discarded, except those retained for slow followers.
   */
  record Compact(Snapshot snapshot) implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onCompact(this);
    }
  }

  /** Campaign without waiting for the timeout; for tests and tools. */
  record Campaign() implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onCampaign(this);
    }
  }

  /**
   * Step down within the term, which etcd cannot do. A driver sends this on proof of another leader
   * in the same term, because neither can then commit safely.
   */
  record Resign() implements RaftInput {

    @Override
    public void accept(Handler handler) {
      handler.onResign(this);
    }
  }
}
