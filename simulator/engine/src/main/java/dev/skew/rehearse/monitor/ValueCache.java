package dev.skew.rehearse.monitor;

import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Caches values that are expensive to compute. It keeps the newest ones while memory allows, and
 * any other for as long as a caller holds it. Thread-safe.
 */
final class ValueCache<K, V> {
  private final Map<K, Reference<V>> values = new LinkedHashMap<>();
  private final Deque<Reference<V>> newest = new ArrayDeque<>();
  private final Set<K> computing = new HashSet<>(); // never iterated
  private final int maxNewest;

  ValueCache(int maxNewest) {
    this.maxNewest = maxNewest;
  }

  /**
   * Callers of one key wait for a single computation, while other keys proceed. A failure, such as
   * a cancellation, reaches only the caller that computed; the next one then computes with its own
   * function.
   *
   * @param compute must not ask for the same key
   * @throws CancellationException if the thread is interrupted while it waits
   */
  V get(K key, Function<K, V> compute) {
    V known = findOrClaim(key);
    if (known != null) {
      return known;
    }
    try {
      V value = compute.apply(key);
      put(key, value);
      return value;
    } finally {
      release(key);
    }
  }

  /** Returns null if the caller must compute the value, and then release the key. */
  private synchronized @Nullable V findOrClaim(K key) {
    try {
      while (computing.contains(key)) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while another thread computed the value");
    }
    V known = find(key);
    if (known == null) {
      computing.add(key);
    }
    return known;
  }

  private synchronized void release(K key) {
    computing.remove(key);
    notifyAll();
  }

  private @Nullable V find(K key) {
    Reference<V> reference = values.get(key);
    return reference == null ? null : reference.get();
  }

  private synchronized void put(K key, V value) {
    values.values().removeIf(each -> each.refersTo(null));
    values.put(key, new WeakReference<>(value));
    newest.addLast(new SoftReference<>(value));
    if (newest.size() > maxNewest) {
      newest.removeFirst();
    }
  }
}
