package dev.skew.kernel;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A map for sequential keys of which only a few recent ones are live, such as the IDs of in-flight
 * requests. It is a ring buffer that spans the oldest to the newest live key, so lookups need no
 * hashing or boxing. Only the low bits of a key must be sequential, and they must differ between
 * live keys.
 */
public final class SequenceMap<T> {

  private static final int INITIAL_CAPACITY = 16;
  private static final int MAX_CAPACITY = 1 << 26;

  private long[] keys = new long[INITIAL_CAPACITY];
  private @Nullable Object[] values = new Object[INITIAL_CAPACITY];
  private int size;

  public void put(long key, T value) {
    int slot = slotOf(key);
    while (values[slot] != null && keys[slot] != key) {
      grow();
      slot = slotOf(key);
    }
    size += values[slot] == null ? 1 : 0;
    keys[slot] = key;
    values[slot] = value;
  }

  /** Returns the value for a key, or null. */
  @SuppressWarnings("unchecked") // only put fills the array
  public @Nullable T get(long key) {
    int slot = slotOf(key);
    return keys[slot] == key ? (T) values[slot] : null;
  }

  /** Removes and returns the value for a key, or null. */
  public @Nullable T remove(long key) {
    T value = get(key);
    if (value != null) {
      values[slotOf(key)] = null;
      size--;
    }
    return value;
  }

  /** Returns all values in key order. */
  @SuppressWarnings("unchecked") // only put fills the array
  public List<T> values() {
    List<Integer> slots = new ArrayList<>(size);
    for (int i = 0; i < values.length; i++) {
      if (values[i] != null) {
        slots.add(i);
      }
    }
    slots.sort(Comparator.comparingLong(slot -> keys[slot]));
    return slots.stream().map(slot -> (T) Objects.requireNonNull(values[slot])).toList();
  }

  public int size() {
    return size;
  }

  private int slotOf(long key) {
    return (int) key & (keys.length - 1);
  }

  private void grow() {
    check(keys.length < MAX_CAPACITY, "live keys span more than %d", MAX_CAPACITY);
    long[] oldKeys = keys;
    @Nullable Object[] oldValues = values;
    keys = new long[2 * oldKeys.length];
    values = new Object[keys.length];
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldValues[i] != null) {
        keys[slotOf(oldKeys[i])] = oldKeys[i];
        values[slotOf(oldKeys[i])] = oldValues[i];
      }
    }
  }
}
