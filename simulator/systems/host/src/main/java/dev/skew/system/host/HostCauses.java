package dev.skew.system.host;

import dev.skew.world.fault.spi.FaultClass;

/** The specific causes of faults in machines, links and clocks. */
final class HostCauses {

  static final FaultClass FIREWALL =
      FaultClass.PARTITION.refinedAs(
          "firewall", "a firewall rule on a host drops traffic", "iptables");
  static final FaultClass QDISC =
      FaultClass.PARTITION.refinedAs(
          "qdisc", "traffic control on a host drops all traffic", "netem", "tc");
  static final FaultClass DRIFT =
      FaultClass.CLOCK.refinedAs(
          "clock-drift", "a clock runs faster or slower than NTP can correct", "drift");
  static final FaultClass TIME_SOURCE =
      FaultClass.CLOCK.refinedAs(
          "time-source", "a time server is wrong or unreachable", "time-server");
  static final FaultClass NTP_STOPPED =
      FaultClass.CLOCK.refinedAs("ntp-stopped", "someone has stopped the time daemon");
  static final FaultClass MACHINE =
      FaultClass.CRASH.refinedAs("machine-down", "a whole machine is down", "power");
  static final FaultClass CPU_HOG =
      FaultClass.SLOW_NODE.refinedAs("cpu-hog", "another process uses up the CPUs");
  static final FaultClass IO_HOG =
      FaultClass.DISK.refinedAs("io-hog", "another process saturates a disk");
  static final FaultClass INODES =
      FaultClass.DISK.refinedAs("inodes", "small files have used up the inodes of a disk");

  private HostCauses() {}
}
