package dev.skew.world.network;

/**
 * Identifies a partition.
 *
 * @param number the number, counted from 1, in order of creation
 */
public record PartitionId(int number) implements Comparable<PartitionId> {

  @Override
  public int compareTo(PartitionId other) {
    return Integer.compare(number, other.number);
  }
}
