package dev.skew.system.host.tools;

import dev.skew.world.host.Activity;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.node.DiskCounters;

/** The cumulative counters of a host at one time, or their increase over an interval. */
record Sample(
    double seconds,
    double user,
    double system,
    double iowait,
    double idle,
    DiskCounters disk,
    NetworkCounters network,
    long receiveErrors,
    long sendErrors) {

  static final Sample BOOT =
      new Sample(0, 0, 0, 0, 0, DiskCounters.ZERO, NetworkCounters.ZERO, 0, 0);

  static Sample of(Node node) {
    Activity cpu = node.os().activity();
    return new Sample(
        // The counters begin with the run, even if the host is older.
        (double) node.ageNanos(Math.max(0, node.os().server().poweredNanos())) / 1e9,
        cpu.userSeconds(),
        cpu.systemSeconds(),
        cpu.iowaitSeconds(),
        cpu.idleSeconds(),
        node.os().alignedDisk(),
        node.os().network().counters(),
        node.os().network().receiveErrors(),
        node.os().network().sendErrors());
  }

  /** The increase since an earlier sample, or since boot if the host has rebooted. */
  Sample since(Sample earlier) {
    return earlier.seconds > seconds
        ? this
        : new Sample(
            seconds - earlier.seconds,
            user - earlier.user,
            system - earlier.system,
            iowait - earlier.iowait,
            idle - earlier.idle,
            disk.minus(earlier.disk),
            network.minus(earlier.network),
            receiveErrors - earlier.receiveErrors,
            sendErrors - earlier.sendErrors);
  }

  /** A CPU mode's percentage of all CPU time. */
  double percent(double mode) {
    return ratio(100 * mode, user + system + iowait + idle);
  }

  double perSecond(double amount) {
    return ratio(amount, seconds);
  }

  static double ratio(double amount, double total) {
    return total > 0 ? amount / total : 0;
  }
}
