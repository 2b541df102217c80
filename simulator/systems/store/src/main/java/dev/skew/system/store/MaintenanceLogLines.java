package dev.skew.system.store;

import static dev.skew.system.store.StoreLogLines.line;

import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.fault.Quantities;
import dev.skew.world.quorum.RepairEvent;
import dev.skew.world.quorum.StorageEvent;
import dev.skew.world.quorum.StoreEvent;
import java.util.Optional;

/** The log lines of flushes, compactions and repairs. */
final class MaintenanceLogLines {

  private MaintenanceLogLines() {}

  static Optional<LogLine> of(StoreEvent event) {
    if (event instanceof StorageEvent.Flushed flushed) {
      return line(
          event,
          Level.DEBUG,
          "flushed memtable of " + flushed.keyspace() + ": " + flushed.bytes() + " bytes");
    }
    if (event instanceof StorageEvent.Compacted done) {
      return line(
          event,
          Level.DEBUG,
          "compacted %s SSTables of %s: %s bytes to %s, %s tombstones purged"
              .formatted(
                  done.sstables(),
                  done.keyspace(),
                  done.inputBytes(),
                  done.outputBytes(),
                  done.purgedTombstones()));
    }
    if (event instanceof StorageEvent.CompactionConfigured configured) {
      return line(
          event,
          Level.INFO,
          "automatic compaction is %s, throughput %s/s"
              .formatted(
                  configured.isAutomatic() ? "enabled" : "disabled",
                  Quantities.size(configured.bytesPerSecond())));
    }
    if (event instanceof StorageEvent.OutOfSpace failed) {
      return line(event, Level.ERROR, failed.task() + " failed: No space left on device");
    }
    return event instanceof RepairEvent repair
        ? line(event, repair instanceof RepairEvent.Failed ? Level.ERROR : Level.INFO, text(repair))
        : Optional.empty();
  }

  static String text(RepairEvent event) {
    if (event instanceof RepairEvent.Started started) {
      return "repair of " + started.keyspace() + " started: " + started.ranges() + " ranges";
    }
    if (event instanceof RepairEvent.Completed done) {
      return "repair of %s completed: %s rows received, %s sent"
          .formatted(done.keyspace(), done.receivedRows(), done.sentRows());
    }
    if (event instanceof RepairEvent.Streamed ended) {
      return "streaming of "
          + ended.keyspace()
          + (ended.error().isEmpty()
              ? " completed: " + ended.rows() + " rows received"
              : " failed: " + ended.error().text());
    }
    RepairEvent.Failed failed = (RepairEvent.Failed) event;
    return "repair of " + failed.keyspace() + " failed: " + failed.cause().text();
  }
}
