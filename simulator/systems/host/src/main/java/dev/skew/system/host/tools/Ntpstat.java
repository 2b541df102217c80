package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.clock.Tracking;
import dev.skew.world.node.TimeDaemon;

/** {@code ntpstat}: the daemon's own opinion of the clock, which a wrong source can mislead. */
record Ntpstat(Node node) {

  Turn run() {
    TimeDaemon daemon = node.timeDaemon();
    if (daemon == null || !daemon.isRunning()) {
      return Turn.fail(2, "Unable to talk to NTP daemon. Is it running?");
    }
    Tracking tracking = daemon.tracking();
    NtpServer source = tracking.reference();
    if (source == null) {
      return Turn.done(new ShellAnswer("unsynchronised\npoll interval unknown\n", "", 1));
    }
    // Only chronyd tells the tool what it has yet to slew.
    double unslewed = daemon.isChrony() ? Math.abs(tracking.correction()) : 0;
    double errorSeconds = tracking.rootDelay() / 2 + tracking.rootDispersion() + unslewed;
    return Turn.print(
        Text.format(
            "synchronised to NTP server (%s) at stratum %d\n   time correct to within %.0f ms\n%s",
            source.addressText(), tracking.stratum(), errorSeconds * 1e3, poll(daemon, source)));
  }

  private static String poll(TimeDaemon daemon, NtpServer source) {
    return daemon.peers().stream()
        .filter(peer -> peer.server().equals(source))
        .findFirst()
        .map(peer -> "   polling server every " + peer.pollSeconds() + " s\n")
        .orElse("poll interval unknown\n");
  }
}
