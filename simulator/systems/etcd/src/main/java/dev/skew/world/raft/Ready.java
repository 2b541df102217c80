package dev.skew.world.raft;

import dev.skew.world.raft.RaftEffect.Commit;
import dev.skew.world.raft.RaftEffect.Duty;
import dev.skew.world.raft.RaftEffect.Persist;
import dev.skew.world.raft.RaftEffect.ReadReady;
import dev.skew.world.raft.RaftEffect.RestoreSnapshot;
import dev.skew.world.raft.RaftEffect.Send;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the effects of steps while the disk is busy and returns them as one batch, as etcd's
 * loop does. The driver calls {@link #absorb} after each step. Whenever no batch is in progress and
 * this is not empty, it calls {@link #take} and then:
 *
 * <ol>
 *   <li>sends {@link Batch#messages()} immediately if {@link Batch#sendsFirst()};
 *   <li>writes {@link Batch#snapshot()}, {@link Batch#hardState()} and {@link Batch#entries()}, and
 *       waits for the disk if {@link Batch#mustSync()};
 *   <li>otherwise sends {@link Batch#messages()} now, because votes, acknowledged entries and new
 *       terms must be durable first;
 *   <li>restores {@link Batch#snapshot()}, applies {@link Batch#committed()}, and steps {@link
 *       RaftInput.Applied} with {@link Batch#appliedIndex()} unless it is 0, which ends the batch;
 *   <li>serves the {@link Batch#reads()} whose indexes are applied.
 * </ol>
 *
 * <p>On a {@link RaftEffect.Panic} in {@link Batch#others()}, the driver crashes the node. Like
 * etcd's server, it should replace the snapshot in a {@link RaftMessage.InstallSnapshot} with a
 * fresh one ({@link RaftState#snapshotOf}), which may include newer members.
 *
 * <p>A crash loses all effects that were not taken, and all unsynced writes.
 */
public final class Ready {

  /** A batch rarely has more effects of one type. */
  private static final int INITIAL_CAPACITY = 4;

  private @Nullable HardState hardState;
  private @Nullable Snapshot snapshot;
  private EntryList entries = EntryList.EMPTY;
  private EntryList committed = EntryList.EMPTY;
  private boolean mustSync;
  private boolean leads;
  private List<Send> messages = new ArrayList<>(INITIAL_CAPACITY);
  private List<ReadReady> reads = new ArrayList<>(INITIAL_CAPACITY);
  private List<Duty> others = new ArrayList<>(INITIAL_CAPACITY);
  private List<RaftNotice> notices = new ArrayList<>(INITIAL_CAPACITY);

  /**
   * The accumulated effects of several steps.
   *
   * @param leads whether the member is the leader
   * @param hardState the state to write, or null if unchanged
   * @param entries the entries to write, replacing those at their indexes and after
   * @param mustSync whether to wait for the disk before continuing
   * @param snapshot the snapshot to write and restore, or null if none was received
   * @param messages the messages to send, in order
   * @param committed the entries to apply, all after the snapshot
   * @param reads the reads to serve once their indexes are applied
   * @param others due snapshots, dropped proposals and new configurations, in order
   * @param notices the notices for traces and logs, in order
   */
  public record Batch(
      boolean leads,
      @Nullable HardState hardState,
      EntryList entries,
      boolean mustSync,
      @Nullable Snapshot snapshot,
      List<Send> messages,
      EntryList committed,
      List<ReadReady> reads,
      List<Duty> others,
      List<RaftNotice> notices) {

    /**
     * Whether messages may be sent before the write is durable: the member is the leader and
     * commits nothing that this batch writes. A single voter does commit such entries, and its
     * learners must not see a commit that a crash can undo (etcd 3.4 lets them).
     */
    public boolean sendsFirst() {
      return leads && appliesFirst();
    }

    /**
     * Whether committed entries may be applied before the write is durable, because none is part of
     * it. A single voter's entries are, and must not be acknowledged before the sync.
     */
    public boolean appliesFirst() {
      return entries.isEmpty()
          || committed.isEmpty()
          || committed.last().index() < entries.first().index();
    }

    /** The index to report as applied, or 0 if there is nothing to apply. */
    public long appliedIndex() {
      if (!committed.isEmpty()) {
        return committed.last().index();
      }
      return snapshot == null ? 0 : snapshot.index();
    }

    /** Whether anything has to be written, synced or not. */
    public boolean writes() {
      return hardState != null || snapshot != null || !entries.isEmpty();
    }
  }

  /** Adds all effects of a step. */
  public void absorb(RaftStep step) {
    leads = step.state().isLeader();
    List<RaftEffect> effects = step.effects();
    for (int i = 0; i < effects.size(); i++) {
      absorb(effects.get(i));
    }
  }

  private void absorb(RaftEffect effect) {
    if (effect instanceof Send send) {
      messages.add(send);
    } else if (effect instanceof Persist persist) {
      absorb(persist);
    } else if (effect instanceof Commit commit) {
      committed = committed.overwrittenBy(commit.entries());
    } else if (effect instanceof ReadReady read) {
      reads.add(read);
    } else if (effect instanceof RestoreSnapshot restore) {
      snapshot = restore.snapshot();
      entries = EntryList.EMPTY;
      committed = EntryList.EMPTY; // the snapshot contains them
    } else if (effect instanceof RaftNotice notice) {
      notices.add(notice);
    } else if (effect instanceof Duty duty) {
      others.add(duty);
    }
  }

  private void absorb(Persist persist) {
    hardState = persist.hardState();
    entries = entries.overwrittenBy(persist.entries());
    mustSync |= persist.mustSync();
  }

  public boolean isEmpty() {
    return hardState == null
        && snapshot == null
        && entries.isEmpty()
        && committed.isEmpty()
        && messages.isEmpty()
        && reads.isEmpty()
        && others.isEmpty()
        && notices.isEmpty();
  }

  /** Returns and clears the effects accumulated since the last call. */
  public Batch take() {
    dropAllButLastAppendResponse();
    Batch batch =
        new Batch(
            leads,
            hardState,
            entries,
            mustSync,
            snapshot,
            handOver(messages),
            committed,
            handOver(reads),
            handOver(others),
            handOver(notices));
    hardState = null;
    snapshot = null;
    entries = EntryList.EMPTY;
    committed = EntryList.EMPTY;
    mustSync = false;
    messages = emptied(messages);
    reads = emptied(reads);
    others = emptied(others);
    notices = emptied(notices);
    return batch;
  }

  /** Hands a list over without copying it; {@link #emptied} then starts a new one. */
  private static <T> List<T> handOver(List<T> list) {
    return list.isEmpty() ? List.of() : list;
  }

  private static <T> List<T> emptied(List<T> list) {
    return list.isEmpty() ? list : new ArrayList<>(INITIAL_CAPACITY);
  }

  /** As in etcd's server, the last response of a batch supersedes the earlier ones. */
  private void dropAllButLastAppendResponse() {
    boolean kept = false;
    for (int i = messages.size() - 1; i >= 0; i--) {
      if (messages.get(i).message() instanceof RaftMessage.AppendResponse) {
        if (kept) {
          messages.remove(i);
        }
        kept = true;
      }
    }
  }
}
