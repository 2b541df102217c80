package dev.skew.runs.result;

import java.util.Locale;

/** Formats times and arguments for display, independent of JVM and locale. */
public final class DisplayText {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MILLIS_PER_MINUTE = 60_000;
  private static final int MINUTES_PER_HOUR = 60;

  private DisplayText() {}

  /** A virtual time, such as {@code 4:07.250} or {@code 1:04:07.250}. */
  public static String clock(long nanos) {
    long millis = nanos / NANOS_PER_MILLI;
    long minutes = millis / MILLIS_PER_MINUTE;
    long rest = millis % MILLIS_PER_MINUTE;
    String seconds = String.format(Locale.ROOT, "%02d.%03d", rest / 1000, rest % 1000);
    return minutes < MINUTES_PER_HOUR
        ? minutes + ":" + seconds
        : String.format(
            Locale.ROOT,
            "%d:%02d:%s",
            minutes / MINUTES_PER_HOUR,
            minutes % MINUTES_PER_HOUR,
            seconds);
  }

  /** A virtual time in whole seconds: {@code 4:07}. */
  public static String shortClock(long nanos) {
    String clock = clock(nanos);
    return clock.substring(0, clock.indexOf('.'));
  }

  /** An approximate duration, such as {@code 8 s}, {@code 3 min} or {@code 2.5 h}. */
  public static String roughDuration(double seconds) {
    if (seconds < 100) {
      return Math.round(seconds) + " s";
    }
    return seconds < 100 * 60
        ? Math.round(seconds / 60) + " min"
        : String.format(Locale.ROOT, "%.1f h", seconds / 3600);
  }

  /** Quotes a shell argument if necessary. */
  public static String quoted(String argument) {
    return argument.matches("[A-Za-z0-9_./:=@%+,-]+")
        ? argument
        : "'" + argument.replace("'", "'\\''") + "'";
  }
}
