package dev.skew.world.host;

import dev.skew.world.node.DiskUsage;

/**
 * A file that takes space on a host, and is not the server's data.
 *
 * @param usage has its absolute path
 * @param origin the path at which its contents were first written, which copies share
 * @param writtenNanos the virtual time of its last write; negative before the run
 */
public record HostFile(DiskUsage usage, Kind kind, String origin, long writtenNanos) {

  /** What has written it. A moved or copied file keeps its kind. */
  public enum Kind {
    /** An old file in the data directory. */
    ARCHIVE,
    /** The file with which a fault has filled the disk. */
    FILLER,
    /** A copy of a file of the server, which cannot use it. */
    DATA,
    LOG,
    /** A directory of small files. */
    SPOOL
  }

  public String path() {
    return usage.path();
  }

  public boolean isDirectory() {
    return kind == Kind.SPOOL;
  }

  HostFile at(String path) {
    return with(new DiskUsage(path, usage.bytes(), usage.files()), writtenNanos);
  }

  HostFile with(DiskUsage otherUsage, long otherWrittenNanos) {
    return new HostFile(otherUsage, kind, origin, otherWrittenNanos);
  }

  static boolean isWithin(String path, String top) {
    return path.startsWith(top)
        && (path.length() == top.length() || path.charAt(top.length()) == '/');
  }
}
