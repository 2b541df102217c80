package dev.skew.world.raft;

import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** An informational effect that etcd would log, used for traces, logs and counters. */
public sealed interface RaftNotice extends RaftEffect {

  /** The kebab-case name in trace files. */
  String kind();

  void describe(TraceFields fields);

  /** The member's role changed. */
  record RoleChanged(Role from, Role to, long term) implements RaftNotice {

    @Override
    public String kind() {
      return "role-changed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("from", from.label()).put("role", to.label()).put("term", term);
    }
  }

  /**
   * The term increased.
   *
   * @param isReceived whether a message had the term, rather than the member starting it; the trace
   *     has this in the preceding event
   */
  record TermChanged(long from, long to, boolean isReceived) implements RaftNotice {

    /** A term that the member starts itself. */
    public TermChanged(long from, long to) {
      this(from, to, /* isReceived= */ false);
    }

    @Override
    public String kind() {
      return "term-changed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("from", from).put("term", to);
    }
  }

  /** The known leader changed, possibly to none. */
  record LeaderChanged(@Nullable NodeId from, @Nullable NodeId to, long term)
      implements RaftNotice {

    @Override
    public String kind() {
      return "leader-changed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields
          .put("from", from == null ? "" : from.name())
          .put("leader", to == null ? "" : to.name())
          .put("term", term);
    }
  }

  /** The member starts a campaign from this term, after a timeout or for a transfer. */
  record CampaignStarted(long term, boolean preVote, boolean transfer) implements RaftNotice {

    @Override
    public String kind() {
      return "campaign-started";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("term", term).put("pre-vote", preVote).put("transfer", transfer);
    }
  }

  /**
   * A vote was granted or refused.
   *
   * @param preVote whether it binds nobody; the trace has this in the request
   */
  record VoteDecided(NodeId candidate, long term, boolean granted, boolean preVote)
      implements RaftNotice {

    /** A binding vote. */
    public VoteDecided(NodeId candidate, long term, boolean granted) {
      this(candidate, term, granted, /* preVote= */ false);
    }

    @Override
    public String kind() {
      return "vote-decided";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("candidate", candidate.name()).put("term", term).put("granted", granted);
    }
  }

  /** A vote request was ignored because the leader's lease is still valid (thesis §4.2.3). */
  record VoteIgnored(NodeId candidate, long term, int remainingTicks, boolean preVote)
      implements RaftNotice {

    /** A request for a binding vote. */
    public VoteIgnored(NodeId candidate, long term, int remainingTicks) {
      this(candidate, term, remainingTicks, /* preVote= */ false);
    }

    @Override
    public String kind() {
      return "vote-ignored";
    }

    @Override
    public void describe(TraceFields fields) {
      fields
          .put("candidate", candidate.name())
          .put("term", term)
          .put("remaining-ticks", remainingTicks);
    }
  }

  /** A leader steps down after an election timeout without an active majority. */
  record QuorumLost(long term) implements RaftNotice {

    @Override
    public String kind() {
      return "quorum-lost";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("term", term);
    }
  }

  /** A membership change was replaced with an empty entry, because another is still pending. */
  record ChangeRefused(MembershipChange change, long pendingIndex) implements RaftNotice {

    @Override
    public String kind() {
      return "change-refused";
    }

    @Override
    public void describe(TraceFields fields) {
      fields
          .put("change", change.kind().label())
          .put("node", change.node().name())
          .put("pending-index", pendingIndex);
    }
  }

  /** A leadership transfer started or was aborted. */
  record TransferChanged(NodeId to, boolean started) implements RaftNotice {

    @Override
    public String kind() {
      return "transfer-changed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("to", to.name()).put("started", started);
    }
  }

  /** A read was dropped: no leader is known, or it has committed nothing in its term. */
  record ReadDropped(long context) implements RaftNotice {

    @Override
    public String kind() {
      return "read-dropped";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("context", context);
    }
  }
}
