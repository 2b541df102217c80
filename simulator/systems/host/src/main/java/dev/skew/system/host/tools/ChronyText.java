package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Dates;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.clock.SourceStatus;
import dev.skew.world.clock.Tracking;
import java.util.List;
import java.util.Locale;

/**
 * The reports of chronyc 4.3.
 *
 * @param isNumeric {@code -n}: show addresses instead of names
 * @param isCsv {@code -c}: only the values, in seconds and ppm
 * @param isVerbose {@code -v}: explain the columns of {@code sources}
 */
record ChronyText(boolean isNumeric, boolean isCsv, boolean isVerbose) {

  private static final String SOURCES_LEGEND =
      """

        .-- Source mode  '^' = server, '=' = peer, '#' = local clock.
       / .- Source state '*' = current best, '+' = combined, '-' = not combined,
      | /             'x' = may be in error, '~' = too variable, '?' = unusable.
      ||                                                 .- xxxx [ yyyy ] +/- zzzz
      ||      Reachability register (octal) -.           |  xxxx = adjusted offset,
      ||      Log2(Polling interval) --.      |          |  yyyy = measured offset,
      ||                                \\     |          |  zzzz = estimated error.
      ||                                 |    |           \\
      """;

  private static final int NAME_WIDTH = 25;

  /** A unit of offsets, used for values below a limit in seconds. */
  private record Unit(double limit, double seconds, String format) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit(9999.5e-9, 1e-9, "%+5.0fns"),
          new Unit(9999.5e-6, 1e-6, "%+5.0fus"),
          new Unit(9999.5e-3, 1e-3, "%+5.0fms"),
          new Unit(999.5, 1, "%+6.1fs"),
          new Unit(99_999.5, 1, "%+6.0fs"),
          new Unit(99_999.5 * 60, 60, "%+6.0fm"),
          new Unit(99_999.5 * 3600, 3600, "%+6.0fh"),
          new Unit(Double.MAX_VALUE, 86_400, "%+6.0fd"));

  /** The report of {@code chronyc tracking}, on a node whose clock shows this time. */
  String tracking(Tracking tracking, long wallNanos) {
    NtpServer reference = tracking.reference();
    String leap = reference == null ? "Not synchronised" : "Normal";
    if (isCsv) {
      return Text.format(
          "%s,%s,%d,%.9f,%.9f,%.9f,%.9f,%.3f,%.3f,%.3f,%.9f,%.9f,%.1f,%s\n",
          tracking.referenceId(),
          reference == null ? "" : name(reference),
          tracking.stratum(),
          tracking.referenceSeconds(wallNanos / 1e9),
          tracking.correction(),
          tracking.lastOffset(),
          tracking.rmsOffset(),
          tracking.frequencyPpm(),
          tracking.residualFrequencyPpm(),
          tracking.skewPpm(),
          tracking.rootDelay(),
          tracking.rootDispersion(),
          tracking.updateInterval(),
          leap);
    }
    long referenceNanos = Math.round(tracking.referenceSeconds(wallNanos / 1e9)) * 1_000_000_000L;
    return Text.format(
        """
        Reference ID    : %s (%s)
        Stratum         : %d
        Ref time (UTC)  : %s
        System time     : %.9f seconds %s of NTP time
        Last offset     : %+.9f seconds
        RMS offset      : %.9f seconds
        Frequency       : %.3f ppm %s
        Residual freq   : %+.3f ppm
        Skew            : %.3f ppm
        Root delay      : %.9f seconds
        Root dispersion : %.9f seconds
        Update interval : %.1f seconds
        Leap status     : %s
        """,
        tracking.referenceId(),
        reference == null ? "" : name(reference),
        tracking.stratum(),
        Dates.format(referenceNanos, "%a %b %d %T %Y"),
        Math.abs(tracking.correction()),
        tracking.correction() > 0 ? "slow" : "fast",
        tracking.lastOffset(),
        tracking.rmsOffset(),
        Math.abs(tracking.frequencyPpm()),
        tracking.frequencyPpm() > 0 ? "fast" : "slow",
        tracking.residualFrequencyPpm(),
        tracking.skewPpm(),
        tracking.rootDelay(),
        tracking.rootDispersion(),
        tracking.updateInterval(),
        leap);
  }

  /** Sources never go offline. */
  String activity(int online, int bursting) {
    return String.format(
        Locale.ROOT,
        isCsv
            ? "%d,0,%d,0,0\n"
            : """
        200 OK
        %d sources online
        0 sources offline
        %d sources doing burst (return to online)
        0 sources doing burst (return to offline)
        0 sources with unknown address
        """,
        online,
        bursting);
  }

  /** A line of {@code waitsync}. */
  String attempt(int number, Tracking tracking) {
    return String.format(
        Locale.ROOT,
        isCsv ? "%d,%s,%.9f,%.3f" : "try: %d, refid: %s, correction: %.9f, skew: %.3f",
        number,
        tracking.referenceId(),
        Math.abs(tracking.correction()),
        tracking.skewPpm());
  }

  String sources(List<SourceStatus> sources) {
    StringBuilder lines =
        header("MS Name/IP address         Stratum Poll Reach LastRx Last sample               ");
    lines.insert(0, isVerbose && !isCsv ? SOURCES_LEGEND : "");
    for (SourceStatus source : sources) {
      lines.append(
          String.format(
              Locale.ROOT,
              isCsv
                  ? "^,%c,%s,%d,%d,%o,%s,%s,%s,%s\n"
                  : "^%c %-27s  %2d  %2d   %3o  %s  %s[%s] +/- %s\n",
              source.state().symbol(),
              shortName(source.server()),
              source.stratum(),
              source.pollExponent(),
              source.reach(),
              interval(source.last().ageSeconds()),
              signed(source.last().adjustedOffset()),
              signed(source.last().measuredOffset()),
              unsigned(source.last().error())));
    }
    return lines.toString();
  }

  String sourceStats(List<SourceStatus> sources) {
    StringBuilder lines =
        header("Name/IP Address            NP  NR  Span  Frequency  Freq Skew  Offset  Std Dev");
    for (SourceStatus source : sources) {
      SourceStatus.Statistics line = source.statistics();
      lines.append(
          String.format(
              Locale.ROOT,
              isCsv ? "%s,%d,%d,%s,%s,%s,%s,%s\n" : "%-25s %3d %3d  %s %s %s  %s  %s\n",
              shortName(source.server()),
              line.samples(),
              line.runs(),
              interval(line.spanSeconds()),
              ppm("+", line.frequencyPpm()),
              ppm("", line.skewPpm()),
              signed(line.offset()),
              unsigned(line.standardDeviation())));
    }
    return lines.toString();
  }

  private StringBuilder header(String titles) {
    return new StringBuilder(isCsv ? "" : titles + "\n" + "=".repeat(titles.length()) + "\n");
  }

  private String name(NtpServer server) {
    return isNumeric ? server.addressText() : server.name();
  }

  private String shortName(NtpServer server) {
    String name = name(server);
    return name.length() > NAME_WIDTH ? name.substring(0, NAME_WIDTH - 1) + ">" : name;
  }

  private String interval(long seconds) {
    if (isCsv) {
      return Integer.toUnsignedString((int) Math.max(-1, seconds));
    }
    if (seconds < 1200) {
      return seconds < 0 ? "   -" : Text.format("%4d", seconds);
    }
    if (seconds < 36_000) {
      return Text.format("%3dm", seconds / 60);
    }
    return seconds < 345_600
        ? Text.format("%3dh", seconds / 3600)
        : Text.format("%3dd", seconds / 86_400);
  }

  private String ppm(String sign, double value) {
    String format = isCsv ? "%.3f" : "%" + sign + (Math.abs(value) < 99_999.5 ? "10.3f" : "10.0f");
    return String.format(Locale.ROOT, format, value);
  }

  private String signed(double seconds) {
    if (isCsv) {
      return Text.format("%.9f", seconds);
    }
    Unit unit =
        UNITS.stream().filter(each -> Math.abs(seconds) < each.limit()).findFirst().orElseThrow();
    return String.format(Locale.ROOT, unit.format(), seconds / unit.seconds());
  }

  private String unsigned(double seconds) {
    return isCsv ? signed(seconds) : signed(seconds).replace('+', ' ').substring(1);
  }
}
