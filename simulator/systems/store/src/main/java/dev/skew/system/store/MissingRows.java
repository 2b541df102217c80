package dev.skew.system.store;

import dev.skew.world.quorum.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The rows that one replica was found to lack, oldest first. */
final class MissingRows {

  /** Beyond this length, a further row of a key is merged into the latest entry of that key. */
  private static final int MAX_EXACT = 4_096;

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final Map<String, Entry> latest = new HashMap<>(); // never iterated

  private static final class Entry {

    private final String key;
    private final long sinceNanos;
    private final boolean isOfUnknownAge;
    private Row row;

    Entry(String key, Row row, long sinceNanos, boolean isOfUnknownAge) {
      this.key = key;
      this.row = row;
      this.sinceNanos = sinceNanos;
      this.isOfUnknownAge = isOfUnknownAge;
    }
  }

  /**
   * @param isOfUnknownAge whether a comparison of the replicas found the row, and not its write
   */
  void add(String key, Row row, long atNanos, boolean isOfUnknownAge) {
    @Nullable Entry earlier = entries.size() < MAX_EXACT ? null : latest.get(key);
    if (earlier != null) {
      earlier.row = earlier.row.merge(row);
      return;
    }
    Entry entry = new Entry(key, row, atNanos, isOfUnknownAge);
    entries.add(entry);
    latest.put(key, entry);
  }

  /** Removes entries from the front, up to the first row that the replica still lacks. */
  void removeUntil(BiPredicate<String, Row> isMissing) {
    while (!entries.isEmpty() && !isMissing.test(entries.element().key, entries.element().row)) {
      Entry arrived = entries.remove();
      latest.remove(arrived.key, arrived);
    }
  }

  /** The age of the oldest entry; 0 if there is none. */
  long ageNanos(long atNanos) {
    return entries.isEmpty() ? 0 : atNanos - entries.element().sinceNanos;
  }

  boolean isOldestOfUnknownAge() {
    return !entries.isEmpty() && entries.element().isOfUnknownAge;
  }

  long estimatedBytes() {
    return entries.size() * 200L;
  }
}
