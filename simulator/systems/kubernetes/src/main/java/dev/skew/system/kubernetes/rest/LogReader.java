package dev.skew.system.kubernetes.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.RemoteApi.Answer;
import dev.skew.rehearse.shell.RemoteApi.Feed;
import dev.skew.rehearse.shell.RemoteApi.Part;
import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.kubectl.ContainerLog;
import dev.skew.system.kubernetes.kubectl.KubectlException;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One request for the log of a container. */
final class LogReader {

  private static final String TEXT = "text/plain; charset=utf-8";

  /** A log has no way to find a lost client, so following ends after this long without a line. */
  private static final long MAX_IDLE_NANOS = 5 * SimTime.MINUTE;

  private final ObjectCache cache;
  private final Request request;
  private final ContainerLog log;
  private final long sinceNanos;
  private long remainingBytes;
  private long sentNanos;

  /** The position in the log: a date, and the number of lines with that date. */
  private long seenNanos;

  private long seenLines;

  LogReader(ObjectCache cache, Request request, Resource pod) {
    this.cache = cache;
    this.request = request;
    ObjectView view = cache.view();
    this.log = view.log(pod, container(pod, request.parameter("container")));
    if (!view.isReachable(pod)) {
      throw KubectlException.unreachable(pod.text("status.hostIP"));
    }
    this.sentNanos = cache.clock().nowNanos();
    this.sinceNanos = sinceNanos(request, sentNanos);
    this.remainingBytes = Parameters.count(request, "limitBytes").orElse(Long.MAX_VALUE);
  }

  private static String container(Resource pod, String name) {
    List<String> names = pod.containers();
    if (name.isEmpty() && names.size() > 1) {
      throw StatusException.badRequest(
          "a container name must be specified for pod %s, choose one of: [%s]"
              .formatted(pod.name(), String.join(" ", names)));
    }
    if (!name.isEmpty() && !names.contains(name)) {
      throw StatusException.badRequest(
          "container %s is not valid for pod %s".formatted(name, pod.name()));
    }
    return name.isEmpty() ? names.get(0) : name;
  }

  private static long sinceNanos(Request request, long nowNanos) {
    String time = request.parameter("sinceTime");
    try {
      return time.isEmpty()
          ? nowNanos - Parameters.nanos(request, "sinceSeconds").orElse(nowNanos)
          : Math.multiplyExact(OffsetDateTime.parse(time).toEpochSecond(), SimTime.SECOND);
    } catch (DateTimeParseException | ArithmeticException e) {
      throw StatusException.badRequest(
          "sinceTime must be a time such as 2026-11-01T03:00:00Z, got " + time);
    }
  }

  Answer answer() {
    boolean isPrevious = Parameters.flag(request, "previous");
    List<LogRecord> lines = log.ofRun(isPrevious);
    long tail = Parameters.count(request, "tailLines").orElse(lines.size());
    String text = text(lines.stream().skip(Math.max(0, lines.size() - tail)));
    if (isPrevious || !Parameters.flag(request, "follow")) {
      return new Response(200, TEXT, text);
    }
    readToEnd(); // Following starts after the lines that exist now.
    StringBuilder unsent = new StringBuilder(text);
    return new Feed(TEXT, () -> follow(unsent));
  }

  private Part follow(StringBuilder unsent) {
    String text = unsent + text(readToEnd().stream());
    unsent.setLength(0);
    long nowNanos = cache.clock().nowNanos();
    sentNanos = text.isEmpty() ? sentNanos : nowNanos;
    return new Part(
        text, !log.isRunning() || remainingBytes == 0 || nowNanos - sentNanos > MAX_IDLE_NANOS);
  }

  /** Returns the lines after the position, and moves it to the end. */
  private List<LogRecord> readToEnd() {
    List<LogRecord> recent =
        log.all().stream().filter(each -> each.ingestedNanos() >= seenNanos).toList();
    List<LogRecord> unseen = recent.stream().skip(seenLines).toList();
    if (!unseen.isEmpty()) {
      seenNanos = unseen.get(unseen.size() - 1).ingestedNanos();
      seenLines = recent.stream().filter(each -> each.ingestedNanos() == seenNanos).count();
    }
    return unseen;
  }

  private String text(Stream<LogRecord> lines) {
    boolean isStamped = Parameters.flag(request, "timestamps");
    byte[] text =
        lines
            .filter(each -> writtenNanos(each) >= sinceNanos)
            .map(each -> ContainerLog.text(each, writtenNanos(each), isStamped))
            .collect(Collectors.joining())
            .getBytes(UTF_8);
    int length = (int) Math.min(text.length, remainingBytes);
    remainingBytes -= length;
    return new String(text, 0, length, UTF_8);
  }

  /** The time of a line on the client's clock, with the offset that the clock of the node had. */
  private long writtenNanos(LogRecord line) {
    return cache.clock().at(line.ingestedNanos()) + line.writtenNanos() - line.ingestedNanos();
  }
}
