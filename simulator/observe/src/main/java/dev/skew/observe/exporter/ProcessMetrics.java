package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Metric;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ProcessUsage;

/** The standard {@code process_*} metrics of client libraries, as far as they are simulated. */
public final class ProcessMetrics {

  static final Metric START =
      Metric.startTime(
          "process_start_time_seconds",
          "Start time of the process since the epoch. Shifts when the clock is stepped.");

  private static final Metric CPU =
      Metric.counter("process_cpu_seconds_total", "User and system CPU time of the process.");
  private static final Metric RESIDENT =
      Metric.gauge("process_resident_memory_bytes", "Resident memory of the process.");
  private static final Metric OPEN_FDS =
      Metric.gauge("process_open_fds", "Number of open file descriptors.");
  private static final Metric MAX_FDS =
      Metric.gauge("process_max_fds", "Limit of open file descriptors.");

  private final NodeHandle handle;
  private final MachineClock clock;

  public ProcessMetrics(NodeHandle handle, MachineClock clock) {
    this.handle = handle;
    this.clock = clock;
  }

  public void collect(MetricWriter writer) {
    writer.count(START, clock.dateOfSeconds(handle.startedNanos()));
    ProcessUsage usage = handle.usage();
    // The kernel reports CPU time in ticks of 10 ms.
    writer.value(CPU, Math.floorDiv(handle.processCpuNanos(), 10_000_000) / 100.0);
    writer.count(RESIDENT, usage.residentBytes());
    writer.count(OPEN_FDS, usage.descriptors());
    writer.count(MAX_FDS, handle.unit().maxDescriptors());
  }
}
