package dev.skew.system.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.fault.Quantities;
import dev.skew.world.host.HostEvent;
import dev.skew.world.node.ChronydLogged;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.ProcessPanicked;
import dev.skew.world.node.UnitFailed;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The log lines of a machine, its NTP daemon and its supervisor. */
final class HostLogLines {

  /** The component name for generic process messages. */
  private static final String SERVER = "server";

  private static final String KERNEL = "kernel";
  private static final String SYSTEMD = "systemd";
  private static final String CHRONYD = "chronyd";

  private HostLogLines() {}

  /** A killed or paused process logs nothing. */
  static @Nullable LogLine of(TraceEvent event) {
    if (event instanceof ClockStepped stepped) {
      return ofMachine(stepped);
    }
    if (event instanceof NtpdLogged logged) {
      return ofDaemon(logged);
    }
    if (event instanceof ChronydLogged logged) {
      return ofChronyd(logged);
    }
    if (event instanceof MachineChanged changed && changed.status().equals("booting")) {
      ProcessStarting starting = new ProcessStarting(changed.node());
      return new LogLine(changed.node(), Level.INFO, SERVER, "starting", starting);
    }
    if (event instanceof ProcessPanicked panicked) {
      return new LogLine(panicked.node(), Level.ERROR, SERVER, panicked.message(), event);
    }
    if (event instanceof UnitFailed failed) {
      return ofFailure(failed);
    }
    return event instanceof HostEvent own ? ofHost(own) : null;
  }

  private static LogLine ofHost(HostEvent event) {
    if (event instanceof HostEvent.OomKilled kill) {
      String message =
          "Out of memory: Killed process %s (%s) anon-rss:%skB"
              .formatted(kill.pid(), kill.process(), kill.residentBytes() / 1024);
      return line(event, Level.ERROR, KERNEL, message);
    }
    if (event instanceof HostEvent.UnitChanged unit) {
      String verb = unit.isStarted() ? "Started " : "Stopped ";
      return line(event, Level.INFO, SYSTEMD, verb + unit.unit() + ".service.");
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
        case SERVER_FILES -> line(event, Level.ERROR, SERVER, "accept: too many open files");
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
    String message = "Failed with result '" + failed.result().label() + "'. " + next;
    return new LogLine(failed.node(), Level.WARN, SYSTEMD, message, failed);
  }

  private static LogLine line(HostEvent event, Level level, String program, String message) {
    return new LogLine(event.node(), level, program, message, event);
  }

  /**
   * ntpd 4.2.8 logs its step size, after a status word that is omitted here. Steps by other
   * programs are logged by systemd-resolved ({@code on_clock_change} in {@code
   * resolved-manager.c}); systemd itself logs them only at debug level.
   */
  private static LogLine ofMachine(ClockStepped stepped) {
    if (stepped.program().equals(CHRONYD)) {
      String text = "System clock was stepped by " + seconds(6, stepped.byNanos());
      return new LogLine(stepped.node(), Level.WARN, CHRONYD, text, stepped);
    }
    boolean isDaemon = stepped.program().equals("ntpd");
    String message =
        isDaemon
            ? String.format(Locale.ROOT, "clock_step %+.6f s", stepped.byNanos() / 1e9)
            : "Clock change detected. Flushing caches.";
    return new LogLine(
        stepped.node(), Level.INFO, isDaemon ? "ntpd" : "systemd-resolved", message, stepped);
  }

  private static LogLine ofDaemon(NtpdLogged logged) {
    boolean isSpike = logged.finding() == NtpdLogged.Finding.SPIKE;
    String format = isSpike ? "%s %+.6f s" : "%s %+.0f s; set clock manually within 1000 s.";
    String message =
        String.format(Locale.ROOT, format, logged.finding().label(), logged.offsetNanos() / 1e9);
    return new LogLine(logged.node(), isSpike ? Level.INFO : Level.ERROR, "ntpd", message, logged);
  }

  /** The messages of chrony 4.3. */
  private static LogLine ofChronyd(ChronydLogged logged) {
    String text =
        switch (logged.message()) {
          case STARTING -> "chronyd version 4.3 starting";
          case EXITING -> "chronyd exiting";
          case SELECTED_SOURCE -> "Selected source " + logged.source();
          case NO_SOURCES -> "Can't synchronise: no sources";
          case NO_SELECTABLE_SOURCES -> "Can't synchronise: no selectable sources";
          case NO_MAJORITY -> "Can't synchronise: no majority";
          case CLOCK_WRONG -> "System clock wrong by " + seconds(6, logged.offsetNanos());
          case JUMP_DETECTED ->
              (logged.offsetNanos() < 0 ? "Backward" : "Forward") + " time jump detected!";
          case CHANGE_IGNORED -> exceeded(logged, "ignored");
          case CHANGE_FATAL -> exceeded(logged, "exiting");
        };
    Level level = logged.offsetNanos() == 0 ? Level.INFO : Level.WARN;
    return new LogLine(logged.node(), level, CHRONYD, text, logged);
  }

  private static String exceeded(ChronydLogged logged, String consequence) {
    return "Adjustment of %s exceeds the allowed maximum of %s (%s)"
        .formatted(seconds(3, logged.offsetNanos()), seconds(3, logged.limitNanos()), consequence);
  }

  private static String seconds(int decimals, long nanos) {
    return String.format(Locale.ROOT, "%." + decimals + "f seconds", nanos / 1e9);
  }
}
