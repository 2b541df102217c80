package dev.skew.world.quorum;

import dev.skew.world.version.RowHash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A node's rows in memory, with a Merkle tree for each range that it replicates. */
final class RowTable {

  private final StoreContext context;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final TreeMap<Integer, MerkleTree> trees = new TreeMap<>(); // by keyspace and range
  private final ArrayDeque<Deletion> tombstones = new ArrayDeque<>();
  private final Map<String, Entry> conflicted = new LinkedHashMap<>();
  private long siblingCount;

  RowTable(StoreContext context) {
    this.context = context;
  }

  /** A tombstone as it was queued for expiry. */
  private record Deletion(Entry entry, Row tombstone) {}

  /** A key with its placement and its row. */
  static final class Entry {
    final String key;
    final int keyspace;
    final int range;
    final int leaf;
    private final long keyHash;
    private final @Nullable MerkleTree tree; // null if this node is not a replica
    Row row;

    private Entry(StoreContext context, RowTable table, String key, Row row) {
      this.key = key;
      this.keyspace = context.settings.keyspaceOf(key);
      this.range = context.ring.rangeOf(key);
      this.keyHash = Hashing.of(key);
      this.leaf = (int) keyHash & context.settings.repair().trees().leaves() - 1;
      boolean isReplica = Placement.isReplica(context, keyspace, range, context.place);
      this.tree = isReplica ? table.treeOf(keyspace, range) : null;
      this.row = row;
    }

    long contribution(RowHash rowHash) {
      return MerkleTree.contribution(rowHash, keyHash, row);
    }

    KeyedRow keyed() {
      return new KeyedRow(key, row);
    }
  }

  @Nullable Row get(String key) {
    Entry entry = entries.get(key);
    return entry == null ? null : entry.row;
  }

  /** Inserts or replaces the row of a key, and returns its entry. */
  Entry put(String key, Row row) {
    Entry entry = entries.get(key);
    int versionsBefore = entry == null ? 0 : entry.row.versionCount();
    boolean wasConflicted = versionsBefore > 1;
    if (entry == null) {
      entry = new Entry(context, this, key, row);
      entries.put(key, entry);
      if (entry.tree != null) {
        entry.tree.add(entry);
      }
    } else {
      toggle(entry);
      entry.row = row;
    }
    toggle(entry);
    if (row.isTombstone()) {
      tombstones.add(new Deletion(entry, row));
    }
    int versions = row.versionCount();
    boolean isConflicted = versions > 1;
    siblingCount += Math.max(1, versions) - Math.max(1, versionsBefore);
    if (isConflicted && !wasConflicted) {
      conflicted.put(key, entry);
    } else if (wasConflicted && !isConflicted) {
      conflicted.remove(key);
    }
    return entry;
  }

  /** Removes and returns the tombstones whose grace period has passed. */
  List<KeyedRow> purgeTombstones(long nowWallNanos, long graceNanos) {
    List<KeyedRow> purged = new ArrayList<>();
    while (!tombstones.isEmpty()) {
      Entry entry = tombstones.peek().entry;
      boolean isCurrent = isCurrent(tombstones.peek());
      if (isCurrent && entry.row.changedAtNanos() + graceNanos > nowWallNanos) {
        break;
      }
      tombstones.remove();
      if (isCurrent) {
        toggle(entry);
        if (entry.tree != null) {
          entry.tree.remove(entry);
        }
        entries.remove(entry.key);
        purged.add(entry.keyed());
      }
    }
    return purged;
  }

  /** With a storage engine, a key that was deleted again does not block the queue. */
  private boolean isCurrent(Deletion deletion) {
    Entry entry = deletion.entry;
    return entries.get(entry.key) == entry
        && entry.row.isTombstone()
        && (!context.settings.engine().isEnabled()
            || entry.row.hash() == deletion.tombstone.hash());
  }

  List<KeyedRow> rowsUnder(int keyspace, int range, int leaf) {
    MerkleTree tree = tree(keyspace, range);
    List<KeyedRow> rows = new ArrayList<>();
    if (tree != null) {
      tree.rows(leaf).forEach(entry -> rows.add(entry.keyed()));
    }
    return rows;
  }

  /** The tree of a range, or null until it has a row. */
  @Nullable MerkleTree tree(int keyspace, int range) {
    return trees.get(keyspace * context.ring.rangeCount() + range);
  }

  /** All trees, keyed by {@code keyspace * rangeCount + range}. */
  NavigableMap<Integer, MerkleTree> trees() {
    return trees;
  }

  /** Rows with siblings, in the order in which the conflicts arose. */
  Iterable<Entry> conflicted() {
    return conflicted.values();
  }

  /** All rows, in key insertion order. */
  List<KeyedRow> rows() {
    List<KeyedRow> rows = new ArrayList<>(entries.size());
    entries.values().forEach(entry -> rows.add(entry.keyed()));
    return rows;
  }

  int size() {
    return entries.size();
  }

  private void toggle(Entry entry) {
    if (entry.tree != null) {
      entry.tree.toggle(entry.leaf, entry.contribution(context.release.rowHash()));
    }
  }

  private MerkleTree treeOf(int keyspace, int range) {
    int leaves = context.settings.repair().trees().leaves();
    return trees.computeIfAbsent(
        keyspace * context.ring.rangeCount() + range, unused -> new MerkleTree(leaves));
  }

  /** Estimated heap of rows, siblings and Merkle trees. */
  long estimatedBytes() {
    long treeBytes = 150 + 20L * context.settings.repair().trees().leaves();
    return entries.size() * 220L
        + siblingCount * 60
        + tombstones.size() * 100L
        + trees.size() * treeBytes;
  }
}
