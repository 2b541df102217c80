package dev.skew.system.kubernetes.api;

import dev.skew.kernel.SimTime;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The events of the last hour. Equal events are one entry with a count. */
public final class Events {
  private static final long TTL_NANOS = 60 * SimTime.MINUTE;
  private static final int MAX_ENTRIES = 5_000;

  /** An event with its repetitions. */
  public record Entry(Event event, int count, long firstNanos, long lastNanos) {}

  private final ObjectStore store;
  private final Map<Event, Entry> entries = new LinkedHashMap<>();
  private Consumer<Event> listener = event -> {};

  Events(ObjectStore store) {
    this.store = store;
  }

  /**
   * Keeps only the events of the hour before the run, and passes the first occurrence of each later
   * one to a listener.
   */
  public void restart(Consumer<Event> next) {
    entries.values().removeIf(each -> each.lastNanos() >= 0 || isExpired(each));
    listener = next;
  }

  public void normal(ApiObject<?> object, String source, String reason, String message) {
    add(new Event(object.key(), /* isWarning= */ false, reason, source, message));
  }

  public void warning(ApiObject<?> object, String source, String reason, String message) {
    add(new Event(object.key(), /* isWarning= */ true, reason, source, message));
  }

  public void add(Event event) {
    long nowNanos = store.nowNanos();
    Iterator<Entry> oldest = entries.values().iterator();
    while (oldest.hasNext() && (isExpired(oldest.next()) || entries.size() >= MAX_ENTRIES)) {
      oldest.remove();
    }
    Entry earlier = entries.remove(event);
    if (earlier == null) {
      entries.put(event, new Entry(event, 1, nowNanos, nowNanos));
      listener.accept(event);
    } else {
      entries.put(event, new Entry(event, earlier.count() + 1, earlier.firstNanos(), nowNanos));
    }
  }

  private boolean isExpired(Entry entry) {
    return store.nowNanos() - entry.lastNanos() >= TTL_NANOS;
  }

  /** The unexpired events, in the order of their last occurrence. */
  public List<Entry> list() {
    return entries.values().stream().filter(each -> !isExpired(each)).toList();
  }

  long estimatedBytes() {
    return entries.size() * 300L;
  }
}
