package dev.skew.world.service;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An instance's read-through cache for one dependency. It stores only keys and their fill times.
 */
public final class ReadCache {

  private final Map<String, Long> filled = new LinkedHashMap<>();
  private Settings settings;

  ReadCache(Settings settings) {
    this.settings = settings;
  }

  /** How the cache serves reads. */
  public enum Mode {
    OFF,
    /** Serves an entry until it expires, and otherwise calls the dependency. */
    READ_THROUGH,
    /** Serves an entry of any age, preferring stale data to none. */
    SERVE_STALE
  }

  /**
   * The configuration of a cache.
   *
   * @param ttlNanos the lifetime of an entry
   * @param capacity the maximum number of entries; the oldest is evicted
   * @param deleteOnError whether a failed read deletes the entry, mistaking the failure for a bad
   *     value (Facebook, September 23, 2010)
   */
  public record Settings(Mode mode, long ttlNanos, int capacity, boolean deleteOnError) {

    public static final Settings OFF = new Settings(Mode.OFF, 60_000_000_000L, 100_000, false);

    public Settings {
      if (ttlNanos < 1 || capacity < 1) {
        throw new IllegalArgumentException(
            "time to live and capacity must be positive, got %d ns and %d"
                .formatted(ttlNanos, capacity));
      }
    }
  }

  void configure(Settings newSettings) {
    settings = newSettings;
  }

  /** Whether it would store the result of a request. */
  boolean stores(ServiceRequest request) {
    return settings.mode() != Mode.OFF && !request.write();
  }

  boolean hits(long nowNanos, ServiceRequest request) {
    if (!stores(request)) {
      return false;
    }
    Long since = filled.get(request.key());
    return since != null
        && (settings.mode() == Mode.SERVE_STALE || nowNanos - since < settings.ttlNanos());
  }

  /** Updates the cache with the result of a call. */
  void onResult(long nowNanos, ServiceRequest request, boolean succeeded) {
    if (settings.mode() == Mode.OFF) {
      return;
    }
    if (request.write() || (!succeeded && settings.deleteOnError())) {
      filled.remove(request.key());
    } else if (succeeded) {
      filled.remove(request.key());
      if (filled.size() >= settings.capacity()) {
        filled.remove(filled.keySet().iterator().next());
      }
      filled.put(request.key(), nowNanos);
    }
  }

  int size() {
    return filled.size();
  }

  /** Estimated heap of the entries. */
  long estimatedBytes() {
    return filled.size() * 80L;
  }
}
