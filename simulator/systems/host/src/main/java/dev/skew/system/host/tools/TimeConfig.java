package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.world.fault.TimeAct;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The configuration file of a node's NTP daemon, of which only the server list can be changed. */
record TimeConfig(Hosts hosts) implements FileSource {

  private static final int MAX_SERVERS = 10;
  private static final Pattern SERVER =
      Pattern.compile("(?:server|pool)\\s+(" + HostTools.HOST + ")(?:\\s+iburst)?");

  @Override
  public List<VirtualFile> files(@Nullable NodeId host) {
    long now = hosts.premises().dateNanos(host);
    return daemon(host).stream()
        .map(daemon -> VirtualFile.text(path(daemon), now, () -> content(daemon)))
        .toList();
  }

  @Override
  public Optional<Turn> write(Call call, String path, String text, boolean isAppend)
      throws FileException {
    NodeId host = call.host();
    TimeDaemon daemon = daemon(host).filter(each -> path(each).equals(path)).orElse(null);
    if (host == null || daemon == null) {
      return Optional.empty();
    }
    Set<String> servers = new LinkedHashSet<>();
    for (String line : ((isAppend ? content(daemon) : "") + text).lines().toList()) {
      String directive = line.replaceFirst("#.*", "").strip();
      Matcher server = SERVER.matcher(directive);
      if (server.matches() && servers.size() < MAX_SERVERS) {
        servers.add(server.group(1));
      } else if (!directive.isEmpty()) {
        throw FileException.unsupported(
            "Skew simulates up to "
                + MAX_SERVERS
                + " lines of the form \"server NAME iburst\", not \""
                + directive
                + "\"");
      }
    }
    return Optional.of(
        new Node(hosts, host, call).run(chaos(new TimeAct.Configure(List.copyOf(servers)))));
  }

  private Optional<TimeDaemon> daemon(@Nullable NodeId host) {
    return Optional.ofNullable(host).map(node -> hosts.machine(node).timeDaemon());
  }

  private static String path(TimeDaemon daemon) {
    return daemon.isChrony() ? "/etc/chrony/chrony.conf" : "/etc/ntp.conf";
  }

  private static String content(TimeDaemon daemon) {
    return "# Restart the daemon after changing its servers.\n"
        + Text.lines(
            daemon.sources().configured().stream()
                .map(server -> "server " + server.name() + " iburst"));
  }
}
