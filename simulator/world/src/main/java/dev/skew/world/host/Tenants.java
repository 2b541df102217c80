package dev.skew.world.host;

/** The containers on a host. */
public interface Tenants {
  Tenants NONE = new Tenants() {};

  default long residentBytes() {
    return 0;
  }

  /** The CPU time that they used in the last second. */
  default double cpuSeconds() {
    return 0;
  }

  /** Kills one to free memory, if the largest holds at least this much, and says whether it did. */
  default boolean killLargest(long minBytes) {
    return false;
  }
}
