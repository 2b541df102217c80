package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Dates;
import dev.skew.world.host.Neighbor;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.TimeDaemon;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A process as {@code ps} shows it.
 *
 * @param cpus the CPUs that it used in the last second
 */
record Task(
    Kind kind,
    int pid,
    String name,
    char state,
    double cpus,
    long cpuNanos,
    long residentBytes,
    long ageNanos) {

  static final String SSHD = "sshd";
  static final String EXPORTER = "node_exporter";

  /** What a signal to it affects. */
  enum Kind {
    SYSTEM,
    TIME_DAEMON,
    SERVER,
    NEIGHBOR
  }

  /** The processes of a node, by PID. The system's daemons are idle, and have a fixed size. */
  static List<Task> list(Node node) {
    List<Task> tasks =
        new ArrayList<>(
            List.of(
                daemon(node, Kind.SYSTEM, 1, "systemd", 12),
                daemon(node, Kind.SYSTEM, 410, SSHD, 8),
                daemon(node, Kind.SYSTEM, 420, EXPORTER, 20)));
    TimeDaemon time = node.timeDaemon();
    if (time != null && time.isRunning()) {
      tasks.add(daemon(node, Kind.TIME_DAEMON, 430, time.program().name(), 4));
    }
    OperatingSystem os = node.os();
    NodeHandle server = os.server();
    if (server.isUp()) {
      char state =
          server.isPaused()
              ? 'T'
              : os.activity().serverCpu() > 0.5
                  ? 'R'
                  : os.activity().serverIoWait() > 0.5 ? 'D' : 'S';
      tasks.add(
          new Task(
              Kind.SERVER,
              os.serverPid(),
              os.unit(),
              state,
              os.activity().serverCpu(),
              server.processCpuNanos(),
              server.usage().residentBytes(),
              node.ageNanos(server.startedNanos())));
    }
    double cpuFraction = Math.min(1, os.spec().cores() / Math.max(1, os.activity().running()));
    for (Neighbor each : os.neighbors()) {
      if (each.isProcess()) {
        long age = node.ageNanos(each.startedNanos());
        double cpus = each.threads() * cpuFraction;
        tasks.add(
            new Task(
                Kind.NEIGHBOR,
                each.pid(),
                each.name(),
                each.threads() > 0 ? 'R' : each.ioDepth() > 0 ? 'D' : 'S',
                cpus,
                Math.round(cpus * (double) age),
                each.residentBytes(),
                age));
      }
    }
    tasks.sort(Comparator.comparingInt(Task::pid));
    return tasks;
  }

  private static Task daemon(Node node, Kind kind, int pid, String name, long mebibytes) {
    return new Task(kind, pid, name, 'S', 0, 0, mebibytes << 20, node.uptimeNanos());
  }

  String user() {
    return switch (kind) {
      case SYSTEM, TIME_DAEMON -> "root";
      case SERVER -> name;
      case NEIGHBOR -> "app";
    };
  }

  /** A server that has another well-known name shows it in its command line, for grep. */
  String command(Node node) {
    if (kind != Kind.SERVER) {
      return (kind == Kind.NEIGHBOR ? "/usr/bin/" : "/usr/sbin/") + name;
    }
    Optional<String> alias = node.system().unitAliases().stream().findFirst();
    return "/usr/" + alias.map(each -> "lib/" + each).orElse("bin") + "/" + name;
  }

  /** The date of its start, to the nearest second. */
  String started(Node node, String format) {
    return Dates.format(node.dateNanos() - ageNanos + SimTime.SECOND / 2, format);
  }

  double memoryPercent(Node node) {
    return 100.0 * (double) residentBytes / (double) node.os().spec().memoryBytes();
  }
}
