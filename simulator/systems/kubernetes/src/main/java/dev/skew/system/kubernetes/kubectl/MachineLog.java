package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogRecord;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.world.host.HostEvent;
import dev.skew.world.host.TicketEvent;
import dev.skew.world.node.ChronydLogged;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.UnitFailed;
import java.util.List;

/** The output of the server on a machine that appears as a pod. */
public record MachineLog(Premises premises, Machine machine) implements ContainerLog {

  @Override
  public List<LogRecord> all() {
    return premises.logOf(machine.id()).stream()
        .filter(each -> !isMachineEvent(each.line().event()))
        .toList();
  }

  @Override
  public List<LogRecord> ofRun(boolean isPrevious) {
    List<LogRecord> lines = all();
    int latest = lastStart(lines);
    NodeHandle server = machine.handle();
    if (!isPrevious || server == null || server.isDown()) {
      return lines.subList(latest, lines.size());
    }
    if (server.life() == 0) {
      throw ContainerLog.noPreviousRun(machine.id().name(), machine.role());
    }
    return lines.subList(lastStart(lines.subList(0, latest)), latest);
  }

  @Override
  public boolean isRunning() {
    return machine.process() != null;
  }

  private static int lastStart(List<LogRecord> lines) {
    int at = lines.size() - 1;
    while (at > 0 && !lines.get(at).line().kind().equals("process-starting")) {
      at--;
    }
    return Math.max(0, at);
  }

  private static boolean isMachineEvent(TraceEvent event) {
    if (event instanceof HostEvent.Exhausted exhausted) {
      return exhausted.resource() != HostEvent.Resource.SERVER_FILES; // the server logs that one
    }
    return event instanceof ClockStepped
        || event instanceof NtpdLogged
        || event instanceof ChronydLogged
        || event instanceof HostEvent
        || event instanceof UnitFailed
        || event instanceof TicketEvent;
  }
}
