package dev.skew.serve.job;

import dev.skew.alerts.DebtRequest;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The seeds and scenarios of a sweep.
 *
 * @param workloads each is run with every seed
 * @param lastSeed inclusive
 * @param debt the decision to price; null for a plain sweep
 */
public record SweepSpec(
    String id,
    List<Workload> workloads,
    long firstSeed,
    long lastSeed,
    @Nullable DebtRequest debt,
    MonitoringNotes notes) {

  public SweepSpec {
    workloads = List.copyOf(workloads);
  }

  long[] seeds() {
    return LongStream.rangeClosed(firstSeed, lastSeed).toArray();
  }

  long runs() {
    return (lastSeed - firstSeed + 1) * workloads.size();
  }
}
