package dev.skew.world.quorum;

import dev.skew.world.quorum.Partition.Fragment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a node's data: which versions are in which SSTable, and which only in the commit
 * log and the memtable. It survives restarts. {@link CommitLog} decides which rows do.
 */
final class DataDirectory {

  private final StoreSettings settings;
  private final Map<String, Partition> partitions = new LinkedHashMap<>();
  private final List<TableFiles> tables = new ArrayList<>();
  private final List<Partition> memtable = new ArrayList<>();

  /** The memtable that is being written to disk, by keyspace; empty between flushes. */
  private List<SSTable> flushing = List.of();

  DataDirectory(StoreSettings settings) {
    this.settings = settings;
    for (int i = 0; i < settings.keyspaces().size(); i++) {
      tables.add(new TableFiles(settings.engine().memtableBytes()));
    }
  }

  TableFiles table(int keyspace) {
    return tables.get(keyspace);
  }

  @Nullable Partition partition(String key) {
    return partitions.get(key);
  }

  Partition write(KeyedRow keyed) {
    Partition partition = partitions.get(keyed.key());
    if (partition == null) {
      partition = new Partition(keyed.key(), settings.keyspaceOf(keyed.key()));
      partitions.put(keyed.key(), partition);
    }
    partition.sequence++;
    partition.bytes = keyed.sizeBytes();
    partition.isTombstone = keyed.row().isTombstone();
    setExpired(partition, null);
    addToMemtable(partition);
    return partition;
  }

  private void addToMemtable(Partition partition) {
    if (!partition.isInMemtable) {
      partition.isInMemtable = true;
      memtable.add(partition);
    }
  }

  void setExpired(Partition partition, @Nullable Row tombstone) {
    if ((partition.expired == null) != (tombstone == null)) {
      table(partition.keyspace).expiredTombstones += tombstone == null ? -1 : 1;
    }
    partition.expired = tombstone;
  }

  /** Removes a key whose last version compaction has dropped. */
  void purge(Partition partition) {
    setExpired(partition, null);
    partitions.remove(partition.key);
  }

  boolean isMemtableEmpty() {
    return memtable.isEmpty();
  }

  boolean isFlushing() {
    return !flushing.isEmpty();
  }

  /** Starts a new memtable, and returns the SSTables of the previous one, by keyspace. */
  List<SSTable> beginFlush() {
    List<List<Fragment>> byKeyspace = new ArrayList<>();
    tables.forEach(table -> byKeyspace.add(new ArrayList<>()));
    for (Partition partition : memtable) {
      partition.isInMemtable = false;
      byKeyspace.get(partition.keyspace).add(partition.newest());
    }
    memtable.clear();
    flushing = byKeyspace.stream().map(SSTable::new).toList();
    return flushing;
  }

  /** Makes the SSTables of the flush live, and returns them. */
  List<SSTable> finishFlush() {
    List<SSTable> written = flushing;
    flushing = List.of();
    for (int i = 0; i < written.size(); i++) {
      table(i).add(written.get(i));
    }
    return written;
  }

  /** Rebuilds the memtable from the rows that survived a restart, and empties the key cache. */
  void replay(Map<String, Row> saved) {
    flushing.forEach(each -> each.fragments.forEach(part -> addToMemtable(part.partition())));
    flushing = List.of();
    partitions
        .values()
        .removeIf(
            each -> each.sstables == 0 && each.expired == null && !saved.containsKey(each.key));
    memtable.removeIf(each -> !partitions.containsKey(each.key));
    partitions.values().forEach(each -> each.cachedPositions = 0);
  }

  int partitionCount() {
    return partitions.size();
  }

  /** Estimated heap of partitions, SSTables and their fragments. */
  long estimatedBytes() {
    long bytes = partitions.size() * 120L;
    for (TableFiles table : tables) {
      bytes += table.count * 100L + table.fragments * 40 + table.expiredTombstones * 120L;
    }
    return bytes;
  }
}
