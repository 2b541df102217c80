package dev.skew.serve.sweep;

import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Which seeds of which scenarios.
 *
 * @param id by which the sweep is found
 * @param workloads each is run with every seed
 * @param lastSeed included
 * @param trade whose two workloads they are; null where nothing is to be priced
 */
record SweepOrder(
    String id, List<Workload> workloads, long firstSeed, long lastSeed, @Nullable Trade trade) {

  SweepOrder {
    workloads = List.copyOf(workloads);
  }

  long[] seeds() {
    return LongStream.rangeClosed(firstSeed, lastSeed).toArray();
  }
}
