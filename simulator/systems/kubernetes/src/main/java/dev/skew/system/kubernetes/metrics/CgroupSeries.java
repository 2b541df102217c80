package dev.skew.system.kubernetes.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.QosClass;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.node.ContainerProcess;
import dev.skew.system.kubernetes.node.PodWorker;
import dev.skew.world.host.Cgroup;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The series of cAdvisor for one pod: those of each running container, and their sums for the
 * cgroup of the pod, which has no {@code container} and no {@code image}.
 */
final class CgroupSeries {
  static final Metric CPU =
      Metric.counter("container_cpu_usage_seconds_total", "Total CPU time in seconds.");
  static final Metric PERIODS =
      Metric.counter(
          "container_cpu_cfs_periods_total",
          "Total number of 100 ms periods in which it ran; only with a CPU limit.");
  static final Metric THROTTLED =
      Metric.counter(
          "container_cpu_cfs_throttled_periods_total",
          "Total number of periods in which it reached its CPU limit.");
  static final Metric WORKING_SET =
      Metric.gauge("container_memory_working_set_bytes", "The memory that cannot be reclaimed.");
  static final Metric USAGE =
      Metric.gauge(
          "container_memory_usage_bytes",
          "Equal to the working set, because containers have no page cache.");
  static final Metric RSS = Metric.gauge("container_memory_rss", "Equal to the working set.");
  static final Metric MEMORY_LIMIT =
      Metric.gauge("container_spec_memory_limit_bytes", "The memory limit; 0 for none.");
  static final Metric PERIOD =
      Metric.gauge("container_spec_cpu_period", "Length of a period in microseconds.");
  static final Metric QUOTA =
      Metric.gauge(
          "container_spec_cpu_quota",
          "CPU time per period in microseconds; only with a CPU limit.");
  static final Metric STARTED =
      Metric.startTime(
          "container_start_time_seconds",
          "Start time of the container in seconds since the epoch.");
  static final Metric LAST_SEEN =
      Metric.clock("container_last_seen", "The time of the scrape on the clock of the node.");

  /** cAdvisor gives timestamps to its measurements, but not to specifications and start times. */
  static final List<Metric> TIMESTAMPED =
      List.of(CPU, PERIODS, THROTTLED, WORKING_SET, USAGE, RSS, LAST_SEEN);

  private static final long PERIOD_MICROS = 100_000;

  private final PodWorker pod;
  private final ObjectStore store;
  private final boolean hasPast;
  private final Labels labels;
  private final Labels cpu;
  private final @Nullable Run[] runs;

  /** The CPU time of the containers that were seen and have exited. */
  private double exitedSeconds;

  /** A restart creates a container with another id, and so with new series. */
  private record Run(ContainerProcess process, Labels labels, Labels cpu) {}

  CgroupSeries(PodWorker pod, ObjectStore store) {
    this.pod = pod;
    this.store = store;
    this.hasPast = StateMetrics.hasPast(pod.pod());
    this.labels = ObjectPage.identity(pod.pod()).with("id", path(pod.pod()));
    this.cpu = labels.with("cpu", "total");
    this.runs = new Run[pod.containers().size()];
  }

  /** The path of a pod's cgroup, as the cgroup driver cgroupfs names it. */
  private static String path(Pod pod) {
    QosClass qos = pod.spec().qosClass();
    String parent = qos == QosClass.GUARANTEED ? "" : qos.label().toLowerCase(Locale.ROOT) + "/";
    return "/kubepods/" + parent + "pod" + pod.uid();
  }

  /**
   * @param withPast selects the cgroups that are older than the run, or the others
   */
  void collect(MetricWriter page, boolean withPast, long nowSeconds) {
    double runningSeconds = 0;
    for (int i = 0; i < runs.length; i++) {
      Run run = currentRun(i);
      if (run != null) {
        runningSeconds += run.process().cgroup().cpuSeconds();
        if (withPast == (hasPast && run.process().startedNanos() <= 0)) {
          collect(run, page, nowSeconds);
        }
      }
    }
    if (withPast == hasPast) {
      page.value(CPU, cpu, exitedSeconds + runningSeconds);
      collectMemory(labels, pod.memoryBytes(), page);
    }
  }

  private @Nullable Run currentRun(int index) {
    ContainerProcess process = pod.containers().get(index).process().orElse(null);
    Run known = runs[index];
    if (known != null && known.process().equals(process)) {
      return known;
    }
    exitedSeconds += known == null ? 0 : known.process().cgroup().cpuSeconds();
    runs[index] = process == null ? null : newRun(process);
    return runs[index];
  }

  private Run newRun(ContainerProcess process) {
    Container spec = process.spec();
    String seed = pod.pod().uid() + spec.name() + process.startedNanos();
    String id =
        (UUID.nameUUIDFromBytes(seed.getBytes(UTF_8))
                + ""
                + UUID.nameUUIDFromBytes((seed + "+").getBytes(UTF_8)))
            .replace("-", "");
    Labels own =
        labels
            .with("id", labels.get("id") + "/" + id)
            .with("name", id)
            .with("container", spec.name())
            .with("image", spec.image());
    return new Run(process, own, own.with("cpu", "total"));
  }

  private void collect(Run run, MetricWriter page, long nowSeconds) {
    Labels own = run.labels();
    Cgroup cgroup = run.process().cgroup();
    Resources limits = run.process().spec().limits();
    page.value(CPU, run.cpu(), cgroup.cpuSeconds());
    page.count(PERIOD, own, PERIOD_MICROS);
    if (limits.milliCpu() > 0) {
      page.count(QUOTA, own, limits.milliCpu() * PERIOD_MICROS / 1000);
      page.count(PERIODS, own, cgroup.periods());
      page.count(THROTTLED, own, cgroup.throttledPeriods());
    }
    collectMemory(own, run.process().memoryBytes(), page);
    page.count(MEMORY_LIMIT, own, limits.memoryBytes());
    page.count(STARTED, own, store.secondsAt(run.process().startedNanos()));
    page.count(LAST_SEEN, own, nowSeconds);
  }

  private static void collectMemory(Labels own, long bytes, MetricWriter page) {
    page.count(WORKING_SET, own, bytes);
    page.count(USAGE, own, bytes);
    page.count(RSS, own, bytes);
  }
}
