package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.NtpPeerStatus;
import dev.skew.world.clock.TimeProgram;
import dev.skew.world.node.TimeDaemon;

/** {@code ntpq}. On a node that runs chronyd, it shows the state of that daemon. */
record Ntpq(Node node) {

  static final Options OPTIONS =
      Options.gnu("ntpq")
          .flags("-p --peers", "-n --numeric", "-4")
          .values("-c --command")
          .unsupported("-i -w -6 -d");

  private static final String NTPQ_HEAD =
      "     remote           refid      st t when poll reach   delay   offset  jitter\n"
          + "=".repeat(78)
          + "\n";

  Turn run(Arguments args) {
    if (!(args.has("-p") || args.has("-c"))
        || !"peers".startsWith(args.value("-c", ""))
        || !args.operands().isEmpty()) {
      return Turn.fail(1, "ntpq: only ntpq -p (list peers) is supported");
    }
    TimeDaemon daemon = node.timeDaemon();
    if (daemon == null || !daemon.isRunning()) {
      return Turn.fail(0, "ntpq: read: Connection refused"); // exit code 0, as in ntpq 4.2.8
    }
    StringBuilder lines = new StringBuilder(NTPQ_HEAD);
    boolean isNumeric = args.has("-n");
    daemon.peers().forEach(peer -> lines.append(ntpqLine(peer, isNumeric)));
    return report("ntpq", !daemon.isChrony(), daemon, lines.toString());
  }

  /** The format of ntp 4.2.8 ({@code doprintpeers}). */
  private static String ntpqLine(NtpPeerStatus peer, boolean isNumeric) {
    boolean hasResponded = peer.whenSeconds() >= 0;
    return Text.format(
        "%c%-15.15s %-15.15s %2d u %4.4s %4.4s  %3s  %7.7s %8.7s %7.7s\n",
        peer.tally(),
        isNumeric ? peer.server().addressText() : peer.server().name(),
        hasResponded ? peer.server().referenceId() : ".INIT.",
        hasResponded ? peer.server().stratum() : TimeProgram.UNSYNCHRONIZED_STRATUM,
        interval(peer.whenSeconds()),
        interval(peer.pollSeconds()),
        peer.reachOctal(),
        Text.format("%.3f", peer.filtered().delayMillis()),
        Text.format("%.3f", peer.filtered().offsetMillis()),
        Text.format("%.3f", peer.filtered().jitterMillis()));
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

  /** Prints a report, with a note if the node runs the daemon of the other tool. */
  static Turn report(String tool, boolean isOwnDaemon, TimeDaemon daemon, String text) {
    String note = tool + ": this node runs " + daemon.program().name() + "; showing its state\n";
    return Turn.done(new ShellAnswer(text, isOwnDaemon ? "" : note, 0));
  }
}
