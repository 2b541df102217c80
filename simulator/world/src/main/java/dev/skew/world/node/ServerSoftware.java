package dev.skew.world.node;

import java.util.List;
import java.util.Map;

/**
 * The software installed on a machine: creates its process and holds the state that survives it.
 */
public interface ServerSoftware {

  /**
   * Creates a new process from the state on disk.
   *
   * @param incarnation the number of earlier incarnations
   */
  NodeProcess boot(NodeContext context, int incarnation);

  /** The disk, to which faults apply. */
  WalDisk<?> disk();

  /** The library that its process runs; always the same object. */
  default ProcessLibrary library() {
    return ProcessLibrary.NONE;
  }

  /** The contents of its data directory. It is read every second, so it must be cheap and pure. */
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

  /** The variables that rollouts have set in place, without a restart. */
  default Map<String, String> variables() {
    return Map.of();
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
