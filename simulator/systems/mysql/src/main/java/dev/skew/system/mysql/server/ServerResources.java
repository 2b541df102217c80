package dev.skew.system.mysql.server;

import dev.skew.world.node.DiskUsage;
import dev.skew.world.node.ProcessUsage;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.ServerView;
import java.util.ArrayList;
import java.util.List;

/** The memory and files of a server. The fixed sizes are those of a new MySQL 8.0 installation. */
public final class ServerResources {

  public static final long PAGE_BYTES = 16_384;
  public static final long REDO_BYTES = 100L << 20;
  public static final int INNODB_FILES = 17;

  private static final long BASE_RESIDENT_BYTES = 400L << 20;
  private static final long CONNECTION_BYTES = 256L << 10;

  /** Standard streams, listening sockets and the like. */
  private static final int OTHER_FILES = 15;

  /** The system, undo and temporary tablespaces, the data dictionary and the doublewrite files. */
  private static final DiskUsage SYSTEM_FILES = new DiskUsage("system", 88L << 20, 150);

  private static final DiskUsage REDO_FILES = new DiskUsage("#innodb_redo", REDO_BYTES, 32);

  /** The pages of an empty tablespace. */
  private static final long EMPTY_TABLE_PAGES = 7;

  /**
   * Beyond this, binary logs are listed as one entry, because the list is built at every scrape.
   */
  private static final int MAX_LISTED_LOGS = 1_000;

  private ServerResources() {}

  static ProcessUsage usage(ServerReport report) {
    int connections = report.view().connections();
    long resident =
        BASE_RESIDENT_BYTES
            + cachedPages(report.config(), report.view()) * PAGE_BYTES
            + connections * CONNECTION_BYTES;
    return new ProcessUsage(
        resident,
        OTHER_FILES + INNODB_FILES + openLogFiles(report),
        connections + (int) report.threadsIn(ServerThread.State.RECEIVING));
  }

  static List<DiskUsage> files(ServerView view) {
    long relayBytes = view.progress().relayBytes();
    List<DiskUsage> files = new ArrayList<>(List.of(SYSTEM_FILES, REDO_FILES));
    files.add(new DiskUsage("app/kv.ibd", pages(view.peakTableBytes()) * PAGE_BYTES, 1));
    if (view.settings().server().legacyProtocol() || view.logFileCount() > MAX_LISTED_LOGS) {
      files.add(new DiskUsage("binlog", view.logBytes(), view.logFileCount() + 1L));
    } else {
      view.logFiles().forEach(end -> files.add(new DiskUsage(end.fileName(), end.offset(), 1)));
      files.add(new DiskUsage("binlog.index", 0, 1));
    }
    files.add(
        new DiskUsage("relay-bin", relayBytes, relayBytes / view.settings().log().fileBytes() + 1));
    return files;
  }

  /** The size of a clone: everything but the binary and relay logs. */
  public static long clonedBytes(ServerView view) {
    return SYSTEM_FILES.bytes() + REDO_BYTES + pages(view.peakTableBytes()) * PAGE_BYTES;
  }

  /** The current file and index of each log, and one file for each dump thread. */
  public static int openLogFiles(ServerReport report) {
    return (report.status().source() == null ? 2 : 4)
        + (int) report.threadsIn(ServerThread.State.DUMPING);
  }

  /** The buffer pool holds as much of the table as fits. */
  public static long cachedPages(ServerConfig config, ServerView view) {
    return Math.min(pages(view.tableBytes()), config.settings().bufferPoolBytes() / PAGE_BYTES);
  }

  private static long pages(long tableBytes) {
    return EMPTY_TABLE_PAGES + tableBytes / PAGE_BYTES;
  }
}
