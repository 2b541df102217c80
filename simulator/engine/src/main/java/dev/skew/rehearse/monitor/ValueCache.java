package dev.skew.rehearse.monitor;

import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches values that are expensive to compute. It keeps the newest ones while memory allows, and
 * any other for as long as a caller holds it. Thread-safe.
 */
final class ValueCache<K, V> {
  private final Map<K, Reference<V>> values = new LinkedHashMap<>();
  private final Deque<Reference<V>> newest = new ArrayDeque<>();
  private final int maxNewest;

  ValueCache(int maxNewest) {
    this.maxNewest = maxNewest;
  }

  /** Computes outside the lock. Callers that compute one key at once all get the first result. */
  V get(K key, Function<K, V> compute) {
    V known = find(key);
    return known != null ? known : putIfAbsent(key, compute.apply(key));
  }

  private synchronized @Nullable V find(K key) {
    Reference<V> reference = values.get(key);
    return reference == null ? null : reference.get();
  }

  private synchronized V putIfAbsent(K key, V value) {
    V known = find(key);
    if (known != null) {
      return known;
    }
    values.values().removeIf(each -> each.refersTo(null));
    values.put(key, new WeakReference<>(value));
    newest.addLast(new SoftReference<>(value));
    if (newest.size() > maxNewest) {
      newest.removeFirst();
    }
    return value;
  }
}
