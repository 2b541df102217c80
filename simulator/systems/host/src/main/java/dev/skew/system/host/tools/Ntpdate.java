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

/** {@code ntpdate -b} and {@code ntpdate -q}, neither of which needs a running NTP daemon. */
record Ntpdate(Node node) {

  static final Options OPTIONS =
      Options.gnu("ntpdate").flags("-b", "-q", "-u", "-v", "-4").unsupported("-B -d -s -p -t -6");

  /** Without {@code -b}, ntpdate slews a smaller offset. */
  private static final long STEP_THRESHOLD_NANOS = 500_000_000;

  Turn run(Arguments args) throws OptionException {
    String server = args.operand(0);
    if (args.operands().size() != 1 || !HostTools.isHost(server)) {
      throw args.error("only one server is supported, as in ntpdate -b pool.ntp.org");
    }
    if (args.has("-q")) {
      return query(server);
    }
    if (!args.has("-b") && node.queryTime(server).filter(Ntpdate::isSlewed).isPresent()) {
      throw args.error("slewing an offset below 0.5 s is not supported; step the clock with -b");
    }
    return step(server);
  }

  private static boolean isSlewed(NodeSources.Answer response) {
    return Math.abs(response.offsetNanos()) < STEP_THRESHOLD_NANOS;
  }

  private Turn query(String server) {
    if (node.timeDaemon() == null) {
      return Turn.fail(1, "ntpdate: -q is not supported on a node with NTP disabled");
    }
    NodeSources.Answer response = node.queryTime(server).orElse(null);
    if (response == null) {
      return noServer();
    }
    String verb = isSlewed(response) ? "adjust" : "step";
    return Turn.print(
        Text.format(
                "server %s, stratum %d, offset %+.6f, delay %.5f\n",
                response.server().addressText(),
                response.server().stratum(),
                response.offsetNanos() / 1e9,
                2 * NodeSources.PATH_NANOS / 1e9)
            + result(verb, server, response.offsetNanos()));
  }

  private Turn step(String server) {
    TimeDaemon daemon = node.timeDaemon();
    boolean isPlain = daemon != null && isPlainSync(daemon, server);
    boolean hasNoResponse = daemon != null && node.queryTime(server).isEmpty();
    long beforeNanos = skewNanos();
    return Acts.of(
        HostTools.ntp(NtpState.SYNC).withOptional("source", isPlain ? "" : server).on(node.id()),
        outcome -> {
          if (hasNoResponse) {
            return noServer();
          }
          long afterNanos = skewNanos();
          return outcome.isDone()
              ? Turn.print(result("step", server, afterNanos - beforeNanos))
              : Turn.fail(1, "ntpdate: " + outcome.said());
        });
  }

  /**
   * Whether to use the command without a source, which also restarts ntpd. It is the only form that
   * a daemon which cannot be stopped has.
   */
  private static boolean isPlainSync(TimeDaemon daemon, String server) {
    List<String> own = daemon.sources().configured().stream().map(NtpServer::name).toList();
    return !daemon.isChrony() && (!daemon.isStoppable() || own.equals(List.of(server)));
  }

  private long skewNanos() {
    return node.dateNanos() - node.hosts().premises().dateNanos(null);
  }

  private String result(String verb, String server, long offsetNanos) {
    return line(Text.format("%s time server %s offset %+.6f sec", verb, server, offsetNanos / 1e9));
  }

  private Turn noServer() {
    return Turn.fail(1, line("no server suitable for synchronization found"));
  }

  /** The time format is that of {@code humanlogtime} in ntp. */
  private String line(String message) {
    return Dates.format(node.dateNanos(), "%e %b %T") + " ntpdate[4711]: " + message;
  }
}
