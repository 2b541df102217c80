package dev.skew.world.quorum;

import dev.skew.world.version.RowHash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A hash tree over the rows of one key range (Dynamo section 4.7). A leaf is the XOR of its row
 * hashes, so updates take constant time; inner nodes are computed lazily.
 */
final class MerkleTree {

  private final long[] nodes; // heap layout: the root at 1, the leaves from leafCount on
  private final int leafCount;
  private final List<List<RowTable.Entry>> rows; // by leaf
  private boolean stale;

  MerkleTree(int leafCount) {
    this.leafCount = leafCount;
    this.nodes = new long[2 * leafCount];
    this.rows = new ArrayList<>(Collections.nCopies(leafCount, List.of()));
  }

  static long contribution(RowHash rowHash, long keyHash, Row row) {
    return rowHash.of(Hashing.digest(keyHash, row.hash()));
  }

  void add(RowTable.Entry entry) {
    List<RowTable.Entry> present = rows.get(entry.leaf);
    if (present.isEmpty()) { // most leaves of a small tree stay empty
      present = new ArrayList<>(2);
      rows.set(entry.leaf, present);
    }
    present.add(entry);
  }

  void remove(RowTable.Entry entry) {
    rows.get(entry.leaf).remove(entry);
  }

  /** Adds or removes a row's contribution to its leaf. */
  void toggle(int leaf, long rowHash) {
    nodes[leafCount + leaf] ^= rowHash;
    stale = true;
  }

  long root() {
    if (stale) {
      for (int i = leafCount - 1; i > 0; i--) {
        long left = nodes[2 * i];
        long right = nodes[2 * i + 1];
        nodes[i] = left == 0 && right == 0 ? 0 : Hashing.combine(left, right);
      }
      stale = false;
    }
    return nodes[1];
  }

  long leaf(int leaf) {
    return nodes[leafCount + leaf];
  }

  List<Long> leaves() {
    List<Long> leaves = new ArrayList<>(leafCount);
    for (int i = 0; i < leafCount; i++) {
      leaves.add(nodes[leafCount + i]);
    }
    return leaves;
  }

  List<RowTable.Entry> rows(int leaf) {
    return rows.get(leaf);
  }
}
