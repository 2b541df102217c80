package dev.skew.world.quorum;

import dev.skew.world.quorum.Partition.Fragment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One merge of SSTables, which keeps the newest version of each key. */
final class Compaction {

  final int keyspace;
  final List<SSTable> inputs;
  final long inputBytes;
  final SSTable output;
  final List<Fragment> purged = new ArrayList<>();

  /** How much of the input has been merged. */
  long mergedBytes;

  /** The newest of a partition's versions in the input, and how many there are. */
  private record Versions(Fragment newest, int count) {

    Versions and(Versions other) {
      Fragment later = other.newest.sequence() > newest.sequence() ? other.newest : newest;
      return new Versions(later, count + other.count);
    }

    /** A tombstone must stay while it shadows a version in another SSTable. */
    boolean isPurgeable() {
      Partition partition = newest.partition();
      return partition.expired != null && newest.isNewest() && count == partition.sstables;
    }
  }

  Compaction(int keyspace, List<SSTable> inputs) {
    this.keyspace = keyspace;
    this.inputs = inputs;
    this.inputBytes = inputs.stream().mapToLong(SSTable::diskBytes).sum();
    Map<Partition, Versions> merged = new LinkedHashMap<>();
    for (SSTable input : inputs) {
      for (Fragment fragment : input.fragments) {
        merged.merge(fragment.partition(), new Versions(fragment, 1), Versions::and);
      }
    }
    List<Fragment> kept = new ArrayList<>();
    merged.values().forEach(each -> (each.isPurgeable() ? purged : kept).add(each.newest));
    this.output = new SSTable(kept);
  }

  /** The size of the temporary output after the given input has been merged. */
  long outputBytesAt(long merged) {
    return Math.round((double) output.diskBytes() * (double) merged / (double) inputBytes);
  }

  /** Replaces the inputs by the output. */
  void commit(DataDirectory data) {
    TableFiles table = data.table(keyspace);
    table.remove(inputs);
    table.add(output);
    for (Fragment fragment : output.fragments) {
      Partition partition = fragment.partition();
      partition.cachedPositions = Math.min(partition.cachedPositions, partition.sstables);
    }
    for (Fragment tombstone : purged) {
      tombstone.partition().cachedPositions = 0;
      if (tombstone.isNewest()) {
        data.purge(tombstone.partition());
      }
    }
  }
}
