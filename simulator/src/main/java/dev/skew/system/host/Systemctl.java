package dev.skew.system.host;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Tool;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.TimeDaemon;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code systemctl} on a machine: its time daemon, and its server. */
record Systemctl(Hosts hosts, HostCommands changes) implements Tool {

  private static final List<String> TIME_DAEMONS =
      List.of("ntp", "ntpd", "ntpsec", "chrony", "chronyd", "systemd-timesyncd");

  @Override
  public Turn run(Call call) {
    if (call.host() == null) {
      return HostCommands.onAMachine(call);
    }
    Machine machine = hosts.machine(call.host());
    String verb = call.words().isEmpty() ? "" : call.words().get(0);
    String unit =
        call.words().size() < 2 ? "" : call.words().get(1).replaceFirst("\\.service$", "");
    boolean isServer = unit.equals(machine.role()) || unit.equals(ToolProvider.of(machine).unit());
    if (verb.equals("status") || verb.equals("is-active")) {
      Boolean isRunning = isServer ? isServing(machine) : isKeepingTime(machine, unit);
      return isRunning == null
          ? Turn.fail(4, "Unit " + unit + ".service could not be found.")
          : state(verb, unit, isRunning);
    }
    if (!isServer) {
      return changes.silently(call);
    }
    return verb.equals("restart")
        ? Acts.of(
            "chaos node restart --nodes " + machine.id(),
            outcome -> outcome.isDone() ? Turn.print("") : Turn.fail(1, outcome.said()))
        : Turn.fail(1, "systemctl: only status, is-active and restart are supported for " + unit);
  }

  private static boolean isServing(Machine machine) {
    NodeHandle handle = machine.handle();
    return handle != null && handle.isUp();
  }

  private static @Nullable Boolean isKeepingTime(Machine machine, String unit) {
    TimeDaemon daemon = machine.timeDaemon();
    if (daemon == null || !TIME_DAEMONS.contains(unit)) {
      return null;
    }
    return daemon.isRunning();
  }

  private static Turn state(String verb, String unit, boolean isRunning) {
    String text =
        verb.equals("is-active")
            ? (isRunning ? "active\n" : "inactive\n")
            : """
            %1$s %2$s.service
                 Loaded: loaded (/lib/systemd/system/%2$s.service; enabled; preset: enabled)
                 Active: %3$s
            """
                .formatted(
                    isRunning ? "●" : "○",
                    unit,
                    isRunning ? "active (running)" : "inactive (dead)");
    return Turn.done(new ShellAnswer(text, "", isRunning ? 0 : 3));
  }
}
