package dev.skew.rehearse.timeline;

import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NtpdLogged;
import java.util.Locale;

/** Says in a line each what a person should read of clocks that are set, or ought to be. */
final class ClockSentences {

  private ClockSentences() {}

  static String of(ClockStepped stepped) {
    String way = stepped.byNanos() < 0 ? " back by " : " forward by ";
    return stepped.program()
        + " stepped the clock of "
        + stepped.node()
        + way
        + seconds(stepped.byNanos());
  }

  static String of(NtpdLogged logged) {
    String way = logged.offsetNanos() < 0 ? " ahead" : " behind";
    String end =
        logged.finding() == NtpdLogged.Finding.PANIC
            ? " and exited (panic threshold exceeded)"
            : "";
    return "ntpd measured the clock of "
        + logged.node()
        + " "
        + seconds(logged.offsetNanos())
        + way
        + end;
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3g s", Math.abs(nanos) / 1e9);
  }
}
