package dev.skew.world.quorum;

import dev.skew.world.quorum.Partition.Fragment;
import java.util.ArrayList;
import java.util.List;

/** The live SSTables of one keyspace, in tiers of similar size. */
final class TableFiles {

  /** The {@code min_threshold} and {@code max_threshold} of size-tiered compaction. */
  private static final int MIN_THRESHOLD = 4;

  private static final int MAX_THRESHOLD = 32;

  private final long memtableBytes;
  private final List<List<SSTable>> tiers = new ArrayList<>();

  int count;
  long diskBytes;
  long fragments;
  int maxPartitionBytes;
  int expiredTombstones;

  TableFiles(long memtableBytes) {
    this.memtableBytes = memtableBytes;
  }

  void add(SSTable sstable) {
    if (!sstable.fragments.isEmpty()) {
      tierOf(sstable).add(sstable);
      account(sstable, 1);
      maxPartitionBytes = Math.max(maxPartitionBytes, sstable.maxPartitionBytes);
    }
  }

  void remove(List<SSTable> sstables) {
    for (SSTable sstable : sstables) {
      tierOf(sstable).remove(sstable);
      account(sstable, -1);
    }
    maxPartitionBytes = all().stream().mapToInt(each -> each.maxPartitionBytes).max().orElse(0);
  }

  private void account(SSTable sstable, int sign) {
    count += sign;
    diskBytes += sign * sstable.diskBytes();
    fragments += (long) sign * sstable.fragments.size();
    for (Fragment fragment : sstable.fragments) {
      fragment.partition().sstables += sign;
      fragment.partition().tombstones += fragment.isTombstone() ? sign : 0;
    }
  }

  /** The first tier takes up to two memtables, and each further tier four times as much. */
  private List<SSTable> tierOf(SSTable sstable) {
    int tier = 0;
    for (long limit = 2 * memtableBytes; sstable.bytes > limit; limit *= MIN_THRESHOLD) {
      tier++;
    }
    while (tiers.size() <= tier) {
      tiers.add(new ArrayList<>());
    }
    return tiers.get(tier);
  }

  List<SSTable> all() {
    return tiers.stream().flatMap(List::stream).toList();
  }

  /** The oldest SSTables of the smallest tier that has enough of them; empty if none has. */
  List<SSTable> candidates() {
    for (List<SSTable> tier : tiers) {
      if (tier.size() >= MIN_THRESHOLD) {
        return List.copyOf(tier.subList(0, Math.min(MAX_THRESHOLD, tier.size())));
      }
    }
    return List.of();
  }

  /** Cassandra's estimate: one task for every 32 SSTables of a tier that has at least 4. */
  int estimatedTasks() {
    int tasks = 0;
    for (List<SSTable> tier : tiers) {
      tasks += tier.size() < MIN_THRESHOLD ? 0 : (tier.size() + MAX_THRESHOLD - 1) / MAX_THRESHOLD;
    }
    return tasks;
  }
}
