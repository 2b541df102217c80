package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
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

  private record Output(Resource pod, String container, ContainerLog log) {}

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
    Turn printed =
        Request.each(
            pods,
            pod -> Request.each(outputs(pod).toList(), each -> print(each, sinceNanos, lines)));
    return printed.andThen(
        answer ->
            args.has("-f") && answer.exitCode() == 0
                ? new Turn.Output(
                    answer,
                    () ->
                        FollowedLog.follow(
                            request.hosts().premises(),
                            pods.stream().flatMap(this::outputs).map(this::followed).toList()))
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

  private Stream<Output> outputs(Resource pod) {
    List<String> names =
        request.args().has("--all-containers") && !request.args().has("-c")
            ? pod.containers()
            : List.of(request.container(pod));
    return names.stream().map(name -> new Output(pod, name, request.view().log(pod, name)));
  }

  private Turn print(Output output, long sinceNanos, int tail) {
    Resource pod = output.pod();
    List<LogRecord> lines =
        output.log().ofRun(request.args().has("-p")).stream()
            .filter(each -> each.ingestedNanos() >= sinceNanos)
            .toList();
    long dropped = request.hosts().premises().droppedLogLines(pod.name());
    String hints =
        (request.args().has("--all-containers") ? "" : request.containerHint(pod))
            + (request.view().isReachable(pod)
                ? ""
                : "hint: the kubelet does not answer; these lines are from the log pipeline\n")
            + (dropped == 0
                ? ""
                : "hint: "
                    + dropped
                    + (dropped == 1 ? " older line of this pod is" : " older lines of this pod are")
                    + " no longer retained\n");
    return Turn.done(
        ShellAnswer.of(text(output, lines.subList(Math.max(0, lines.size() - tail), lines.size())))
            .withHints(hints));
  }

  private FollowedLog followed(Output output) {
    return new FollowedLog(output.log(), line -> text(output, List.of(line)));
  }

  private String text(Output output, List<LogRecord> lines) {
    String prefix =
        request.args().has("--prefix")
            ? "[" + output.pod().reference() + "/" + output.container() + "] "
            : "";
    StringBuilder out = new StringBuilder();
    for (LogRecord each : lines) {
      out.append(prefix)
          .append(ContainerLog.text(each, each.writtenNanos(), request.args().has("--timestamps")));
    }
    return out.toString();
  }
}
