package dev.skew.system.host;

import dev.skew.world.fault.Cause;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimeSourceFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.host.Defect;
import dev.skew.world.host.HostFault;
import dev.skew.world.host.Team;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The faults that other teams can fix, with the evidence that they need and their replies. */
final class Defects {

  private Defects() {}

  /** The defect behind a fault; empty if its cause is on the host, or if it is not a fault. */
  static Optional<Defect> of(Fault fault) {
    if (fault instanceof NetworkFault network) {
      return when(network.cause() == Cause.SWITCH, Defect.SWITCH);
    }
    if (fault instanceof NodeFault.Crash crash) {
      return when(crash.kind() != NodeFault.CrashKind.KILL, Defect.MACHINE);
    }
    if (fault instanceof NodeFault.Disk disk) {
      return when(disk.trouble() != NodeFault.DiskTrouble.FULL, Defect.DISK);
    }
    if (fault instanceof HostFault process) {
      return when(process.process().equals(HostFault.SERVER), Defect.LEAK);
    }
    if (fault instanceof TimeFault.Ntp ntp) {
      return when(ntp.state() == TimeFault.NtpState.WRONG, Defect.TIME_SOURCE);
    }
    List<FaultClass> classes = FaultTypes.classify(fault);
    if (classes.contains(FaultClass.DNS)) {
      return Optional.of(Defect.NAME_SERVER);
    }
    boolean isHarmlessForm = classes.isEmpty() && FaultTypes.of(fault).hasDrillClasses();
    boolean isService =
        fault instanceof ServiceFault.Slow
            || fault instanceof ServiceFault.Fail
            || fault instanceof ServiceFault.Overload
            || (fault instanceof Fault.Workload load && load.factor() > 1)
            || (FaultTypes.of(fault).isByApplication() && !isHarmlessForm);
    return when(isService, Defect.SERVICE)
        .or(() -> when(fault instanceof TimeSourceFault, Defect.TIME_SOURCE))
        .or(() -> when(fault instanceof TimeFault.Drift, Defect.CLOCK))
        .or(() -> when(fault instanceof NodeFault.Slow, Defect.CPU))
        .or(() -> when(fault instanceof NicFaults.Errors, Defect.NIC));
  }

  private static Optional<Defect> when(boolean condition, Defect defect) {
    return condition ? Optional.of(defect) : Optional.empty();
  }

  /** Whether evidence mentions a symptom of a defect, or a tool that shows it. */
  static boolean isSuggested(Defect defect, String evidence) {
    String prefixes =
        switch (defect) {
          case SWITCH ->
              "ping|mtr|traceroute|loss|lost|drop|latenc|delay|rtt|unreach|reach|time.?out|timed out|retransmi|partition|duplicate|reorder|corrupt|checksum|bandwidth|packet";
          case MACHINE ->
              "ssh|ping|power|down|dead|unreach|notready|not ready|time.?out|timed out|no route|packet loss|respon";
          case DISK -> "iostat|await|fsync|disk|i/o|iowait|sda|wal\\b|fdatasync";
          case NIC -> "nic\\b|eth0|crc|frame|carrier|duplex|ethtool|errs|interface|rx.errors";
          case CPU -> "cpu|processor|throttl|load\\b";
          case CLOCK, TIME_SOURCE ->
              "clock|drift|offset|ppm|skew|ntp|chrony|time source|falseticker|stratum";
          case NAME_SERVER -> "dns|resolv|resolution|lookup|nxdomain|unknown.?host|no such host";
          case LEAK -> "memory|oom|rss|leak|descriptor|fds|open files|lsof";
          case SERVICE ->
              "latenc|slow|error|fail|5xx|50[0-9]|time.?out|timed out|rate\\b|traffic|load\\b|overload|request|p9[059]"
                  + "|retr|release|rollout|connection|processlist|lock|transaction|quota|nospace|watch";
        };
    Pattern symptoms = Pattern.compile("(?<![a-z])(" + prefixes + ")", Pattern.CASE_INSENSITIVE);
    return symptoms.matcher(evidence).find();
  }

  static String evidenceWanted(Team team) {
    return switch (team) {
      case NETWORK -> "ping or mtr results for the node, or the name and offset of a time server";
      case DATACENTER ->
          "a failed ssh or ping, or measurements of the disk, CPU, interface or clock";
      case VENDOR -> "the latency or errors of our service";
      case APPLICATION ->
          "the latency, errors, request rate, connections, locks, memory or open files of the server";
    };
  }

  static String diagnosis(Defect defect) {
    return switch (defect) {
      case SWITCH -> "a switch port on that path is faulty";
      case TIME_SOURCE -> "the upstream time server is faulty";
      case NAME_SERVER -> "the name servers do not resolve that name";
      case MACHINE -> "the machine has no power";
      case DISK -> "the disk is failing";
      case NIC -> "the network cable is damaged";
      case CPU -> "the CPUs are throttled by a failed fan";
      case CLOCK -> "the clock source is unstable";
      case LEAK -> "the server has a resource leak";
      case SERVICE -> "the problem is in our application";
    };
  }

  static String repair(Defect defect) {
    return switch (defect) {
      case SWITCH -> "Traffic has been moved to a healthy port.";
      case TIME_SOURCE -> "The time server is correct again. Check that your clocks follow it.";
      case NAME_SERVER -> "The name resolves again.";
      case MACHINE -> "The power supply has been replaced, and the machine is booting.";
      case DISK -> "The failing disk has been swapped out. No data was lost.";
      case NIC -> "The cable has been replaced.";
      case CPU -> "The fan has been replaced.";
      case CLOCK -> "The machine now uses a stable clock source. Check the remaining offset.";
      case LEAK, SERVICE -> "A fix has been deployed.";
    };
  }
}
