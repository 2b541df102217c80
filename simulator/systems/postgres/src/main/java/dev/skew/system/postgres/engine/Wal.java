package dev.skew.system.postgres.engine;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.Searches;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The write-ahead log of one server. Positions are bytes from the start of its history. */
public final class Wal {

  public static final long SEGMENT_BYTES = 16L << 20;

  /** The records that are kept in memory even if later ones supersede them. */
  static final int EXACT_RECORDS = 10_000;

  private List<WalRecord> records = new ArrayList<>();
  private Timeline timeline;
  private long endLsn;
  private long flushLsn;
  private long firstSegment;
  private long mergedLsn;
  private int mergeAtSize = 2 * EXACT_RECORDS;

  Wal(Timeline timeline, WalRecord first) {
    this.timeline = timeline;
    records.add(first);
    endLsn = first.lsn();
    flushLsn = endLsn;
    firstSegment = segmentOf(endLsn);
  }

  /** What a base backup has: the flushed log, of which only the last segment is a file. */
  Wal copy() {
    Wal copy = new Wal(timeline, records.get(0));
    copy.records = new ArrayList<>(records.subList(0, indexAfter(flushLsn)));
    copy.endLsn = flushLsn;
    copy.flushLsn = flushLsn;
    copy.firstSegment = segmentOf(flushLsn);
    copy.mergedLsn = mergedLsn;
    return copy;
  }

  /** A position as PostgreSQL prints it. */
  public static String format(long lsn) {
    return String.format(Locale.ROOT, "%X/%X", lsn >>> 32, lsn & 0xFFFF_FFFFL);
  }

  public static long segmentOf(long lsn) {
    return lsn / SEGMENT_BYTES;
  }

  public String fileName(long segment) {
    int id = timeline.at((segment + 1) * SEGMENT_BYTES - 1).id();
    return String.format(Locale.ROOT, "%08X%08X%08X", id, segment >>> 8, segment & 0xFF);
  }

  public Timeline timeline() {
    return timeline;
  }

  /** The end of what has been written, or received by a standby. */
  public long endLsn() {
    return endLsn;
  }

  public long flushLsn() {
    return flushLsn;
  }

  /** The oldest segment that has not been removed. */
  public long firstSegment() {
    return firstSegment;
  }

  /** The number of files in {@code pg_wal}. */
  public long segments() {
    return segmentOf(endLsn) - firstSegment + 1;
  }

  public WalRecord last() {
    return records.get(records.size() - 1);
  }

  /** The first record that ends after a position, if any. */
  @Nullable WalRecord next(long lsn) {
    int index = indexAfter(lsn);
    return index < records.size() ? records.get(index) : null;
  }

  /** The oldest commit that a standby with this last record lacks; null if it lacks none. */
  public @Nullable WalRecord firstCommitAfter(WalRecord replayed) {
    if (replayed.lsn() < mergedLsn) {
      return replayed; // its successor may be gone, and was committed just after it
    }
    return records.subList(indexAfter(replayed.lsn()), records.size()).stream()
        .filter(WalRecord::isCommit)
        .findFirst()
        .orElse(null);
  }

  List<WalRecord> between(long fromLsn, long toLsn) {
    return List.copyOf(records.subList(indexAfter(fromLsn), indexAfter(toLsn)));
  }

  void append(List<WalRecord> more, long toLsn) {
    check(toLsn >= endLsn, "the WAL would shrink from %d to %d", endLsn, toLsn);
    for (WalRecord each : more) {
      check(each.lsn() > endLsn, "a record at %d is appended after %d", each.lsn(), endLsn);
      records.add(each);
    }
    endLsn = toLsn;
  }

  void setTimeline(Timeline next) {
    check(
        next.equals(timeline) || next.history().contains(timeline),
        "timeline %d does not continue %d",
        next.id(),
        timeline.id());
    timeline = next;
  }

  void onFlushed(long lsn) {
    check(lsn <= endLsn, "%d is flushed, but the WAL ends at %d", lsn, endLsn);
    flushLsn = Math.max(flushLsn, lsn);
  }

  /** Drops what a power loss has kept from reaching the disk. */
  void dropUnflushed() {
    records.subList(indexAfter(flushLsn), records.size()).clear();
    endLsn = flushLsn;
    timeline = timeline.at(endLsn);
  }

  /** Removes the files before a segment, and returns how many. */
  long removeBefore(long segment) {
    long removed = Math.max(0, segment - firstSegment);
    firstSegment += removed;
    return removed;
  }

  /**
   * Bounds the memory of a long run by dropping old records that later ones supersede. A standby
   * that replays them skips those row versions, and reaches the same state.
   */
  void mergeApplied(long appliedLsn) {
    if (records.size() < mergeAtSize) {
      return;
    }
    int end = Math.max(1, Math.min(indexAfter(appliedLsn), records.size() - EXACT_RECORDS));
    Map<Object, WalRecord> latest = new LinkedHashMap<>();
    for (WalRecord each : records.subList(0, end)) {
      latest.remove(each.change().subject());
      latest.put(each.change().subject(), each);
    }
    List<WalRecord> kept = new ArrayList<>(latest.values());
    mergedLsn = Math.max(mergedLsn, records.get(end - 1).lsn());
    kept.addAll(records.subList(end, records.size()));
    records = kept;
    mergeAtSize = 2 * Math.max(EXACT_RECORDS, kept.size());
  }

  int size() {
    return records.size();
  }

  private int indexAfter(long lsn) {
    return Searches.partitionPoint(records.size(), i -> records.get(i).lsn() <= lsn);
  }
}
