package dev.skew.rehearse.shell.monitoring;

import dev.skew.observe.trace.RequestTrace;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.observe.trace.TraceStore;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.application.Span;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** {@code traces}: searches the traces of requests, or shows one as a waterfall. */
record Traces(Premises premises, Arguments args) {

  private static final int MAX_LISTED = 200;
  private static final int BAR_WIDTH = 24;

  private static final Options OPTIONS =
      Options.gnu("traces")
          .values("-s --service", "--operation", "--min-duration", "--since", "-n --limit")
          .flags("-e --errors", "-v --verbose")
          .exitCode(2);

  static final ToolSpec SPEC =
      new ToolSpec(
              "traces",
              "search the traces of requests, or show one",
"""
traces [--service NAME] [--operation TEXT] [--min-duration 500ms] [--errors] [--since 5m] [--limit 10]
traces [--verbose] ID      the spans of a trace; the first digits of its ID are enough
""",
              ToolSpec.BASTION,
              session ->
                  call ->
                      OPTIONS.run(call, args -> new Traces(session.hosts().premises(), args).run()))
          .completing(OPTIONS);

  private Turn run() throws OptionException {
    TraceStore store = premises.traces();
    if (!store.isSearchable()) {
      return Turn.fail(1, "traces: the monitoring profile turns traces off");
    }
    if (args.operands().isEmpty()) {
      return list(store);
    }
    String id = args.operand(0).replaceFirst("^trace_id=", "").toLowerCase(Locale.ROOT);
    if (args.operands().size() > 1 || !id.matches("[0-9a-f]{6,32}")) {
      throw args.error(
          "expected one trace ID of 6 to 32 hexadecimal digits; to search, use --service NAME");
    }
    return store
        .find(id)
        .map(trace -> Turn.print(waterfall(trace)))
        .orElseGet(
            () ->
                Turn.fail(
                    1,
                    "traces: no trace "
                        + id
                        + "; its request has not ended, or it is no longer retained"));
  }

  private Turn list(TraceStore store) throws OptionException {
    long limit = args.number("--limit", 10);
    if (limit < 1 || limit > MAX_LISTED) {
      throw args.error("--limit must be from 1 to " + MAX_LISTED);
    }
    long now = premises.nowNanos();
    TraceStore.Query query =
        new TraceStore.Query(
            args.value("--service", ""),
            args.value("--operation", ""),
            nanos("--min-duration", 0),
            args.has("--errors"),
            now - nanos("--since", now),
            now);
    List<RequestTrace> found = store.search(query, (int) limit);
    Columns table =
        new Columns("TRACE", "START", "SERVICE", "OPERATION", "DURATION", "SPANS", "ERRORS");
    for (RequestTrace each : found) {
      Span root = each.root().span();
      table.add(
          each.id().substring(0, 16),
          Dates.format(root.startWallNanos(), "%T"),
          root.service(),
          each.root().name(),
          millis(root.durationNanos()),
          Integer.toString(each.spans().size()),
          Long.toString(each.errors()));
    }
    return found.isEmpty() ? Turn.fail(1, "traces: no trace matches") : Turn.print(table.render(7));
  }

  private long nanos(String option, long fallback) throws OptionException {
    try {
      return args.value(option).map(Quantities::duration).map(Duration::toNanos).orElse(fallback);
    } catch (IllegalArgumentException e) {
      throw args.error(option + ": " + e.getMessage());
    }
  }

  private String waterfall(RequestTrace trace) {
    LongSummaryStatistics range =
        trace.spans().stream()
            .flatMapToLong(
                each ->
                    LongStream.of(
                        trace.offsetNanos(each),
                        trace.offsetNanos(each) + each.span().durationNanos()))
            .summaryStatistics();
    double scale = (BAR_WIDTH - 1.0) / Math.max(1, range.getMax() - range.getMin());
    Columns table = new Columns("SPAN", "START", "DURATION", "", "RESULT");
    for (TraceSpan each : trace.spans()) {
      Span span = each.span();
      long offset = trace.offsetNanos(each);
      int from = (int) ((offset - range.getMin()) * scale);
      int length = Math.min(BAR_WIDTH - from, 1 + (int) (span.durationNanos() * scale));
      String name = span.isReceived() ? span.service() + " " + each.name() : "-> " + span.peer();
      table.add(
          " ".repeat(each.depth()) + name,
          millis(offset),
          millis(span.durationNanos()),
          "|" + " ".repeat(from) + "=".repeat(length) + " ".repeat(BAR_WIDTH - from - length) + "|",
          args.has("--verbose") ? attributes(each) : result(span));
    }
    String start = Dates.iso(trace.root().span().startWallNanos() / 1_000_000);
    return "Trace " + trace.id() + ", started " + start + "\n" + table.render(5);
  }

  private static String result(Span span) {
    Span.Outcome outcome = span.outcome();
    String status = outcome.code() == 0 ? "ok" : Integer.toString(outcome.code());
    return (outcome.error().isEmpty() ? status : outcome.error())
        + (outcome.detail().isEmpty() ? "" : ": " + outcome.detail())
        + (span.attempt() > 1 ? " (attempt " + span.attempt() + ")" : "")
        + (span.isReceived() ? " " + span.node().name() : "");
  }

  private static String attributes(TraceSpan span) {
    return span.attributes().entrySet().stream()
        .map(Object::toString)
        .collect(Collectors.joining(" "));
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.1fms", nanos / 1e6);
  }
}
