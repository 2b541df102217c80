package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.world.host.HostEvent;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a node's journal.
 *
 * @param unit the unit that it is from or about; empty for the kernel
 * @param pid 0 if it is not known
 */
record JournalEntry(Origin source, String unit, String identifier, int pid, String message) {

  static final String KERNEL = "kernel";

  /** The default of {@code kernel.hung_task_timeout_secs}. */
  private static final long HUNG_NANOS = 120 * SimTime.SECOND;

  /** The default of {@code kernel.hung_task_warnings}. */
  private static final int HUNG_WARNINGS = 10;

  /** Where and when an entry was written. The times are those of a {@link LogRecord}. */
  record Origin(String node, long writtenNanos, long ingestedNanos, LogLine.Level level) {}

  /** The retained entries of a node, oldest first. */
  static List<JournalEntry> list(Hosts hosts, NodeId node) {
    OperatingSystem os = hosts.premises().operatingSystem(node);
    List<LogRecord> records = hosts.premises().logOf(node);
    ToolProvider system = ToolProvider.of(hosts.machine(node));
    List<JournalEntry> entries = new ArrayList<>();
    int pid = os.serverPid() - (os.server().isDown() ? 1 : 0);
    for (int i = records.size() - 1; i >= 0; i--) {
      LogLine line = records.get(i).line();
      boolean isStart = line.kind().equals("process-starting");
      if (!isStart || !isBackdated(records.get(i), hosts)) {
        of(records.get(i), system, os.unit(), pid).ifPresent(entries::add);
      }
      pid -= isStart ? 1 : 0;
    }
    Collections.reverse(entries);
    entries.addAll(hungTasks(hosts, node));
    entries.addAll(timeDaemonStops(hosts, node));
    entries.sort(Comparator.comparingLong(each -> each.source().ingestedNanos()));
    return entries;
  }

  /** Whether a start is that of the run itself, in a model whose processes are older. */
  private static boolean isBackdated(LogRecord start, Hosts hosts) {
    Premises site = hosts.premises();
    return site.hasAgedHosts() && start.ingestedNanos() <= site.dateNanos(null) - site.nowNanos();
  }

  /** What systemd has logged each time that the NTP daemon was stopped. */
  private static List<JournalEntry> timeDaemonStops(Hosts hosts, NodeId node) {
    TimeDaemon daemon = hosts.machine(node).timeDaemon();
    if (daemon == null) {
      return List.of();
    }
    String unit = daemon.isChrony() ? "chrony" : "ntp";
    long startNanos = hosts.premises().dateNanos(null) - hosts.premises().nowNanos();
    List<JournalEntry> entries = new ArrayList<>();
    for (TimeDaemon.Stop stop : daemon.stops()) {
      long date = startNanos + stop.atNanos();
      Origin origin = new Origin(node.name(), date + stop.offsetNanos(), date, LogLine.Level.INFO);
      entries.add(new JournalEntry(origin, unit, "systemd", 1, "Stopped " + unit + ".service."));
    }
    return entries;
  }

  /** The kernel's warnings about a server that is still waiting for a stalled disk. */
  private static List<JournalEntry> hungTasks(Hosts hosts, NodeId node) {
    OperatingSystem os = hosts.premises().operatingSystem(node);
    long blocked = os.serverBlockedNanos();
    List<JournalEntry> warnings = new ArrayList<>();
    for (long i = 1; i <= Math.min(HUNG_WARNINGS, blocked / HUNG_NANOS); i++) {
      long age = blocked - i * HUNG_NANOS;
      Origin origin =
          new Origin(
              node.name(),
              hosts.premises().dateNanos(node) - age,
              hosts.premises().dateNanos(null) - age,
              LogLine.Level.ERROR);
      String message =
          Text.format(
              "INFO: task %s:%d blocked for more than %d seconds.",
              os.unit(), os.serverPid(), i * HUNG_NANOS / SimTime.SECOND);
      warnings.add(new JournalEntry(origin, "", KERNEL, 0, message));
    }
    return warnings;
  }

  private static Optional<JournalEntry> of(
      LogRecord logged, ToolProvider system, String server, int serverPid) {
    LogLine line = logged.line();
    Origin source =
        new Origin(logged.node(), logged.writtenNanos(), logged.ingestedNanos(), line.level());
    String program = line.component();
    if (line.event() instanceof HostEvent.UnitChanged changed) {
      return Optional.of(new JournalEntry(source, changed.unit(), program, 1, line.message()));
    }
    JournalEntry ofHost =
        switch (program) {
          case KERNEL -> new JournalEntry(source, "", program, 0, line.message());
          case "systemd" ->
              new JournalEntry(source, server, program, 1, server + ".service: " + line.message());
          case "systemd-journald", "systemd-resolved" ->
              new JournalEntry(source, program, program, 0, line.message());
          case "chronyd", "ntpd" ->
              new JournalEntry(
                  source, program.substring(0, program.length() - 1), program, 0, line.message());
          default -> null;
        };
    return ofHost != null
        ? Optional.of(ofHost)
        : system
            .journalMessage(logged)
            .map(message -> new JournalEntry(source, server, server, serverPid, message));
  }

  int priority() {
    return switch (source.level()) {
      case ERROR -> 3;
      case WARN -> 4;
      case INFO -> 6;
      case DEBUG -> 7;
    };
  }

  long writtenNanos() {
    return source.writtenNanos();
  }

  /** The entry in the format {@code short}. */
  String line() {
    return line(Dates.format(writtenNanos(), "%b %d %T"));
  }

  String line(String time) {
    return time
        + " "
        + source.node()
        + " "
        + identifier
        + (pid == 0 ? "" : "[" + pid + "]")
        + ": "
        + message;
  }
}
