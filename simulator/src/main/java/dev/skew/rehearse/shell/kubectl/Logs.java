package dev.skew.rehearse.shell.kubectl;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.HostEvent;
import dev.skew.world.host.TicketEvent;
import dev.skew.world.node.ChronydLogged;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.UnitFailed;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code kubectl logs}: the output of a pod's program, timestamped by its own clock. */
record Logs(Request request) {

  static final Options OPTIONS =
      Request.GLOBAL
          .values("-c --container", "--tail", "--since", "--since-time", "--max-log-requests")
          .flags("-p --previous", "--timestamps", "--prefix", "--all-containers", "-f --follow")
          .unsupported("--limit-bytes --all-pods");

  Turn run(String name) {
    Arguments args = request.args();
    String tail = args.value("--tail", args.has("-l") ? "10" : "-1");
    if (!tail.matches("\\d{1,9}|-1")) {
      throw KubectlException.error("--tail must be a number of lines, or -1 for all, got " + tail);
    }
    long sinceNanos = sinceNanos();
    List<Resource> pods = request.pods(name);
    if (pods.isEmpty()) {
      return request.nothingFound();
    }
    int lines = tail.equals("-1") ? Integer.MAX_VALUE : Integer.parseInt(tail);
    Turn printed = Request.each(pods, pod -> print(pod, sinceNanos, lines));
    long deadlineNanos = request.nowNanos() + Request.MAX_WATCH.toNanos();
    return printed.andThen(
        answer ->
            args.has("-f") && answer.exitCode() == 0
                ? new Turn.Output(answer, () -> follow(pods, deadlineNanos))
                : Turn.done(answer));
  }

  private long sinceNanos() {
    Optional<String> time = request.args().value("--since-time");
    if (time.isEmpty()) {
      return request.args().has("--since")
          ? date() - request.duration("--since", Duration.ZERO).toNanos()
          : Long.MIN_VALUE;
    }
    try {
      return Math.multiplyExact(Instant.parse(time.get()).toEpochMilli(), SimTime.MILLISECOND);
    } catch (DateTimeParseException | ArithmeticException e) {
      throw KubectlException.error(
          "--since-time must be a time such as 2026-11-01T03:00:00Z, got " + time.get());
    }
  }

  private long date() {
    return request.hosts().premises().dateNanos(null);
  }

  private Turn print(Resource pod, long sinceNanos, int tail) {
    request.checkContainer(pod);
    List<LogRecord> lines =
        container(pod).stream().filter(each -> each.ingestedNanos() >= sinceNanos).toList();
    long dropped = request.hosts().premises().droppedLogLines(pod.name());
    String hints =
        (request.isPowered(pod)
                ? ""
                : "hint: the kubelet does not answer; these lines are from the log pipeline\n")
            + (dropped == 0
                ? ""
                : "hint: "
                    + dropped
                    + (dropped == 1 ? " older line of this pod is" : " older lines of this pod are")
                    + " no longer retained\n");
    return Turn.done(
        ShellAnswer.of(text(pod, lines.subList(Math.max(0, lines.size() - tail), lines.size())))
            .withHints(hints));
  }

  /** The lines of the latest container, or with {@code --previous} of the latest that has ended. */
  private List<LogRecord> container(Resource pod) {
    List<LogRecord> lines = lines(pod);
    int latest = lastStart(lines);
    NodeHandle server = request.machine(pod).handle();
    if (!request.args().has("-p") || server == null || server.isDown()) {
      return lines.subList(latest, lines.size());
    }
    if (server.life() == 0) {
      throw new KubectlException(
          "Error from server (BadRequest): previous terminated container \"%s\" in pod \"%s\" not found"
              .formatted(request.machine(pod).role(), pod.name()));
    }
    return lines.subList(lastStart(lines.subList(0, latest)), latest);
  }

  private static int lastStart(List<LogRecord> lines) {
    int at = lines.size() - 1;
    while (at > 0 && !lines.get(at).line().kind().equals("process-starting")) {
      at--;
    }
    return Math.max(0, at);
  }

  private List<LogRecord> lines(Resource pod) {
    return request.hosts().premises().log().stream()
        .filter(each -> each.node().equals(pod.name()) && !isMachineEvent(each.line().event()))
        .toList();
  }

  private Turn follow(List<Resource> pods, long deadlineNanos) {
    long shownNanos = date();
    return request.poll(
        deadlineNanos,
        "hint: following ends after 5 minutes",
        () -> {
          StringBuilder text = new StringBuilder();
          for (Resource pod : pods) {
            Stream<LogRecord> added =
                lines(pod).stream().filter(each -> each.ingestedNanos() > shownNanos);
            text.append(text(pod, added.toList()));
          }
          boolean isRunning = pods.stream().anyMatch(pod -> request.machine(pod).process() != null);
          return isRunning
              ? new Turn.Output(ShellAnswer.of(text.toString()), () -> follow(pods, deadlineNanos))
              : Turn.print(text.toString());
        });
  }

  private String text(Resource pod, List<LogRecord> lines) {
    String prefix =
        request.args().has("--prefix")
            ? "[" + pod.reference() + "/" + request.machine(pod).role() + "] "
            : "";
    StringBuilder out = new StringBuilder();
    for (LogRecord each : lines) {
      String stamp =
          request.args().has("--timestamps") ? Dates.format(each.writtenNanos(), "%FT%T.%NZ ") : "";
      out.append(
          "%s%s%s %-5s %s %s\n"
              .formatted(
                  prefix,
                  stamp,
                  Dates.iso(each.writtenNanos() / SimTime.MILLISECOND),
                  each.line().level().label(),
                  each.line().message(),
                  each.line().fields()));
    }
    return out.toString();
  }

  private static boolean isMachineEvent(TraceEvent event) {
    if (event instanceof HostEvent.Exhausted exhausted) {
      return exhausted.resource() != HostEvent.Resource.SERVER_FILES; // the server logs that one
    }
    return event instanceof ClockStepped
        || event instanceof NtpdLogged
        || event instanceof ChronydLogged
        || event instanceof HostEvent
        || event instanceof UnitFailed
        || event instanceof TicketEvent;
  }
}
