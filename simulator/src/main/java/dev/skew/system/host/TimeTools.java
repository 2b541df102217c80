package dev.skew.system.host;

import dev.skew.kernel.text.Nearest;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.NtpDiscipline;
import dev.skew.world.clock.NtpPeerStatus;
import dev.skew.world.clock.Timex;
import dev.skew.world.node.TimeDaemon;
import java.util.List;
import java.util.Locale;

/** {@code ntpq} and {@code chronyc}: how a machine's own time daemon sees the world. */
record TimeTools(Hosts hosts) {

  private static final String NTPQ_HEAD =
      "     remote           refid      st t when poll reach   delay   offset  jitter\n"
          + "=".repeat(78)
          + "\n";

  private static final String SOURCES_HEAD =
      "MS Name/IP address         Stratum Poll Reach LastRx Last sample               \n"
          + "=".repeat(79)
          + "\n";

  /** {@code ntpq -p}. */
  Turn ntpq(Call call) {
    if (call.host() == null) {
      return HostCommands.onAMachine(call);
    }
    if (call.words().stream().noneMatch(each -> each.matches("-[cn]*p[n]*|peers|--peers"))) {
      return Turn.fail(1, "ntpq: only ntpq -p (list peers) is supported");
    }
    TimeDaemon daemon = hosts.machine(call.host()).timeDaemon();
    if (daemon == null || !daemon.isRunning()) {
      return Turn.fail(0, "ntpq: read: Connection refused"); // with 0, as ntpq 4.2.8 does
    }
    StringBuilder lines = new StringBuilder(NTPQ_HEAD);
    daemon.peers().forEach(peer -> lines.append(ntpqLine(peer)));
    return Turn.print(lines.toString());
  }

  /** The format of ntp 4.2.8 ({@code doprintpeers}). */
  static String ntpqLine(NtpPeerStatus peer) {
    return String.format(
        Locale.ROOT,
        "%c%-15.15s %-15.15s %2d u %4.4s %4.4s  %3s  %7.7s %8.7s %7.7s\n",
        peer.tally(),
        peer.server().name(),
        peer.server().referenceId(),
        peer.server().stratum(),
        interval(peer.whenSeconds()),
        interval(peer.pollSeconds()),
        peer.reachOctal(),
        millis(peer.filtered().delayMillis()),
        millis(peer.filtered().offsetMillis()),
        millis(peer.filtered().jitterMillis()));
  }

  private static String millis(double value) {
    return String.format(Locale.ROOT, "%.3f", value);
  }

  private static String interval(long seconds) {
    if (seconds <= 0) {
      return "-";
    }
    if (seconds <= 2048) {
      return String.valueOf(seconds);
    }
    return seconds <= 300 * 60 ? (seconds + 59) / 60 + "m" : (seconds + 3599) / 3600 + "h";
  }

  /** {@code chronyc tracking} and {@code chronyc sources}. */
  Turn chronyc(Call call) {
    if (call.host() == null) {
      return HostCommands.onAMachine(call);
    }
    String verb =
        call.words().stream().filter(each -> !each.startsWith("-")).findFirst().orElse("");
    List<String> known = List.of("tracking", "sources");
    if (!known.contains(verb)) {
      return Turn.fail(1, "Unrecognized command" + Nearest.hint(verb, known));
    }
    Machine machine = hosts.machine(call.host());
    TimeDaemon daemon = machine.timeDaemon();
    if (daemon == null || !daemon.isRunning()) {
      return Turn.fail(1, "506 Cannot talk to daemon");
    }
    return Turn.print(verb.equals("tracking") ? tracking(call, daemon) : sources(daemon));
  }

  private String tracking(Call call, TimeDaemon daemon) {
    NtpDiscipline discipline = daemon.discipline();
    Timex kernel = daemon.timex();
    NtpPeerStatus followed =
        daemon.peers().stream().filter(peer -> peer.tally() == '*').findFirst().orElse(null);
    long sinceSeconds = followed == null ? 0 : Math.max(0, followed.whenSeconds());
    long heardNanos = hosts.premises().dateNanos(call.host()) - sinceSeconds * 1_000_000_000L;
    double offset = discipline.offsetNanos() / 1e9;
    return String.format(
        Locale.ROOT,
        """
        Reference ID    : %s
        Stratum         : %d
        Ref time (UTC)  : %s
        System time     : %.9f seconds %s of NTP time
        Last offset     : %+.9f seconds
        RMS offset      : %.9f seconds
        Frequency       : %.3f ppm %s
        Residual freq   : +0.000 ppm
        Skew            : %.3f ppm
        Root delay      : %.9f seconds
        Root dispersion : %.9f seconds
        Update interval : %.1f seconds
        Leap status     : %s
        """,
        followed == null ? "00000000 ()" : "0A000001 (" + followed.server().name() + ")",
        followed == null ? 0 : followed.server().stratum() + 1,
        followed == null ? "Thu Jan 01 00:00:00 1970" : chronyDate(heardNanos),
        Math.abs(kernel.offsetNanos()) / 1e9,
        kernel.offsetNanos() > 0 ? "slow" : "fast",
        offset,
        Math.abs(offset),
        Math.abs(discipline.frequencyPpb()) / 1e3,
        discipline.frequencyPpb() > 0 ? "slow" : "fast",
        discipline.jitterNanos() / 1e6,
        followed == null ? 1.0 : followed.filtered().delayMillis() / 1e3,
        kernel.maxErrorNanos() / 1e9,
        followed == null ? 0.0 : followed.pollSeconds(),
        kernel.isSynchronized() ? "Normal" : "Not synchronised");
  }

  private static String chronyDate(long nanos) {
    return Dates.unix(nanos).substring(0, 8) + Dates.format(nanos, "%d %T %Y");
  }

  private static String sources(TimeDaemon daemon) {
    StringBuilder lines = new StringBuilder(SOURCES_HEAD);
    for (NtpPeerStatus peer : daemon.peers()) {
      double offset = -peer.filtered().offsetMillis() / 1e3;
      lines.append(
          String.format(
              Locale.ROOT,
              "^%c %-27s  %2d  %2d   %3s  %4s  %s[%s] +/- %s\n",
              peer.reach() == 0 ? '?' : peer.tally() == ' ' ? '-' : peer.tally(),
              peer.server().name(),
              peer.server().stratum(),
              63 - Long.numberOfLeadingZeros(peer.pollSeconds()),
              peer.reachOctal(),
              interval(peer.whenSeconds()),
              signed(offset),
              signed(offset),
              unsigned(peer.filtered().delayMillis() / 2e3 + Math.abs(offset))));
    }
    return lines.toString();
  }

  /** The units of chrony's {@code print_signed_nanoseconds}. */
  private static String signed(double seconds) {
    double size = Math.abs(seconds);
    if (size < 9999.5e-9) {
      return String.format(Locale.ROOT, "%+5.0fns", seconds * 1e9);
    }
    if (size < 9999.5e-6) {
      return String.format(Locale.ROOT, "%+5.0fus", seconds * 1e6);
    }
    return size < 9999.5e-3
        ? String.format(Locale.ROOT, "%+5.0fms", seconds * 1e3)
        : String.format(Locale.ROOT, "%+6.1fs", seconds);
  }

  private static String unsigned(double seconds) {
    return signed(seconds).substring(1).replace('+', ' ');
  }
}
