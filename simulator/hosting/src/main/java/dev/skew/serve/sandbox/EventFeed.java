package dev.skew.serve.sandbox;

import dev.skew.observe.log.EventLog;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of a sandbox's latest events, numbered so that a reader can resume.
 *
 * <p>Trainer-only events are numbered within the preceding log line, so the on-call role sees no
 * gaps. The numbers depend only on the history, and so are the same after a replay.
 */
public final class EventFeed {

  static final int CAPACITY = 1 << 16;

  /**
   * The position of the last event that a reader has seen.
   *
   * @param logLine the number of the log line, from 1
   * @param faultEvent the number of the trainer-only event after that line, from 1
   */
  public record Position(long logLine, int faultEvent) implements Comparable<Position> {

    public static final Position START = new Position(0, 0);

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static Position parse(String text) {
      String[] parts = text.split("\\.", -1);
      try {
        if (parts.length <= 2) {
          return new Position(
              Long.parseUnsignedLong(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
        }
      } catch (NumberFormatException e) {
        // Reported below.
      }
      throw new IllegalArgumentException("event id must be a number such as 17, got " + text);
    }

    @Override
    public int compareTo(Position other) {
      int byLog = Long.compare(logLine, other.logLine);
      return byLog == 0 ? Integer.compare(faultEvent, other.faultEvent) : byLog;
    }

    @Override
    public String toString() {
      return faultEvent == 0 ? Long.toString(logLine) : logLine + "." + faultEvent;
    }
  }

  /**
   * A log line or a fault event.
   *
   * @param atNanos virtual time
   * @param line null for a fault event, which only the trainer sees
   */
  public record Entry(
      Position position, long atNanos, @Nullable LogRecord line, @Nullable FaultEvent fault) {}

  /**
   * The entries after a position.
   *
   * @param reached the position from which to continue
   * @param isContiguous false if unread events were overwritten
   * @param isLast whether the feed ends with this batch
   * @param more completes on the simulation's thread, which must not be blocked, when more events
   *     are published or the feed ends
   */
  public record Batch(
      List<Entry> entries,
      Position reached,
      boolean isContiguous,
      boolean isLast,
      CompletionStage<Void> more) {}

  private final List<Entry> ring = new ArrayList<>();
  private long bytes;
  private long count;
  private long published;
  private boolean isEnded;
  private Position newest = Position.START;
  private CompletableFuture<Void> more = new CompletableFuture<>();

  synchronized void add(long atNanos, LogRecord line) {
    put(new Entry(new Position(newest.logLine() + 1, 0), atNanos, line, null));
  }

  synchronized void add(long atNanos, FaultEvent fault) {
    put(new Entry(new Position(newest.logLine(), newest.faultEvent() + 1), atNanos, null, fault));
  }

  private void put(Entry entry) {
    if (count < CAPACITY) {
      ring.add(entry);
    } else {
      bytes -= bytesOf(ring.set((int) (count % CAPACITY), entry));
    }
    bytes += bytesOf(entry);
    count++;
    newest = entry.position();
  }

  /**
   * Makes the added events visible and notifies waiting readers.
   *
   * @param isLast whether the feed has ended
   */
  void publish(boolean isLast) {
    CompletableFuture<Void> awaited;
    synchronized (this) {
      if (published == count && isEnded == isLast) {
        return;
      }
      published = count;
      isEnded = isLast;
      awaited = more;
      more = new CompletableFuture<>();
    }
    awaited.complete(null);
  }

  /**
   * Reads the entries after a position.
   *
   * @param includesFaults whether the reader may see faults
   * @param limit the maximum number of entries
   */
  public synchronized Batch after(Position position, boolean includesFaults, int limit) {
    long oldest = Math.max(0, count - CAPACITY);
    long next = firstAfter(entry -> entry.position().compareTo(position) > 0, oldest);
    boolean isContiguous = next > oldest || oldest == 0 || directlyFollows(position, entry(oldest));
    List<Entry> entries = new ArrayList<>();
    Position reached = position;
    for (; next < published && entries.size() < limit; next++) {
      Entry entry = entry(next);
      if (includesFaults || entry.fault() == null) {
        entries.add(entry);
        reached = entry.position();
      }
    }
    return new Batch(entries, reached, isContiguous, isEnded && next >= published, more);
  }

  /**
   * The log lines nearest to a time, in time order.
   *
   * @param selected the lines to include
   * @param maxBefore the maximum number of lines up to that time
   * @param maxAfter the maximum number of lines after it
   */
  public synchronized List<Entry> around(
      long atNanos, Predicate<LogLine> selected, int maxBefore, int maxAfter) {
    long middle = firstAfter(entry -> entry.atNanos() > atNanos, Math.max(0, count - CAPACITY));
    Deque<Entry> found = new ArrayDeque<>();
    for (long i = middle - 1; i >= Math.max(0, count - CAPACITY) && found.size() < maxBefore; i--) {
      if (isLine(entry(i), selected)) {
        found.addFirst(entry(i));
      }
    }
    int limit = found.size() + maxAfter;
    for (long i = middle; i < count && found.size() < limit; i++) {
      if (isLine(entry(i), selected)) {
        found.addLast(entry(i));
      }
    }
    return List.copyOf(found);
  }

  private static boolean isLine(Entry entry, Predicate<LogLine> selected) {
    return entry.line() != null && selected.test(entry.line().line());
  }

  private static boolean directlyFollows(Position position, Entry oldest) {
    return oldest.position().logLine() <= position.logLine() + 1;
  }

  /** Binary search for the first entry that satisfies a monotonic predicate. */
  private long firstAfter(Predicate<Entry> isLater, long oldest) {
    long low = oldest;
    long high = count;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (isLater.test(entry(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private Entry entry(long number) {
    return ring.get((int) (number % CAPACITY));
  }

  private static long bytesOf(Entry entry) {
    return 60 + (entry.line() == null ? 0 : EventLog.bytesOf(entry.line()));
  }

  /** Estimated heap of the entries, some of whose lines the event log holds as well. */
  synchronized long estimatedBytes() {
    return bytes;
  }
}
