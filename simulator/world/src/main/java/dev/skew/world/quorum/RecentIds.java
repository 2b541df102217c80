package dev.skew.world.quorum;

import org.jspecify.annotations.Nullable;

/**
 * Detects duplicate messages, assuming roughly ascending ids. The table grows on demand, because
 * most pairs of nodes exchange only a few ids, and in a 1,000-node cluster usually one.
 */
final class RecentIds {

  private static final int MAX_IDS = 256;

  private long first; // 0 for none yet
  private long @Nullable [] ids; // allocated for the second id
  private int seen;

  /** Records a nonzero id and returns whether it is not among the recent ones. */
  boolean isNew(long id) {
    long[] table = ids;
    if (table == null) {
      if (first == 0 || first == id) {
        boolean isNew = first == 0;
        first = id;
        return isNew;
      }
      table = createTable();
    } else if (seen == table.length && table.length < MAX_IDS) {
      table = grow(table);
    }
    int slot = (int) id & (table.length - 1);
    boolean isNew = table[slot] != id;
    seen += isNew && seen < table.length ? 1 : 0;
    table[slot] = id;
    return isNew;
  }

  private long[] createTable() {
    long[] table = new long[16];
    table[(int) first & (table.length - 1)] = first;
    seen = 1;
    ids = table;
    return table;
  }

  private long[] grow(long[] smaller) {
    long[] larger = new long[2 * smaller.length];
    for (long id : smaller) {
      larger[(int) id & (larger.length - 1)] = id;
    }
    ids = larger;
    return larger;
  }
}
