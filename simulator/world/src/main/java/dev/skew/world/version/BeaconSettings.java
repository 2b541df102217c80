package dev.skew.world.version;

import dev.skew.kernel.SimTime;

/**
 * How versions spread by gossip.
 *
 * @param intervalNanos the interval between a node's beacon rounds; 0 disables beacons
 * @param fanout the number of peers per round
 * @param adoptWithinNanos the maximum of the random delay before a node restarts with a newer
 *     revision, like systemd's RandomizedDelaySec and Puppet's splay. Restarts are not coordinated,
 *     so about n * (downtime + boot time) / this of n nodes are down at once.
 */
public record BeaconSettings(long intervalNanos, int fanout, long adoptWithinNanos) {

  public static final BeaconSettings OFF = new BeaconSettings(0, 1, 30 * SimTime.SECOND);

  public static final int MAX_FANOUT = 3;

  public BeaconSettings {
    if (intervalNanos < 0 || adoptWithinNanos < 0) {
      throw new IllegalArgumentException(
          "beacon times must not be negative, got %d and %d"
              .formatted(intervalNanos, adoptWithinNanos));
    }
    if (fanout < 1 || fanout > MAX_FANOUT) {
      throw new IllegalArgumentException(
          "fanout must be from 1 to " + MAX_FANOUT + ", got " + fanout);
    }
  }

  public boolean isOn() {
    return intervalNanos > 0;
  }
}
