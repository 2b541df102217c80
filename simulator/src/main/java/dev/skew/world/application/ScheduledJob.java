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
}
