package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.MonitoringNotes;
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
    String id,
    List<Workload> workloads,
    long firstSeed,
    long lastSeed,
    @Nullable Trade trade,
    MonitoringNotes notes) {

  SweepOrder {
    workloads = List.copyOf(workloads);
  }

  long[] seeds() {
    return LongStream.rangeClosed(firstSeed, lastSeed).toArray();
  }

  long runs() {
    return (lastSeed - firstSeed + 1) * workloads.size();
  }
}
