package dev.skew.world.application;

import dev.skew.world.network.Latency;
import java.time.Duration;
import java.util.List;

/**
 * Work that the first instance of a service starts whenever its clock reaches a multiple of an
 * interval, unless the previous run is still in progress.
 */
public record ScheduledJob(String name, Duration every, Latency work, List<Step> calls) {
  public ScheduledJob {
    calls = List.copyOf(calls);
  }

  /** The median of its work. */
  public long typicalWorkNanos() {
    return work.sampleNanos(0.5);
  }

  /** The time between such runs, given that a run is skipped while another is in progress. */
  public long typicalPeriodNanos() {
    return (typicalWorkNanos() / every.toNanos() + 1) * every.toNanos();
  }
}
