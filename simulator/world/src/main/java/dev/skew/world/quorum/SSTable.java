package dev.skew.world.quorum;

import dev.skew.world.quorum.Partition.Fragment;
import java.util.List;

/** An immutable file with at most one version of each key of a keyspace. */
final class SSTable {

  /** The index, Bloom filter, statistics and other components of even the smallest SSTable. */
  private static final int METADATA_BYTES = 4096;

  final List<Fragment> fragments;
  final long bytes;
  final int maxPartitionBytes;

  SSTable(List<Fragment> fragments) {
    this.fragments = fragments;
    long total = 0;
    int max = 0;
    for (Fragment fragment : fragments) {
      total += fragment.bytes();
      max = Math.max(max, fragment.bytes());
    }
    this.bytes = total;
    this.maxPartitionBytes = max;
  }

  long diskBytes() {
    return fragments.isEmpty() ? 0 : bytes + METADATA_BYTES;
  }
}
