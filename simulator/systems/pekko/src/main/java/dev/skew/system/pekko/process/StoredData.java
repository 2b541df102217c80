package dev.skew.system.pekko.process;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Serialized data that outlives a process: that of a database, or of a machine's disk. */
public final class StoredData {

  /** The estimated size of a record with its entry in a map. */
  private static final int RECORD_BYTES = 400;

  private final Map<Key, Log> logs = new HashMap<>(); // iterated only for a sum
  private final Map<String, SortedMap<String, Serialized>> directories =
      new HashMap<>(); // iterated only for a sum

  /** What a log holds. */
  public enum Table {
    EVENTS,
    SNAPSHOTS,
    STATES
  }

  private record Key(Table table, String persistenceId) {}

  /** An object in the form of one of Pekko's serializers. */
  @SuppressWarnings("ArrayRecordComponent") // it is never compared or changed
  public record Serialized(int serializerId, String manifest, byte[] bytes) {}

  /** A stored object, with the time of its writer's wall clock. */
  public record Entry(Serialized payload, long timestampMillis) {}

  /** The entries of one persistence ID, by sequence number. */
  public static final class Log {

    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private long highest;

    public void put(long sequenceNumber, Entry entry) {
      entries.put(sequenceNumber, entry);
      skipTo(sequenceNumber);
    }

    /** Uses up a sequence number without storing an entry. */
    public void skipTo(long sequenceNumber) {
      highest = Math.max(highest, sequenceNumber);
    }

    /** The entries, which the caller may remove. */
    public NavigableMap<Long, Entry> entries() {
      return entries;
    }

    /** The highest sequence number that was ever written; 0 if there is none. */
    public long highest() {
      return highest;
    }
  }

  public Log log(Table table, String persistenceId) {
    return logs.computeIfAbsent(new Key(table, persistenceId), key -> new Log());
  }

  /** The durable keys of one replicator of Distributed Data. */
  public SortedMap<String, Serialized> directory(String name) {
    return directories.computeIfAbsent(name, key -> new TreeMap<>());
  }

  public boolean isEmpty() {
    return estimatedBytes() == 0;
  }

  public long estimatedBytes() {
    long records =
        logs.values().stream().mapToLong(log -> log.entries.size()).sum()
            + directories.values().stream().mapToLong(Map::size).sum();
    return records * RECORD_BYTES;
  }
}
