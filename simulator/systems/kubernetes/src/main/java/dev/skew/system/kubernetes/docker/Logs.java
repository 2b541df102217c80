package dev.skew.system.kubernetes.docker;

import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.kubectl.ContainerLog;
import dev.skew.system.kubernetes.kubectl.FollowedLog;
import dev.skew.system.kubernetes.kubectl.MachineLog;
import dev.skew.world.fault.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** {@code logs}: what the programs of containers have printed, across their restarts. */
record Logs(Request request) {

  private record Line(long ingestedNanos, String text) {}

  Turn run() throws OptionException {
    List<Container> containers = containers();
    int width = containers.stream().mapToInt(each -> each.shortName().length()).max().orElse(0);
    List<FollowedLog> logs = containers.stream().map(each -> logOf(each, width + 1)).toList();
    ShellAnswer printed =
        ShellAnswer.of(past(logs))
            .withHints(containers.stream().map(this::hints).collect(Collectors.joining()));
    return request.args().has("-f") && !request.args().has("--until")
        ? new Turn.Output(printed, () -> FollowedLog.follow(request.premises(), logs))
        : Turn.done(printed);
  }

  private List<Container> containers() throws OptionException {
    Arguments args = request.args();
    if (args.operands().size() != 1) {
      if (!request.isCompose()) {
        throw new OptionException("docker: 'docker logs' requires 1 argument, a container");
      }
      if (args.has("--index")) {
        throw new OptionException("--index requires one service to be selected");
      }
    }
    return request.atIndex(request.targets());
  }

  /** The fields of events are left out, because they have the names of the scenario. */
  private FollowedLog logOf(Container container, int width) {
    boolean hasPrefix = request.isCompose() && !request.args().has("--no-log-prefix");
    String prefix = hasPrefix ? ("%-" + width + "s | ").formatted(container.shortName()) : "";
    return new FollowedLog(
        new MachineLog(request.premises(), container.machine()),
        line ->
            prefix
                + ContainerLog.message(line, line.writtenNanos(), request.args().has("-t"))
                + "\n");
  }

  /** The lines of all containers in the order of time. {@code --tail} applies to each. */
  private String past(List<FollowedLog> logs) throws OptionException {
    long sinceNanos = date("--since", Long.MIN_VALUE);
    long untilNanos = date("--until", Long.MAX_VALUE);
    int tail = tail();
    List<Line> lines = new ArrayList<>();
    for (FollowedLog each : logs) {
      List<LogRecord> all = each.log().all();
      all.subList(Math.max(0, all.size() - tail), all.size()).stream()
          .filter(line -> line.ingestedNanos() >= sinceNanos && line.ingestedNanos() <= untilNanos)
          .forEach(line -> lines.add(new Line(line.ingestedNanos(), each.format().apply(line))));
    }
    lines.sort(Comparator.comparingLong(Line::ingestedNanos));
    return lines.stream().map(Line::text).collect(Collectors.joining());
  }

  private int tail() throws OptionException {
    String tail = request.args().value("--tail", "all");
    if (!tail.matches("all|-1|\\d{1,9}")) {
      throw request.args().error("--tail must be a number of lines, or all, got " + tail);
    }
    return tail.matches("\\d+") ? Integer.parseInt(tail) : Integer.MAX_VALUE;
  }

  /** The date of an option that takes a time, or a duration before now. */
  private long date(String option, long fallback) throws OptionException {
    String text = request.args().value(option, "");
    if (text.isEmpty()) {
      return fallback;
    }
    long nowNanos = request.premises().dateNanos(null);
    try {
      return nowNanos - Quantities.duration(text).toNanos();
    } catch (IllegalArgumentException notDuration) {
      String problem = "%s must be a duration such as 5m, or a time such as %s, got %s";
      return Dates.parse(text.matches("\\d+") ? "@" + text : text, nowNanos)
          .orElseThrow(
              () ->
                  request
                      .args()
                      .error(problem.formatted(option, Dates.format(nowNanos, "%FT%TZ"), text)));
    }
  }

  private String hints(Container container) {
    String hints = "";
    if (container.state() == Container.State.UNKNOWN) {
      hints +=
          "hint: %s does not answer; its lines are from the log pipeline\n"
              .formatted(container.node());
    }
    if (request.premises().droppedLogLines(container.node().name()) > 0) {
      hints += "hint: older lines of %s are no longer retained\n".formatted(container.name());
    }
    return hints;
  }
}
