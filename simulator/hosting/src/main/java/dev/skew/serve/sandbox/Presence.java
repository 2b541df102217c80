package dev.skew.serve.sandbox;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What the participants of a drill have done lately, in wall time. It is not stored, because their
 * next requests restore it. Thread-safe.
 */
public final class Presence {

  public static final int MESSAGES_PER_WINDOW = 10;
  public static final Duration WINDOW = Duration.ofSeconds(10);

  /** Browsers run the timers of a hidden tab only once a minute. */
  private static final Duration ONLINE = Duration.ofSeconds(75);

  private final Map<String, Long> seenNanos = new HashMap<>();
  private final Map<String, String> reads = new HashMap<>();
  private final Map<String, Deque<Long>> postedNanos = new HashMap<>();
  private final LongSupplier nanoClock;

  Presence(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  public synchronized void onRequest(String person) {
    seenNanos.put(person, nanoClock.getAsLong());
  }

  public synchronized boolean isOnline(String person) {
    Long seen = seenNanos.get(person);
    return seen != null && nanoClock.getAsLong() - seen < ONLINE.toNanos();
  }

  /** A real client has read a path of an API. */
  public synchronized void onRead(String person, String path) {
    reads.put(person, path);
  }

  public synchronized Optional<String> lastRead(String person) {
    return Optional.ofNullable(reads.get(person));
  }

  /** Counts a message, unless it would exceed the person's rate. */
  public synchronized boolean tryPost(String person) {
    long nowNanos = nanoClock.getAsLong();
    Deque<Long> recent = postedNanos.computeIfAbsent(person, name -> new ArrayDeque<>());
    recent.removeIf(each -> nowNanos - each >= WINDOW.toNanos());
    return recent.size() < MESSAGES_PER_WINDOW && recent.add(nowNanos);
  }
}
