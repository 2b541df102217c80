package dev.skew.serve.sandbox;

import dev.skew.observe.log.EventLog;
import dev.skew.observe.log.LogLine.Level;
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
 * The latest events of a sandbox, numbered so that a reader can go on where it stopped.
 *
 * <p>What only a trainer may know has numbers of its own, below those of the log line before it:
 * whoever is on call sees no gap. The numbers follow from the history alone, and are the same after
 * it was lived through again.
 */
public final class EventFeed {

  static final int CAPACITY = 1 << 16;

  /**
   * Where a reader stands: it has seen everything up to here.
   *
   * @param log lines of the log, counted from 1
   * @param truth events between that line and the next that only a trainer sees, from 1
   */
  public record Place(long log, int truth) implements Comparable<Place> {

    public static final Place START = new Place(0, 0);

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static Place parse(String text) {
      String[] parts = text.split("\\.", -1);
      try {
        if (parts.length <= 2) {
          return new Place(
              Long.parseUnsignedLong(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
        }
      } catch (NumberFormatException e) {
        // said below
      }
      throw new IllegalArgumentException("event id must be a number such as 17, got " + text);
    }

    @Override
    public int compareTo(Place other) {
      int byLog = Long.compare(log, other.log);
      return byLog == 0 ? Integer.compare(truth, other.truth) : byLog;
    }

    @Override
    public String toString() {
      return truth == 0 ? Long.toString(log) : log + "." + truth;
    }
  }

  /**
   * Something that happened.
   *
   * @param atNanos virtual time
   * @param line of the log; null for a fault, of which only a trainer knows
   */
  public record Entry(
      Place place, long atNanos, @Nullable LogRecord line, @Nullable FaultEvent fault) {}

  /**
   * What comes after a place.
   *
   * @param reached everything up to here has been seen then
   * @param isWhole false when older events had to make room before they were read
   * @param isLast whether nothing comes after these
   * @param more completes when something is published after these, or the feed ends; on the world's
   *     thread, which is not to be kept
   */
  public record Batch(
      List<Entry> entries,
      Place reached,
      boolean isWhole,
      boolean isLast,
      CompletionStage<Void> more) {}

  private final List<Entry> ring = new ArrayList<>();
  private long bytes;
  private long count;
  private long published;
  private boolean isEnded;
  private Place newest = Place.START;
  private CompletableFuture<Void> more = new CompletableFuture<>();

  synchronized void add(long atNanos, LogRecord line) {
    put(new Entry(new Place(newest.log() + 1, 0), atNanos, line, null));
  }

  synchronized void add(long atNanos, FaultEvent fault) {
    put(new Entry(new Place(newest.log(), newest.truth() + 1), atNanos, null, fault));
  }

  private void put(Entry entry) {
    if (count < CAPACITY) {
      ring.add(entry);
    } else {
      bytes -= bytesOf(ring.set((int) (count % CAPACITY), entry));
    }
    bytes += bytesOf(entry);
    count++;
    newest = entry.place();
  }

  /**
   * Shows what was added since the last time, and wakes who waits for it.
   *
   * @param isLast whether there will be no more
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
   * Reads on.
   *
   * @param withTruth whether the reader may know of faults
   * @param most entries at a time
   */
  public synchronized Batch after(Place place, boolean withTruth, int most) {
    long oldest = Math.max(0, count - CAPACITY);
    long next = firstAfter(entry -> entry.place().compareTo(place) > 0, oldest);
    boolean isWhole = next > oldest || oldest == 0 || isNextOf(place, entry(oldest));
    List<Entry> entries = new ArrayList<>();
    Place reached = place;
    for (; next < published && entries.size() < most; next++) {
      Entry entry = entry(next);
      if (withTruth || entry.fault() == null) {
        entries.add(entry);
        reached = entry.place();
      }
    }
    return new Batch(entries, reached, isWhole, isEnded && next >= published, more);
  }

  /**
   * The lines of the log that were written nearest to an instant, in the order of time.
   *
   * @param least no line of a lower level
   * @param mostBefore lines up to the instant
   * @param mostAfter lines after it
   */
  public synchronized List<Entry> around(long atNanos, Level least, int mostBefore, int mostAfter) {
    long middle = firstAfter(entry -> entry.atNanos() > atNanos, Math.max(0, count - CAPACITY));
    Deque<Entry> found = new ArrayDeque<>();
    for (long i = middle - 1;
        i >= Math.max(0, count - CAPACITY) && found.size() < mostBefore;
        i--) {
      if (isWorth(entry(i), least)) {
        found.addFirst(entry(i));
      }
    }
    int most = found.size() + mostAfter;
    for (long i = middle; i < count && found.size() < most; i++) {
      if (isWorth(entry(i), least)) {
        found.addLast(entry(i));
      }
    }
    return List.copyOf(found);
  }

  private static boolean isWorth(Entry entry, Level least) {
    return entry.line() != null && entry.line().line().level().compareTo(least) >= 0;
  }

  private static boolean isNextOf(Place place, Entry oldest) {
    return oldest.place().log() <= place.log() + 1;
  }

  /** The first entry that comes later, which all after it do as well. */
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
