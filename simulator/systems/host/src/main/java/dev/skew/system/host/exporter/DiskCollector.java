package dev.skew.system.host.exporter;

import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.host.Filesystem;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.DiskCounters;
import java.util.List;

/** Filesystems and disk I/O. */
final class DiskCollector {

  static final MetricGroup ALL = new MetricGroup();
  private static final Metric SIZE =
      ALL.gauge("node_filesystem_size_bytes", "Size of the filesystem.");
  private static final Metric FREE =
      ALL.gauge("node_filesystem_free_bytes", "Free space, including what is reserved for root.");
  private static final Metric AVAILABLE =
      ALL.gauge("node_filesystem_avail_bytes", "Space available to users other than root.");
  private static final Metric FILES = ALL.gauge("node_filesystem_files", "Number of inodes.");
  private static final Metric FILES_FREE =
      ALL.gauge("node_filesystem_files_free", "Number of free inodes.");
  private static final Metric READ_ONLY =
      ALL.gauge("node_filesystem_readonly", "Whether the filesystem is mounted read-only.");
  private static final Metric READS =
      ALL.counter("node_disk_reads_completed_total", "Completed reads.");
  private static final Metric READ_BYTES = ALL.counter("node_disk_read_bytes_total", "Bytes read.");
  private static final Metric READ_TIME =
      ALL.counter("node_disk_read_time_seconds_total", "Sum of the latencies of all reads.");
  private static final Metric WRITES =
      ALL.counter("node_disk_writes_completed_total", "Completed writes.");
  private static final Metric WRITTEN_BYTES =
      ALL.counter("node_disk_written_bytes_total", "Bytes written.");
  private static final Metric WRITE_TIME =
      ALL.counter("node_disk_write_time_seconds_total", "Sum of the latencies of all writes.");
  private static final Metric IN_FLIGHT = ALL.gauge("node_disk_io_now", "Requests in flight.");
  private static final Metric BUSY =
      ALL.counter("node_disk_io_time_seconds_total", "Time with at least one request in flight.");
  private static final Metric WEIGHTED =
      ALL.counter(
          "node_disk_io_time_weighted_seconds_total",
          "Time in flight, summed over all requests. Its rate is the queue length.");

  private static final Labels DEVICE = Labels.of("device", "sda");

  private final List<Labels> mounts;

  DiskCollector(List<Filesystem> filesystems) {
    mounts =
        filesystems.stream()
            .map(
                each ->
                    Labels.of(
                        "device", each.device(), "fstype", "ext4", "mountpoint", each.mountpoint()))
            .toList();
  }

  void collect(OperatingSystem host, MetricWriter page) {
    List<Filesystem> filesystems = host.storage().filesystems();
    for (int i = 0; i < mounts.size(); i++) {
      Filesystem each = filesystems.get(i);
      Labels mount = mounts.get(i);
      page.count(SIZE, mount, each.sizeBytes());
      page.count(FREE, mount, each.freeBytes());
      page.count(AVAILABLE, mount, each.availableBytes());
      page.count(FILES, mount, each.inodes());
      page.count(FILES_FREE, mount, each.freeInodes());
      page.flag(READ_ONLY, mount, false);
    }
    DiskCounters disk = host.disk();
    page.count(READS, DEVICE, disk.reads());
    page.count(READ_BYTES, DEVICE, disk.readBytes());
    page.value(READ_TIME, DEVICE, seconds(disk.readNanos()));
    page.count(WRITES, DEVICE, disk.writes());
    page.count(WRITTEN_BYTES, DEVICE, disk.writtenBytes());
    page.value(WRITE_TIME, DEVICE, seconds(disk.writeNanos()));
    page.count(IN_FLIGHT, DEVICE, host.diskRequestsInFlight());
    page.value(BUSY, DEVICE, seconds(disk.busyNanos()));
    page.value(WEIGHTED, DEVICE, seconds(disk.weightedNanos()));
  }

  /** The kernel reports whole milliseconds. */
  private static double seconds(long nanos) {
    return Math.floorDiv(nanos, 1_000_000) / 1000.0;
  }
}
