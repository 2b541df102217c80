package dev.skew.rehearse.timeline;

import dev.skew.world.node.ChronydLogged;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NtpdLogged;
import java.util.Locale;
import java.util.Optional;

/** Timeline messages for clock steps and measured offsets. */
final class ClockMessages {

  private ClockMessages() {}

  static String of(ClockStepped stepped) {
    String direction = stepped.byNanos() < 0 ? " back by " : " forward by ";
    return stepped.program()
        + " stepped the clock of "
        + stepped.node()
        + direction
        + seconds(stepped.byNanos());
  }

  static String of(NtpdLogged logged) {
    String direction = logged.offsetNanos() < 0 ? " ahead" : " behind";
    String end =
        logged.finding() == NtpdLogged.Finding.PANIC
            ? " and exited (panic threshold exceeded)"
            : "";
    return "ntpd measured the clock of "
        + logged.node()
        + " "
        + seconds(logged.offsetNanos())
        + direction
        + end;
  }

  /** Returns empty for the routine messages of chronyd. */
  static Optional<String> of(ChronydLogged logged) {
    String measured =
        "chronyd measured the clock of "
            + logged.node()
            + " "
            + seconds(logged.offsetNanos())
            + (logged.offsetNanos() < 0 ? " ahead" : " behind");
    return switch (logged.message()) {
      case CLOCK_WRONG -> Optional.of(measured);
      case CHANGE_FATAL -> Optional.of(measured + " and exited (maxchange exceeded)");
      case NO_MAJORITY -> Optional.of("the time sources of " + logged.node() + " have no majority");
      default -> Optional.empty();
    };
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3g s", Math.abs(nanos) / 1e9);
  }
}
