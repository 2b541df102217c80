package dev.skew.world.replica;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The committed rows of a server: one table with a primary key. */
final class Table {

  private final Map<String, String> rows = new LinkedHashMap<>();

  /** Row sizes are not stored. A row is taken to be as large as the mean write in the log. */
  private long writes;

  private long writtenBytes;
  private long peakBytes;

  @Nullable String get(String key) {
    return rows.get(key);
  }

  boolean has(String key) {
    return rows.containsKey(key);
  }

  Map<String, String> rows() {
    return Collections.unmodifiableMap(rows);
  }

  void commit(RowChange change, int bytes) {
    String value = change.value();
    if (value == null) {
      rows.remove(change.key());
    } else {
      rows.put(change.key(), value);
      writes++;
      writtenBytes += bytes;
      peakBytes = Math.max(peakBytes, bytes());
    }
  }

  long bytes() {
    return rows.size() * (writes == 0 ? CloneRule.ROW_BYTES : writtenBytes / writes);
  }

  long peakBytes() {
    return Math.max(peakBytes, bytes());
  }

  void replace(Map<String, String> copy) {
    rows.clear();
    rows.putAll(copy);
  }

  boolean differsFrom(Table other, Set<String> ignoredKeys) {
    return Stream.concat(rows.keySet().stream(), other.rows.keySet().stream())
        .anyMatch(key -> !ignoredKeys.contains(key) && !Objects.equals(get(key), other.get(key)));
  }
}
