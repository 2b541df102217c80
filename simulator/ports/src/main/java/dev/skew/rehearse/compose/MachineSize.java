package dev.skew.rehearse.compose;

import dev.skew.world.host.HostSpec;

/** Chooses the CPUs of drafted machines, whose services must stay healthy. */
public final class MachineSize {

  /** The cores of a machine for which a scenario states none. */
  public static final int DEFAULT_CORES = HostSpec.DEFAULT.cores();

  public static final int MAX_CORES = 128;

  /**
   * A draft takes measured latency for CPU time, although much of it may be waiting. At this
   * utilization, that guess neither overloads a machine in a surge nor fires an alert on its CPUs.
   */
  private static final double UTILIZATION = 0.15;

  private MachineSize() {}

  /** The CPUs of a machine on which requests keep this many busy. */
  public static int coresFor(double busyCores) {
    int cores = DEFAULT_CORES;
    while (cores * UTILIZATION < busyCores && cores < MAX_CORES) {
      cores *= 2;
    }
    return cores;
  }
}
