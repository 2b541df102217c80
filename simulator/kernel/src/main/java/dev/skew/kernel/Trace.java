package dev.skew.kernel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The trace of a run, which hashes every event and passes it to listeners. The hash also covers the
 * times of all executed queue events, including untraced ones, but not pending events.
 */
public final class Trace {

  private static final int RECENT_COUNT = 20;

  private final EventQueue queue;
  private final TraceHash hash;
  private final List<Subscription> subscriptions = new ArrayList<>();
  private final Map<Class<?>, TraceListener[]> listenersByType = new HashMap<>(); // never iterated
  private final @Nullable TraceEvent[] recent = new @Nullable TraceEvent[RECENT_COUNT];
  private final long[] recentNanos = new long[RECENT_COUNT];
  private int oldest; // index into recent
  private long eventCount;

  /** A listener and the event types that it subscribes to. */
  private record Subscription(
      TraceListener listener, List<Class<? extends TraceEvent>> eventTypes) {

    boolean accepts(Class<?> event) {
      return eventTypes.stream().anyMatch(eventType -> eventType.isAssignableFrom(event));
    }
  }

  public Trace(EventQueue queue) {
    this(queue, TraceHashing.RELEASED_TEXT);
  }

  public Trace(EventQueue queue, TraceHashing hashing) {
    this.queue = queue;
    this.hash = new TraceHash(hashing);
  }

  /** Records an event at the current virtual time. */
  public void record(TraceEvent event) {
    long atNanos = queue.nowNanos();
    eventCount++;
    hash.begin(atNanos, event.kind());
    event.describe(hash);
    recent[oldest] = event;
    recentNanos[oldest] = atNanos;
    oldest = oldest + 1 == RECENT_COUNT ? 0 : oldest + 1;
    for (TraceListener listener : listenersFor(event.getClass())) {
      listener.onTraceEvent(atNanos, event);
    }
  }

  /**
   * Adds a listener for all events. Listeners are called in registration order and do not affect
   * the hash.
   */
  public void listen(TraceListener listener) {
    listen(listener, List.of(TraceEvent.class));
  }

  /**
   * Adds a listener for some event types, which saves calls for frequent, irrelevant events.
   *
   * @param eventTypes the event types to receive
   */
  public void listen(TraceListener listener, List<Class<? extends TraceEvent>> eventTypes) {
    subscriptions.add(new Subscription(listener, List.copyOf(eventTypes)));
    listenersByType.clear();
  }

  /** Replays the last {@value #RECENT_COUNT} events to a listener, oldest first. */
  public void recall(TraceListener listener) {
    for (int i = 0; i < RECENT_COUNT; i++) {
      int index = (oldest + i) % RECENT_COUNT;
      TraceEvent event = recent[index];
      if (event != null) {
        listener.onTraceEvent(recentNanos[index], event);
      }
    }
  }

  private TraceListener[] listenersFor(Class<?> event) {
    TraceListener[] listeners = listenersByType.get(event);
    if (listeners == null) {
      listeners =
          subscriptions.stream()
              .filter(subscription -> subscription.accepts(event))
              .map(Subscription::listener)
              .toArray(TraceListener[]::new);
      listenersByType.put(event, listeners);
    }
    return listeners;
  }

  public long eventCount() {
    return eventCount;
  }

  public long hashValue() {
    return RandomSource.mix(hash.value() ^ queue.history());
  }

  /** The hash as sixteen hexadecimal digits. */
  public String hash() {
    return HexFormat.of().toHexDigits(hashValue());
  }

  /** Listens to the events of one type. */
  public <E extends TraceEvent> void on(Class<E> eventType, Handler<E> handler) {
    listen((atNanos, event) -> handler.accept(atNanos, eventType.cast(event)), List.of(eventType));
  }

  /** Receives the events of one type. */
  @FunctionalInterface
  public interface Handler<E> {
    void accept(long atNanos, E event);
  }
}
