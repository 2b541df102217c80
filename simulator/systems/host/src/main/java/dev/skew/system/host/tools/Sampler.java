package dev.skew.system.host.tools;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the reports of one call with the operands {@code [SECONDS [COUNT]]}. */
final class Sampler {

  /** Replaces the time in the last report. */
  static final String AVERAGE = "Average:";

  /** Without a count, the real tools run until they are interrupted. */
  private static final String DEFAULT_COUNT = "10";

  private final Node node;
  private final boolean hasInterval;
  private final Duration interval;
  private final long count;
  private Sample previous = Sample.BOOT;

  Sampler(Node node, Arguments args, List<String> operands) throws OptionException {
    this.node = node;
    this.hasInterval = !operands.isEmpty();
    this.interval = Text.seconds(hasInterval ? Text.number(args, operands.get(0), 1, 3600) : 1);
    this.count =
        hasInterval
            ? (long)
                Text.number(args, operands.size() > 1 ? operands.get(1) : DEFAULT_COUNT, 1, 1000)
            : 1;
  }

  /** The first line of the sysstat tools. */
  static String banner(Node node) {
    return Text.format(
        "Linux %s (%s) \t%s \t_x86_64_\t(%d CPU)\n\n",
        SystemTools.KERNEL_RELEASE,
        node.id(),
        Dates.format(node.dateNanos(), "%D"),
        node.os().spec().cores());
  }

  static String time(Node node) {
    return Dates.format(node.dateNanos(), "%T");
  }

  /** The first report covers the time since boot, unless it is skipped. */
  Turn run(boolean skipsFirst, String header, Function<Sample, String> report) {
    Supplier<Turn> reports = () -> repeat(node, count, interval, () -> report.apply(next()));
    if (skipsFirst && hasInterval) {
      next();
      return new Turn.Output(ShellAnswer.of(header), () -> new Turn.Sleep(interval, reports));
    }
    return new Turn.Output(ShellAnswer.of(header), reports);
  }

  /** Labels each report with its time, and ends with one that covers all intervals. */
  Turn runWithAverage(String header, BiFunction<String, Sample, String> report) {
    Sample first = Sample.of(node);
    return run(/* skipsFirst= */ true, header, sample -> report.apply(time(node), sample))
        .andThen(
            answer ->
                Turn.done(
                    hasInterval && answer.exitCode() == 0
                        ? answer.then(ShellAnswer.of(report.apply(AVERAGE, previous.since(first))))
                        : answer));
  }

  private Sample next() {
    Sample now = Sample.of(node);
    Sample increase = now.since(previous);
    previous = now;
    return increase;
  }

  /** Prints a report several times, and ends with the connection if the machine goes down. */
  static Turn repeat(Node node, long count, Duration interval, Supplier<String> report) {
    if (!node.os().server().isPowered()) {
      return Turn.fail(255, "Connection to " + node.id() + " closed by remote host.");
    }
    return new Turn.Output(
        ShellAnswer.of(report.get()),
        () ->
            count <= 1
                ? Turn.print("")
                : new Turn.Sleep(interval, () -> repeat(node, count - 1, interval, report)));
  }
}
