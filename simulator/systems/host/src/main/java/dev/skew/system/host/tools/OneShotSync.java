package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.node.TimeDaemon;
import java.util.List;
import java.util.Optional;

/** {@code chronyd -q}, {@code chronyd -Q} and {@code ntpd -gq}, which query one server and exit. */
record OneShotSync(Node node, boolean isChrony) {

  static final Options CHRONYD = Options.gnu("chronyd").flags("-q", "-Q", "-4").values("-t");
  static final Options NTPD =
      Options.gnu("ntpd").flags("-q --quit", "-g --panicgate", "-n --nofork", "-4");

  /** ntpd slews a smaller offset. */
  private static final double STEP_THRESHOLD_SECONDS = 0.128;

  Turn run(Arguments args) throws OptionException {
    boolean isQueryOnly = isChrony && args.has("-Q");
    if (!isQueryOnly && !(args.has("-q") && (isChrony || args.has("-g")))) {
      throw args.error(
          "only "
              + (isChrony ? "-q and -Q are" : "-gq is")
              + " supported; start the daemon with systemctl");
    }
    TimeDaemon daemon = node.timeDaemon();
    if (daemon == null) {
      throw args.error("not supported on a node with NTP disabled");
    }
    if (daemon.isRunning() && !isQueryOnly) {
      if (isChrony && daemon.isChrony()) {
        return alreadyRunning();
      }
      throw args.error("another time daemon is running; stop it first");
    }
    String server = server(daemon, args);
    Optional<NodeSources.Answer> response = node.queryTime(server);
    String date = Dates.format(node.dateNanos(), "%FT%TZ ");
    if (response.isEmpty()) {
      return Turn.fail(
          1, isChrony ? date + "No suitable source for synchronisation" : "ntpd: no servers found");
    }
    double offset = (double) response.get().offsetNanos() / 1e9;
    if (!isChrony && Math.abs(offset) <= STEP_THRESHOLD_SECONDS) {
      throw args.error("slewing an offset below 0.128 s is not supported; start the daemon");
    }
    Turn report =
        isChrony
            ? Turn.fail(
                0,
                Text.format(
                    "%sSystem clock wrong by %.6f seconds (%s)",
                    date, offset, isQueryOnly ? "ignored" : "step"))
            : Turn.print(Text.format("ntpd: time set %+.6fs", offset));
    return isQueryOnly
        ? report
        : Acts.of(
            HostTools.ntp(NtpState.SYNC).with("source", server).on(node.id()),
            outcome -> outcome.isDone() ? report : Turn.fail(1, outcome.said()));
  }

  private Turn alreadyRunning() {
    Task running = Unit.named(node, "chronyd").flatMap(Unit::main).orElseThrow();
    return Turn.fail(
        1,
        Text.format(
            "%s Fatal error : Another chronyd may already be running (pid=%d), check %s",
            Dates.format(node.dateNanos(), "%FT%TZ"), running.pid(), "/run/chrony/chronyd.pid"));
  }

  /** The server that the operands name, or else the only configured one. */
  private String server(TimeDaemon daemon, Arguments args) throws OptionException {
    List<String> servers =
        args.operands().isEmpty()
            ? daemon.sources().configured().stream().map(NtpServer::name).toList()
            : args.operands().stream()
                .map(each -> each.replaceAll("^(server|pool) +| +iburst$", ""))
                .toList();
    if (servers.size() != 1 || !HostTools.isHost(servers.get(0))) {
      throw args.error(
          "only one server is supported, as in "
              + (isChrony ? "chronyd -q 'server NAME iburst'" : "ntpd -gq NAME"));
    }
    return servers.get(0);
  }
}
