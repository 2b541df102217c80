package dev.skew.system.host.tools;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** {@code ping}, {@code mtr} and {@code traceroute}. All nodes are one hop apart. */
final class Probes {

  private static final int MAX_COUNT = 1000;

  private static final Options PING =
      Options.gnu("ping")
          .flags("-n", "-4", "-q")
          .values("-c", "-i", "-W", "-w")
          .unsupported("-6 -f -s -M -I -t -D -O -A")
          .exitCode(2);
  private static final Options MTR =
      Options.gnu("mtr")
          .flags("-r --report", "-w --report-wide", "-n --no-dns", "-4")
          .values("-c --report-cycles", "-i --interval")
          .unsupported("-6 -T --tcp -u --udp -P --port -j --json -z -b -s");
  private static final Options TRACEROUTE =
      Options.gnu("traceroute")
          .flags("-n", "-4", "-I --icmp")
          .values("-m --max-hops")
          .unsupported("-6 -T --tcp -p --port -q -w")
          .exitCode(2);

  /** The body of a tool whose operand is a node. */
  @FunctionalInterface
  private interface Command {
    Turn run(Route route, Arguments args) throws OptionException;
  }

  /** Echo requests at a fixed interval. Lost ones have no entry in {@code millis}. */
  private record Series(Route route, int count, Duration interval, List<Double> millis) {

    Series(Route route, int count, double intervalSeconds) {
      this(route, count, Text.seconds(intervalSeconds), new ArrayList<>());
    }

    Turn send(
        int sequence, BiFunction<Integer, OptionalLong, ShellAnswer> each, Supplier<Turn> end) {
      OptionalLong echo = route.echoNanos();
      echo.ifPresent(nanos -> millis.add((double) nanos / SimTime.MILLISECOND));
      return new Turn.Output(
          each.apply(sequence, echo),
          () ->
              sequence == count
                  ? end.get()
                  : new Turn.Sleep(interval, () -> send(sequence + 1, each, end)));
    }

    double lossPercent() {
      return 100.0 * (count - millis.size()) / count;
    }

    DoubleSummaryStatistics statistics() {
      return millis.stream().mapToDouble(each -> each).summaryStatistics();
    }

    double deviation() {
      double mean = statistics().getAverage();
      return Math.sqrt(
          millis.stream().mapToDouble(each -> (each - mean) * (each - mean)).average().orElse(0));
    }
  }

  static final List<ToolSpec> ALL =
      List.of(
          tool(
              "ping",
              "check reachability and round-trip time",
              "[-c COUNT] [-i SECONDS] [-W SECONDS] [-q]",
              PING,
              Probes::ping),
          tool("mtr", "report loss and latency to a node", "-r [-c COUNT] [-n]", MTR, Probes::mtr),
          tool("traceroute", "show the route to a node", "[-n]", TRACEROUTE, Probes::traceroute));

  private Probes() {}

  private static ToolSpec tool(
      String name, String description, String usage, Options options, Command command) {
    return ToolSpec.of(
        name,
        description,
        "ssh NODE " + name + " " + usage + " OTHER\n",
        options,
        (session, call, args) -> {
          if (args.operands().size() != 1) {
            throw args.error("usage error: name exactly one destination");
          }
          Optional<Route> route = Route.of(session.hosts(), call, args.operand(0));
          if (route.isEmpty()) {
            throw args.error(
                args.operand(0)
                    + ": Name or service not known (only the cluster's nodes can be probed)");
          }
          return command.run(route.get(), args);
        });
  }

  private static Turn ping(Route route, Arguments args) throws OptionException {
    double interval = Text.number(args, args.value("-i", "1"), 0.002, 3600);
    int count =
        (int) Text.number(args, args.value("-c", args.has("-w") ? "1000" : "3"), 1, MAX_COUNT);
    if (args.has("-w")) {
      count =
          Math.min(
              count, (int) Math.ceil(Text.number(args, args.value("-w", ""), 1, 3600) / interval));
    }
    double timeoutNanos = Text.number(args, args.value("-W", "10"), 0.001, 3600) * 1e9;
    Series series = new Series(route, count, interval);
    String from = args.has("-n") ? route.address() : route.nameAndAddress();
    BiFunction<Integer, OptionalLong, ShellAnswer> each =
        (sequence, echo) -> {
          if (echo.isEmpty()) {
            return route.isBlocked()
                ? ShellAnswer.failure(0, "ping: sendmsg: Operation not permitted")
                : ShellAnswer.NOTHING;
          }
          // ping waits for replies until the timeout after its last request.
          if ((double) echo.getAsLong()
              > (series.count() - sequence) * interval * 1e9 + timeoutNanos) {
            series.millis().remove(series.millis().size() - 1);
            return ShellAnswer.NOTHING;
          }
          return ShellAnswer.of(
              args.has("-q")
                  ? ""
                  : "64 bytes from "
                      + from
                      + ": icmp_seq="
                      + sequence
                      + " ttl=64 time="
                      + milliseconds(echo.getAsLong())
                      + " ms");
        };
    return new Turn.Output(
        ShellAnswer.of("PING " + route.nameAndAddress() + " 56(84) bytes of data."),
        () -> series.send(1, each, () -> pingSummary(series)));
  }

