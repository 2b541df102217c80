package dev.skew.kernel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The record of a run: every event is folded into the hash and shown to whoever watches. The hash
 * also holds the instants of everything that the queue ran, so that what nobody records still
 * counts; what is scheduled and has not run yet does not.
 */
public final class Trace {

  private static final int LATEST = 20;

  private final EventQueue queue;
  private final TraceHash hash;
  private final List<Seat> seats = new ArrayList<>();
  private final Map<Class<?>, TraceListener[]> audiences = new HashMap<>(); // never iterated
  private final @Nullable TraceEvent[] latest = new @Nullable TraceEvent[LATEST];
  private final long[] latestNanos = new long[LATEST];
  private int oldest; // of the latest
  private long eventCount;

  /** A listener and the kinds of events that it wants to be told of. */
  private record Seat(TraceListener listener, List<Class<? extends TraceEvent>> subjects) {

    boolean isFor(Class<?> event) {
      return subjects.stream().anyMatch(subject -> subject.isAssignableFrom(event));
    }
  }

  public Trace(EventQueue queue) {
    this(queue, TraceHashing.RELEASED_TEXT);
  }

  public Trace(EventQueue queue, TraceHashing hashing) {
    this.queue = queue;
    this.hash = new TraceHash(hashing);
  }

  /** Records an event at the present virtual instant. */
  public void record(TraceEvent event) {
    long atNanos = queue.nowNanos();
    eventCount++;
    hash.begin(atNanos, event.kind());
    event.describe(hash);
    latest[oldest] = event;
    latestNanos[oldest] = atNanos;
    oldest = oldest + 1 == LATEST ? 0 : oldest + 1;
    for (TraceListener listener : audienceOf(event.getClass())) {
      listener.onTraceEvent(atNanos, event);
    }
  }

  /**
   * Adds a watcher of all events; the hash is the same with and without it. Watchers are told in
   * the order in which they were added.
   */
  public void listen(TraceListener listener) {
    listen(listener, List.of(TraceEvent.class));
  }

  /**
   * Adds a watcher of some events: most are of a few kinds, which most watchers do not care for.
   *
   * @param subjects the kinds of events that it wants to be told of
   */
  public void listen(TraceListener listener, List<Class<? extends TraceEvent>> subjects) {
    seats.add(new Seat(listener, List.copyOf(subjects)));
    audiences.clear();
  }

  /** Tells once more of the latest {@value #LATEST} events, the oldest first. */
  public void recall(TraceListener listener) {
    for (int i = 0; i < LATEST; i++) {
      int place = (oldest + i) % LATEST;
      TraceEvent event = latest[place];
      if (event != null) {
        listener.onTraceEvent(latestNanos[place], event);
      }
    }
  }

  private TraceListener[] audienceOf(Class<?> event) {
    TraceListener[] known = audiences.get(event);
    if (known == null) {
      known =
          seats.stream()
              .filter(seat -> seat.isFor(event))
              .map(Seat::listener)
              .toArray(TraceListener[]::new);
      audiences.put(event, known);
    }
    return known;
  }

  public long eventCount() {
    return eventCount;
  }

  public long hashValue() {
    return RandomSource.mix(hash.value() ^ queue.history());
  }

  /** The hash as sixteen hexadecimal digits. */
  public String hash() {
    return String.format("%016x", hashValue());
  }

  /** Listens to the events of one type. */
  public <E extends TraceEvent> void on(Class<E> subject, Handler<E> handler) {
    listen((atNanos, event) -> handler.accept(atNanos, subject.cast(event)), List.of(subject));
  }

  /** Receives the events of one type. */
  @FunctionalInterface
  public interface Handler<E> {
    void accept(long atNanos, E event);
  }
}
