package dev.skew.world.host;

import dev.skew.world.node.RestartPolicy;

/**
 * The resources of a host.
 *
 * @param diskBytes the size of the root filesystem
 * @param dataDiskBytes the size of a separate filesystem for the server's data; 0 for none
 * @param maxFiles the kernel's limit of open files, {@code fs.file-max}
 * @param maxServerFiles the descriptor limit of the server process
 * @param maxConnections the size of the connection tracking table
 * @param enforceLimits whether the server alone can exhaust memory, filesystems and descriptors
 */
public record HostSpec(
    int cores,
    long memoryBytes,
    long diskBytes,
    long dataDiskBytes,
    int maxFiles,
    int maxServerFiles,
    int maxConnections,
    boolean enforceLimits,
    RestartPolicy restart) {

  public static final HostSpec DEFAULT = standard(/* enforceLimits= */ true, RestartPolicy.DEFAULT);

  /** A host that affects its server only during a host fault. */
  public static final HostSpec PASSIVE = standard(/* enforceLimits= */ false, RestartPolicy.NEVER);

  private static HostSpec standard(boolean enforceLimits, RestartPolicy restart) {
    return new HostSpec(
        4, 16L << 30, 100L << 30, 0, 1 << 20, 65_536, 262_144, enforceLimits, restart);
  }
}
