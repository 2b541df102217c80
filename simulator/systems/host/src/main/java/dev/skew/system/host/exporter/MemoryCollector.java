package dev.skew.system.host.exporter;

import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.host.Memory;
import dev.skew.world.host.OperatingSystem;

/** Memory, paging and file descriptors. */
final class MemoryCollector {

  static final MetricGroup ALL = new MetricGroup();
  private static final Metric TOTAL = ALL.gauge("node_memory_MemTotal_bytes", "Usable memory.");
  private static final Metric AVAILABLE =
      ALL.gauge("node_memory_MemAvailable_bytes", "Memory that is free or can be reclaimed.");
  private static final Metric FREE =
      ALL.gauge("node_memory_MemFree_bytes", "Memory that is not used at all.");
  private static final Metric BUFFERS =
      ALL.gauge("node_memory_Buffers_bytes", "Cache of block device metadata.");
  private static final Metric CACHED = ALL.gauge("node_memory_Cached_bytes", "Page cache.");
  private static final Metric ANONYMOUS =
      ALL.gauge("node_memory_AnonPages_bytes", "Memory of processes that no file backs.");
  private static final Metric SLAB =
      ALL.gauge("node_memory_Slab_bytes", "Memory of kernel data structures.");
  private static final Metric RECLAIMABLE =
      ALL.gauge("node_memory_SReclaimable_bytes", "Part of the slab that can be reclaimed.");
  private static final Metric SWAP_TOTAL =
      ALL.gauge("node_memory_SwapTotal_bytes", "Swap space. Simulated hosts have none.");
  private static final Metric SWAP_FREE =
      ALL.gauge("node_memory_SwapFree_bytes", "Unused swap space.");
  private static final Metric MAJOR_FAULTS =
      ALL.untyped("node_vmstat_pgmajfault", "Page faults that read from disk.");
  private static final Metric OOM_KILLS =
      ALL.untyped("node_vmstat_oom_kill", "Processes that the OOM killer ended.");
  private static final Metric FILES =
      ALL.gauge("node_filefd_allocated", "Open files of all processes.");
  private static final Metric MAX_FILES = ALL.gauge("node_filefd_maximum", "Limit of open files.");

  private MemoryCollector() {}

  static void collect(OperatingSystem host, MetricWriter page) {
    Memory memory = host.memory();
    page.count(TOTAL, memory.totalBytes());
    page.count(AVAILABLE, memory.availableBytes());
    page.count(FREE, memory.freeBytes());
    page.count(BUFFERS, memory.buffersBytes());
    page.count(CACHED, memory.cachedBytes());
    page.count(ANONYMOUS, memory.anonymousBytes());
    page.count(SLAB, memory.slabBytes());
    page.count(RECLAIMABLE, memory.reclaimableSlabBytes());
    page.count(SWAP_TOTAL, 0);
    page.count(SWAP_FREE, 0);
    page.count(MAJOR_FAULTS, (long) host.activity().majorFaults());
    page.count(OOM_KILLS, host.oomKills());
    page.count(FILES, host.openFiles());
    page.count(MAX_FILES, host.spec().maxFiles());
  }
}
