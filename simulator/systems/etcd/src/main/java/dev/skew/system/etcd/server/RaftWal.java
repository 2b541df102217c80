package dev.skew.system.etcd.server;

import dev.skew.world.node.WalDisk;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.EntryList;
import dev.skew.world.raft.HardState;
import dev.skew.world.raft.MembershipChange;
import dev.skew.world.raft.RaftLog;
import dev.skew.world.raft.Snapshot;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The contents of an etcd member's disk: the result of all durable write-ahead log records. */
public final class RaftWal implements WalDisk.Image<RaftWal.LogRecord> {

  /**
   * One record of the log.
   *
   * @param hardState null if unchanged
   * @param entries replace the existing entries from their first index on
   * @param snapshot replaces all entries up to its index, or the whole log if it conflicts; null
   *     for none
   * @param keptEntries the number of entries to retain before the index of a snapshot
   */
  public record LogRecord(
      @Nullable HardState hardState,
      EntryList entries,
      @Nullable Snapshot snapshot,
      long keptEntries) {

    static LogRecord of(Snapshot snapshot, long keptEntries) {
      return new LogRecord(null, EntryList.EMPTY, snapshot, keptEntries);
    }
  }

  /**
   * A copy of a disk's contents.
   *
   * @param identity the identity of the member that it was copied from
   */
  public record Backup(
      Identity identity, HardState hardState, Snapshot snapshot, EntryList entries) {

    /**
     * The data of a new cluster: only the committed entries, with {@code voters} as its members
     * ({@code etcd --force-new-cluster} discards the entries after the commit index, and {@code
     * etcdctl snapshot restore} has none).
     */
    public Backup ofNewCluster(int id, Configuration voters) {
      Snapshot own = new Snapshot(snapshot.index(), snapshot.term(), voters, snapshot.image());
      List<Entry> committed = new ArrayList<>();
      for (Entry entry : entries) {
        if (entry.index() <= hardState.commit()) {
          committed.add(entry);
        }
      }
      HardState known = new HardState(hardState.term(), null, hardState.commit());
      return new Backup(
          new Identity(id, identity.lineage(), identity.generation()),
          known,
          own,
          EntryList.of(committed));
    }

    /** Converts a leader's data into that of a joining follower. */
    public Backup ofFollower(NodeId leader) {
      HardState known = new HardState(hardState.term(), leader, hardState.commit());
      return new Backup(identity, known, snapshot, entries);
    }

    /** The generation of a member that starts with this data. */
    int generationOf(NodeId node) {
      int generation = EtcdImage.of(snapshot).store().roster().generation(node);
      MembershipChange removal = new MembershipChange(MembershipChange.Kind.REMOVE, node);
      for (Entry entry : entries) {
        generation += entry.index() > snapshot.index() && removal.equals(entry.payload()) ? 1 : 0;
      }
      return generation;
    }

    public long lastIndex() {
      return entries.isEmpty() ? snapshot.index() : entries.last().index();
    }
  }

  /** The limit on retained overwritten entries, because old WAL files are eventually purged. */
  private static final int MAX_SUPERSEDED = 1 << 14;

  private Identity identity = Identity.INITIAL;
  private final DatabaseFile file = new DatabaseFile();
  private final ArrayDeque<Entry> superseded = new ArrayDeque<>();
  private HardState hardState = HardState.EMPTY;
  private Snapshot snapshot;
  private long version;
  private final ArrayList<Entry> entries = new ArrayList<>();

  /** Creates a disk that holds only the bootstrap snapshot. */
  public RaftWal(Snapshot initial) {
    this.snapshot = initial;
    file.replaceWith(initial);
  }

  @Override
  public void onDurable(LogRecord record) {
    version++;
    if (record.hardState() != null) {
      hardState = record.hardState();
    }
    if (record.snapshot() != null) {
      installSnapshot(record.snapshot(), record.keptEntries());
    }
    append(record.entries()); // entries of the same round follow the snapshot
  }

  /** The ID of the member's cluster. */
  int cluster() {
    return identity.cluster();
  }

  Identity identity() {
    return identity;
  }

  DatabaseFile file() {
    return file;
  }

  /** A number that changes whenever the contents do. */
  public long version() {
    return version;
  }

  public long lastTerm() {
    return entries.isEmpty() ? snapshot.term() : entries.get(entries.size() - 1).term();
  }

  /** A copy of everything that the member boots from. */
  public Backup backup() {
    return new Backup(identity, hardState, snapshot, EntryList.of(entries));
  }

  /** Replaces the whole data directory. */
  void restore(Backup backup, int generation) {
    version++;
    identity = new Identity(backup.identity().cluster(), backup.identity().lineage(), generation);
    file.replaceWith(backup.snapshot());
    hardState = backup.hardState();
    snapshot = backup.snapshot();
    superseded.clear();
    entries.clear();
    backup.entries().forEach(entries::add);
  }

  /**
   * All appended entries, overwritten ones first, as {@code etcd-dump-logs} shows them in the
   * append-only WAL.
   */
  public List<Entry> appended() {
    List<Entry> all = new ArrayList<>(superseded);
    all.addAll(entries);
    return all;
  }

  private void supersede(List<Entry> dropped) {
    for (Entry entry : dropped) {
      if (superseded.size() == MAX_SUPERSEDED) {
        superseded.removeFirst();
      }
      superseded.addLast(entry);
    }
  }

  HardState hardState() {
    return hardState;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  /** The log at boot: the snapshot and the entries after it. */
  RaftLog log() {
    EntryList stored = EntryList.of(entries);
    if (stored.isEmpty() || stored.last().index() <= snapshot.index()) {
      return RaftLog.startingAt(snapshot);
    }
    return RaftLog.of(
        snapshot, stored.skip((int) Math.max(0, snapshot.index() + 1 - stored.first().index())));
  }

  private void append(EntryList added) {
    if (added.isEmpty()) {
      return;
    }
    dropFrom(added.first().index());
    for (Entry entry : added) {
      entries.add(entry);
    }
  }

  private void installSnapshot(Snapshot newer, long keptEntries) {
    snapshot = newer;
    if (!agreesWith(newer)) {
      supersede(entries);
      entries.clear();
      return;
    }
    long firstKept = newer.index() - keptEntries + 1;
    int drop = (int) Math.max(0, firstKept - entries.get(0).index());
    entries.subList(0, drop).clear();
  }

  /** Whether the log holds the snapshot's last entry; if not, all of it is discarded (Raft §7). */
  private boolean agreesWith(Snapshot newer) {
    if (entries.isEmpty()) {
      return false;
    }
    long position = newer.index() - entries.get(0).index();
    return position >= 0
        && position < entries.size()
        && entries.get((int) position).term() == newer.term();
  }

  private void dropFrom(long index) {
    if (entries.isEmpty()) {
      return;
    }
    long position = index - entries.get(0).index();
    if (position < entries.size()) {
      List<Entry> tail = entries.subList((int) Math.max(0, position), entries.size());
      supersede(tail);
      tail.clear();
    }
  }

  /** Estimated heap of the entries, which members share. */
  long estimatedBytes() {
    return (entries.size() + superseded.size()) * 100L;
  }
}
