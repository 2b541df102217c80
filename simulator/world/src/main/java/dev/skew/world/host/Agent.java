package dev.skew.world.host;

/**
 * A program beside the server, and what it holds while it is healthy.
 *
 * @param connections its established connections, each of which also takes a descriptor
 * @param size the bytes of its log, or the number of files in its spool
 */
public record Agent(
    String name,
    String command,
    long residentBytes,
    int files,
    int connections,
    Output output,
    long size) {

  /** What it keeps on the root filesystem. */
  public enum Output {
    NONE,
    LOG,
    SPOOL;

    static Output filledBy(HostFault fault) {
      if (fault instanceof HostFault.LogGrowth) {
        return LOG;
      }
      return fault instanceof HostFault.InodeLeak ? SPOOL : NONE;
    }
  }

  /** The small program that a fault starts. */
  static Agent startedBy(HostFault fault) {
    String name = fault.process();
    return new Agent(name, "/usr/bin/" + name, 16L << 20, 4, 0, Output.filledBy(fault), 0);
  }

  /** The path of its log or spool. */
  public String path() {
    return output == Output.LOG ? "/var/log/" + name + ".log" : "/var/spool/" + name;
  }
}
