package dev.skew.world.node;

import java.util.List;

/** What is installed on a machine: makes its process, and keeps what outlives it. */
public interface ServerSoftware {

  /**
   * Makes the process of a new life from what is on the disk.
   *
   * @param life how many lives the machine had before
   */
  NodeProcess boot(NodeContext context, int life);

  /** The disk, which faults reach. */
  WalDisk<?> disk();

  /** What its data directory holds. It is read every second, so it must be cheap and pure. */
  default List<DiskUsage> diskUsage() {
    return List.of(new DiskUsage("log", disk().usedBytes(), 1));
  }

  /** Whether disk faults affect it. */
  default boolean isStateful() {
    return true;
  }

  /** Estimated heap of the state that the installation holds, from counts. */
  default long estimatedBytes() {
    return 0;
  }

  /** The files that operators can edit. */
  default List<ConfigFile> configFiles() {
    return List.of();
  }

  /** The directory of the files in {@link #diskUsage}. */
  default String dataDirectory(String unit) {
    return "/var/lib/" + unit;
  }
}
