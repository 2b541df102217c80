package dev.skew.rehearse.incident.metrics;

import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The metrics that the analysis reads. */
public final class MetricNames {
  static final String UP = "up";
  public static final String SCRAPE_DURATION = "scrape_duration_seconds";
  static final String START_TIME = "process_start_time_seconds";
  static final String CPU = "process_cpu_seconds_total";
  static final String APP_INFO = "app_info";

  static final String TIME = "node_time_seconds";
  static final String BOOT_TIME = "node_boot_time_seconds";
  static final String UNAME = "node_uname_info";
  static final String WRITE_TIME = "node_disk_write_time_seconds_total";
  static final String WRITES = "node_disk_writes_completed_total";
  static final String IO_NOW = "node_disk_io_now";
  static final String FREE_SPACE = "node_filesystem_avail_bytes";
  static final String MEMORY = "node_memory_MemAvailable_bytes";
  static final String SEGMENTS = "node_netstat_Tcp_OutSegs";
  static final String RETRANSMITS = "node_netstat_Tcp_RetransSegs";

  static final String SUM = "_sum";
  static final String COUNT = "_count";

  static final List<String> OF_SERVERS =
      Stream.of(
              List.of(UP, SCRAPE_DURATION, START_TIME, CPU, APP_INFO),
              ServerRole.BY_NAME.stream().flatMap(role -> role.spec().metrics.stream()).toList(),
              List.of(TIME, BOOT_TIME, UNAME, WRITE_TIME, WRITES, IO_NOW, MEMORY),
              List.of(FREE_SPACE, SEGMENTS, RETRANSMITS))
          .flatMap(List::stream)
          .distinct()
          .toList();

  static final Optional<RecordedApplication.Reader> APPLICATIONS =
      Plugins.of(DetectionSupport.class).stream()
          .flatMap(each -> each.applicationReader().stream())
          .findFirst();

  /** Every fixed name, for a query or a filter. */
  public static final List<String> ALL =
      Stream.concat(
              OF_SERVERS.stream(), APPLICATIONS.stream().flatMap(each -> each.metrics().stream()))
          .distinct()
          .toList();

  private MetricNames() {}

  /**
   * Whether the analysis reads a metric, which may have a name that a team gives the metrics of its
   * services.
   */
  static boolean isRead(String metric) {
    return ALL.contains(metric) || APPLICATIONS.filter(each -> each.reads(metric)).isPresent();
  }
}
