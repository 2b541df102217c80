package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Metric;
import dev.skew.world.node.NodeHandle;

/** What every client library says of its process, as far as a simulated one has it. */
public final class ProcessMetrics {

  static final Metric START =
      Metric.gauge(
          "process_start_time_seconds",
          "Start time of the process since the epoch. Shifts when the clock is stepped.");

  private final NodeHandle handle;
  private final MachineClock clock;

  public ProcessMetrics(NodeHandle handle, MachineClock clock) {
    this.handle = handle;
    this.clock = clock;
  }

  public void collect(Page page) {
    page.count(START, clock.dateOfSeconds(handle.startedNanos()));
  }
}
