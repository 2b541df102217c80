package dev.skew.world.raft;

import dev.skew.world.topology.NodeId;
import java.util.List;

/**
 * An action that the driver of a member must perform after a step, in this order:
 *
 * <ol>
 *   <li>{@link Persist} and {@link RestoreSnapshot} must be durable (if {@link Persist#mustSync()})
 *       before any message of this or a later step is sent. A leader may send during its own write,
 *       because it does not rely on its disk alone and applies commits only after that write
 *       (thesis §10.2.1).
 *   <li>{@link Send} in order.
 *   <li>{@link Commit}: apply in order, after the write; then report {@link RaftInput.Applied}.
 *   <li>{@link ReadReady}: respond once all entries up to its index are applied.
 * </ol>
 *
 * <p>{@link Ready} batches effects for a driver that keeps stepping while its disk is busy.
 */
public sealed interface RaftEffect permits RaftEffect.Duty, RaftNotice {

  /** An effect that the driver must act on, unlike a notice. */
  sealed interface Duty extends RaftEffect {}

  /**
   * Write term, vote, commit index and entries. Entries replace those at their indexes and all
   * later ones.
   *
   * @param mustSync false if only the commit index changed
   */
  record Persist(HardState hardState, EntryList entries, boolean mustSync) implements Duty {}

  /** Replace the state machine and log with a snapshot from the leader. */
  record RestoreSnapshot(Snapshot snapshot) implements Duty {}

  /** Pass a message to the transport. */
  record Send(NodeId to, RaftMessage message) implements Duty {}

  /** These entries are committed. */
  record Commit(EntryList entries) implements Duty {}

  /** The read requested by {@link RaftInput.ReadIndex} may be served once this index is applied. */
  record ReadReady(long context, long index) implements Duty {}

  /** More entries than the settings allow were applied since the last snapshot: take one. */
  record SnapshotDue(long index) implements Duty {}

  /** A local or forwarded proposal will not be appended. */
  record ProposalDropped(List<Payload> payloads, DropReason reason) implements Duty {}

  /** This member has applied a new configuration. */
  record ConfigurationChanged(Configuration configuration) implements Duty {}

  /**
   * A message contradicts the member's log, so it must have lost data. The process exits, as etcd
   * does, and the step has no other effect.
   */
  record Panic(String reason) implements Duty {}

  /** Why a proposal was dropped. */
  enum DropReason {
    NO_LEADER("no-leader"),
    TRANSFER_IN_PROGRESS("transfer-in-progress"),
    NOT_A_MEMBER("not-a-member");

    private final String label;

    DropReason(String label) {
      this.label = label;
    }

    /** The name in traces. */
    public String label() {
      return label;
    }
  }
}
