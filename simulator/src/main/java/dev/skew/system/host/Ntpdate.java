package dev.skew.system.host;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.host.tools.HostTools;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code ntpdate -b} and {@code ntpdate -q}, neither of which needs a running NTP daemon. */
record Ntpdate(Hosts hosts) implements Tool {

  private static final Options OPTIONS =
      Options.gnu("ntpdate").flags("-b", "-q", "-u", "-v", "-4").unsupported("-B -d -s -p -t -6");

  /** Without {@code -b}, ntpdate slews a smaller offset. */
  private static final long STEP_THRESHOLD_NANOS = 500_000_000;

  @Override
  public Turn run(Call call) {
    NodeId host = call.host();
    if (host == null) {
      return HostTools.notOnBastion(call);
    }
    return OPTIONS.run(
        call,
        args -> {
          String server = args.operand(0);
          if (args.operands().size() != 1 || !TimeSourceFaults.isHost(server)) {
            throw args.error("only one server is supported, as in ntpdate -b pool.ntp.org");
          }
          if (args.has("-q")) {
            return query(host, server);
          }
          if (!args.has("-b") && wouldSlew(host, server)) {
            throw args.error(
                "slewing an offset below 0.5 s is not supported; step the clock with -b");
          }
          return step(host, server);
        });
  }

  private boolean wouldSlew(NodeId host, String server) {
    return Optional.ofNullable(hosts.machine(host).timeDaemon())
        .flatMap(daemon -> querySource(daemon, server))
        .filter(response -> Math.abs(response.offsetNanos()) < STEP_THRESHOLD_NANOS)
        .isPresent();
  }

  private Turn query(NodeId host, String server) {
    TimeDaemon daemon = hosts.machine(host).timeDaemon();
    if (daemon == null) {
      return Turn.fail(1, "ntpdate: -q is not supported on a node with NTP disabled");
    }
    NodeSources.Answer response = querySource(daemon, server).orElse(null);
    if (response == null) {
      return noServer(host);
    }
    String verb = Math.abs(response.offsetNanos()) < STEP_THRESHOLD_NANOS ? "adjust" : "step";
    return Turn.print(
        String.format(
                Locale.ROOT,
                "server %s, stratum %d, offset %+.6f, delay %.5f\n",
                response.server().addressText(),
                response.server().stratum(),
                response.offsetNanos() / 1e9,
                2 * NodeSources.PATH_NANOS / 1e9)
            + result(host, verb, server, response.offsetNanos()));
  }

  private Turn step(NodeId host, String server) {
    TimeDaemon daemon = hosts.machine(host).timeDaemon();
    boolean isPlain = daemon != null && isPlainSync(daemon, server);
    boolean hasNoResponse = daemon != null && querySource(daemon, server).isEmpty();
    long beforeNanos = skewNanos(host);
    return Acts.of(
        HostTools.ntp(NtpState.SYNC).withOptional("source", isPlain ? "" : server).on(host),
        outcome -> {
          if (hasNoResponse) {
            return noServer(host);
          }
          long afterNanos = skewNanos(host);
          return outcome.isDone()
              ? Turn.print(result(host, "step", server, afterNanos - beforeNanos))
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

  private long skewNanos(NodeId host) {
    return hosts.premises().dateNanos(host) - hosts.premises().dateNanos(null);
  }

  private Optional<NodeSources.Answer> querySource(TimeDaemon daemon, String server) {
    return daemon.isCutOff()
        ? Optional.empty()
        : daemon.sources().query(hosts.premises().nowNanos(), server);
  }

  private String result(NodeId host, String verb, String server, long offsetNanos) {
    return line(
        host,
        String.format(
            Locale.ROOT, "%s time server %s offset %+.6f sec", verb, server, offsetNanos / 1e9));
  }

  private Turn noServer(NodeId host) {
    return Turn.fail(1, line(host, "no server suitable for synchronization found"));
  }

  private String line(NodeId host, String message) {
    return Dates.humanLog(hosts.premises().dateNanos(host)) + " ntpdate[4711]: " + message;
  }
}
