package dev.skew.system.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.node.ChronydLogged;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NtpdLogged;
import java.util.Locale;
import java.util.Optional;

/** The log lines of NTP daemons and of clock steps. */
final class TimeLogLines {

  private static final String CHRONYD = "chronyd";

  private TimeLogLines() {}

  static Optional<LogLine> of(TraceEvent event) {
    if (event instanceof ClockStepped stepped) {
      return Optional.of(ofMachine(stepped));
    }
    if (event instanceof NtpdLogged logged) {
      return Optional.of(ofDaemon(logged));
    }
    if (event instanceof ChronydLogged logged) {
      return Optional.of(ofChronyd(logged));
    }
    return Optional.empty();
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