  private static Turn pingSummary(Series series) {
    DoubleSummaryStatistics stats = series.statistics();
    String out =
        Text.format(
            "\n--- %s ping statistics ---\n%d packets transmitted, %d received, %s%% packet loss, time %dms\n",
            series.route().to(),
            series.count(),
            stats.getCount(),
            Text.format("%.4f", series.lossPercent()).replaceFirst("\\.?0{1,4}$", ""),
            series.interval().toMillis() * (series.count() - 1));
    return stats.getCount() == 0
        ? Turn.done(new ShellAnswer(out + "\n", "", 1))
        : Turn.print(
            out
                + Text.format(
                    "rtt min/avg/max/mdev = %.3f/%.3f/%.3f/%.3f ms",
                    stats.getMin(), stats.getAverage(), stats.getMax(), series.deviation()));
  }

  /**
   * Formats a time with as many digits as iputils gives: three below a millisecond, fewer above.
   */
  private static String milliseconds(long nanos) {
    double value = (double) nanos / SimTime.MILLISECOND;
    return String.format(Locale.ROOT, threeDigitFormat(value), value);
  }

  private static String threeDigitFormat(double value) {
    if (value < 1) {
      return "%.3f";
    }
    if (value < 10) {
      return "%.2f";
    }
    return value < 100 ? "%.1f" : "%.0f";
  }

  private static Turn mtr(Route route, Arguments args) throws OptionException {
    Series series =
        new Series(
            route,
            (int) Text.number(args, args.value("-c", "10"), 1, MAX_COUNT),
            Text.number(args, args.value("-i", "1"), 0.1, 60));
    String start =
        "Start: "
            + Dates.format(route.hosts().premises().dateNanos(route.from()), "%FT%T%z")
            + "\n";
    return series.send(
        1,
        (sequence, echo) -> ShellAnswer.NOTHING,
        () -> {
          DoubleSummaryStatistics stats = series.statistics();
          String row =
              stats.getCount() == 0
                  ? Text.format(
                      "  1.|-- %-25s 100.0 %5d    0.0   0.0   0.0   0.0   0.0",
                      "???", series.count())
                  : Text.format(
                      "  1.|-- %-25s %4.1f%% %5d  %5.1f %5.1f %5.1f %5.1f %5.1f",
                      args.has("-n") ? route.address() : route.to().name(),
                      series.lossPercent(),
                      series.count(),
                      series.millis().get(series.millis().size() - 1),
                      stats.getAverage(),
                      stats.getMin(),
                      stats.getMax(),
                      series.deviation());
          return Turn.print(
              start
                  + Text.format(
                      "HOST: %-27s Loss%%   Snt   Last   Avg  Best  Wrst StDev\n",
                      route.from() == null ? SystemTools.BASTION : route.from().name())
                  + row);
        });
  }

  private static Turn traceroute(Route route, Arguments args) throws OptionException {
    int hops = (int) Text.number(args, args.value("-m", "30"), 1, 255);
    String header =
        "traceroute to " + route.nameAndAddress() + ", " + hops + " hops max, 60 byte packets\n";
    if (route.isBlocked()) {
      return Turn.done(
          ShellAnswer.of(header).then(ShellAnswer.failure(1, "send: Operation not permitted")));
    }
    return new Turn.Output(
        ShellAnswer.of(header),
        () -> hop(route, args.has("-n") ? route.address() : route.nameAndAddress(), 1, hops));
  }

  /** Probes with a larger TTL reach the same node, so the first answer ends the trace. */
  private static Turn hop(Route route, String name, int hop, int hops) {
    Series series = new Series(route, 3, 0.05);
    StringBuilder line = new StringBuilder(Text.format("%2d ", hop));
    return series.send(
        1,
        (sequence, echo) -> {
          line.append(
              echo.isEmpty()
                  ? " *"
                  : (series.millis().size() == 1 ? " " + name : "")
                      + Text.format("  %.3f ms", (double) echo.getAsLong() / SimTime.MILLISECOND));
          return ShellAnswer.NOTHING;
        },
        () ->
            new Turn.Output(
                ShellAnswer.of(line.toString()),
                () ->
                    series.millis().isEmpty() && hop < hops
                        ? hop(route, name, hop + 1, hops)
                        : Turn.print("")));
  }
}
