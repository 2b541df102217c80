package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.stream.Stream;

/** The tools and files of a host. */
public final class HostTools {

  public static final List<ToolSpec> ALL =
      Stream.of(
              List.of(
                  Escalate.SPEC,
                  Systemctl.SPEC,
                  Journalctl.SPEC,
                  Journalctl.DMESG,
                  Ps.SPEC,
                  Lsof.SPEC),
              Signals.ALL,
              Top.ALL,
              Stats.ALL,
              SystemTools.ALL,
              DiskTools.ALL,
              FileListing.ALL,
              FileChanges.ALL,
              List.of(Find.SPEC),
              Iptables.ALL,
              List.of(Tc.SPEC),
              Interfaces.ALL,
              Probes.ALL,
              Sockets.ALL,
              Connections.ALL,
              SystemInfoTools.ALL,
              Resolver.ALL,
              List.of(Systemctl.SERVICE),
              DateTools.ALL)
          .flatMap(List::stream)
          .toList();

  /** The names by which the unit of an NTP daemon is known. */
  public static final List<String> TIME_DAEMONS =
      List.of("ntp", "ntpd", "ntpsec", "chrony", "chronyd", "systemd-timesyncd");

  /** The pattern of a host name or an address. */
  static final String HOST = "[a-zA-Z0-9][a-zA-Z0-9._:-]{0,252}";

  private HostTools() {}

  public static boolean isHost(String text) {
    return text.matches(HOST);
  }

  public static List<FileSource> files(Hosts hosts) {
    return List.of(
        new TimeConfig(hosts),
        new ConfigFiles(hosts),
        new KernelFiles(hosts),
        new ProcessFiles(hosts),
        new HostFiles(hosts));
  }

  /** The error of a tool that needs a simulated machine. */
  static Turn notOnBastion(Call call) {
    return Turn.fail(
        1,
        call.tool() + ": not available on the bastion; run it on a node: ssh NODE " + call.tool());
  }

  /** The command that changes the state of a time daemon. */
  static ChaosLine ntp(NtpState state) {
    return chaos(TimeFault.Ntp.class).with("state", state);
  }
}
