package dev.skew.system.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.fault.Quantities;
import dev.skew.world.host.HostEvent;
import dev.skew.world.node.UnitFailed;
import java.time.Duration;
import java.util.Optional;

/** The kernel and systemd log lines about a host's resources and units. */
final class KernelLogLines {

  private static final String KERNEL = "kernel";
  private static final String SYSTEMD = "systemd";

  private KernelLogLines() {}

  static Optional<LogLine> of(TraceEvent event) {
    if (event instanceof UnitFailed failed) {
      return Optional.of(ofFailure(failed));
    }
    return event instanceof HostEvent own ? Optional.of(ofHost(own)) : Optional.empty();
  }

  private static LogLine ofHost(HostEvent event) {
    if (event instanceof HostEvent.OomKilled kill) {
      return line(
          event,
          Level.ERROR,
          KERNEL,
          "Out of memory: Killed process "
              + kill.pid()
              + " ("
              + kill.process()
              + ") anon-rss:"
              + kill.residentBytes() / 1024
              + "kB");
    }
    if (event instanceof HostEvent.UnitChanged unit) {
      return line(
          event,
          Level.INFO,
          SYSTEMD,
          (unit.isStarted() ? "Started " : "Stopped ") + unit.unit() + ".service.");
    }
    if (event instanceof HostEvent.Exhausted exhausted) {
      return switch (exhausted.resource()) {
        case DISK_SPACE, INODES ->
            line(
                event,
                Level.ERROR,
                "systemd-journald",
                "Failed to create new system journal: No space left on device");
        case SYSTEM_FILES -> line(event, Level.WARN, KERNEL, "VFS: file-max limit reached");
        case SERVER_FILES -> line(event, Level.ERROR, "server", "accept: too many open files");
        case CONNTRACK ->
            line(event, Level.WARN, KERNEL, "nf_conntrack: table full, dropping packet");
      };
    }
    return line(event, Level.WARN, KERNEL, "eth0: Link is Up - 100Mbps/Half");
  }

  private static LogLine ofFailure(UnitFailed failed) {
    String next =
        failed.restartNanos() < 0
            ? "Start request repeated too quickly."
            : "Restart in "
                + Quantities.duration(Duration.ofNanos(failed.restartNanos()))
                + ", restart counter is at "
                + (failed.restarts() + 1)
                + ".";
    return new LogLine(
        failed.node(),
        Level.WARN,
        SYSTEMD,
        "Failed with result '" + failed.result().label() + "'. " + next,
        failed);
  }

  private static LogLine line(HostEvent event, Level level, String program, String message) {
    return new LogLine(event.node(), level, program, message, event);
  }
}
