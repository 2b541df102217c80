package dev.skew.system.postgres.tools;

import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.system.postgres.engine.ProgramLog;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.topology.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The log formats of the programs on a database host. */
final class ProgramLogs {
  static final String POSTGRES = "/var/log/postgresql/postgresql-15-main.log";
  static final String PGBOUNCER = "/var/log/postgresql/pgbouncer.log";

  private ProgramLogs() {}

  /** Only Patroni writes to the journal. */
  static Optional<String> journal(LogRecord logged, ProgramLog line) {
    return Optional.of(
            Dates.format(logged.writtenNanos(), "%F %T,%3N ")
                + level(line, "INFO")
                + ": "
                + line.message())
        .filter(any -> line.program().equals("patroni"));
  }

  /** The log file of {@code postgres} or {@code pgbouncer}. */
  static String file(Hosts hosts, NodeId node, String program) {
    List<LogRecord> records =
        hosts.premises().log().stream().filter(each -> node.equals(each.line().node())).toList();
    OperatingSystem os = hosts.premises().operatingSystem(node);
    int unitPid = os.serverPid() - (os.server().isDown() ? 1 : 0);
    Deque<String> lines = new ArrayDeque<>();
    for (int i = records.size() - 1; i >= 0; i--) {
      LogLine logged = records.get(i).line();
      if (logged.event() instanceof ProgramLog line && line.program().equals(program)) {
        String text =
            program.equals("postgres")
                ? line.pid() + "] " + line.message()
                : unitPid
                    + HostProcesses.POOLER_PID_OFFSET
                    + "] "
                    + level(line, "LOG")
                    + " "
                    + line.message();
        lines.addFirst(
            Dates.format(records.get(i).writtenNanos(), "%F %T.%3N UTC [") + text + "\n");
      }
      unitPid -= logged.kind().equals("process-starting") ? 1 : 0;
    }
    return String.join("", lines);
  }

  private static String level(ProgramLog line, String ordinary) {
    return switch (line.level()) {
      case DEBUG, ERROR -> line.level().name();
      case INFO -> ordinary;
      case WARN -> "WARNING";
    };
  }
}
