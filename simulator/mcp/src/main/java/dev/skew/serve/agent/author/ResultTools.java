package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.report.BriefRun;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.agent.Tool;
import dev.skew.serve.agent.author.Workspace.LastRun;
import dev.skew.serve.prometheus.ExplainedQuery;
import dev.skew.serve.prometheus.QueryText;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The tools {@code query} and {@code events}, which read the last run. */
record ResultTools(Workspace workspace) {
  private static final Limit SERIES = new Limit(12);
  private static final Limit LINES = new Limit(40);

  /** A part of a run, with both ends. */
  private record Window(long startNanos, long endNanos) {
    static Window of(JsonNode arguments, LastRun run) {
      long startNanos = time(arguments, "start", 0, run);
      long endNanos = time(arguments, "end", run.report().virtualNanos(), run);
      if (endNanos < startNanos) {
        throw new BadInputException("end must not be before start");
      }
      return new Window(startNanos, endNanos);
    }
  }

  List<Tool> tools() {
    return List.of(
        Tool.of(ResultTools.class, "query", arguments -> readLastRun(run -> query(arguments, run))),
        Tool.of(
            ResultTools.class, "events", arguments -> readLastRun(run -> events(arguments, run))));
  }

  private String readLastRun(Function<LastRun, String> reader) {
    try {
      return workspace.staleness() + reader.apply(workspace.lastRun());
    } catch (PromqlException e) {
      throw new BadInputException("expression: " + e.getMessage());
    }
  }

  private static String query(JsonNode arguments, LastRun run) {
    String text = arguments.get("expression").asText();
    Monitoring monitoring = run.monitoring();
    if (arguments.path("at").isTextual()) {
      if (arguments.path("start").isTextual() || arguments.path("end").isTextual()) {
        throw new BadInputException("give either at, or start and end");
      }
      long atMillis = monitoring.millisAt(time(arguments, "at", 0, run));
      ExplainedQuery query = ExplainedQuery.instant(monitoring, text, atMillis);
      return answer(QueryText.lines(query.result()), LINES, query);
    }
    Window window = Window.of(arguments, run);
    RangeSummary summary = RangeSummary.of(monitoring, window.startNanos(), window.endNanos());
    ExplainedQuery query =
        ExplainedQuery.range(
            monitoring, text, summary.startMillis(), summary.endMillis(), summary.stepMillis());
    List<String> series =
        ((PromqlResult.Matrix) query.result()).series().stream().map(summary::describe).toList();
    return answer(series, SERIES, query);
  }

  private static String answer(List<String> entries, Limit limit, ExplainedQuery query) {
    List<String> lines = new ArrayList<>(limit.shown(entries));
    if (entries.isEmpty()) {
      lines.add(QueryText.NO_SERIES);
    } else if (limit.hidden(entries) > 0) {
      lines.add("And %d more; select by label, or aggregate.".formatted(limit.hidden(entries)));
    }
    query.infos().forEach(each -> lines.add("note: " + each));
    return String.join("\n", lines);
  }

  private static String events(JsonNode arguments, LastRun run) {
    Block block =
        switch (arguments.path("show").asText("")) {
          case "trace" -> trace(run.events());
          case "measures" -> BriefRun.measures(run.report());
          default -> timeline(arguments, run);
        };
    return block.isEmpty()
        ? "No event matches."
        : Printer.plainText(printer -> TerminalWriter.write(block, printer)).strip();
  }

  private static Block timeline(JsonNode arguments, LastRun run) {
    Window window = Window.of(arguments, run);
    String wanted = arguments.path("containing").asText("").toLowerCase(Locale.ROOT);
    List<TimelineEntry> entries =
        run.report().timeline().stream()
            .filter(each -> each.atNanos() >= window.startNanos())
            .filter(each -> each.atNanos() <= window.endNanos())
            .filter(each -> each.text().toLowerCase(Locale.ROOT).contains(wanted))
            .toList();
    return BriefRun.timeline(entries, LINES, "select with start, end or containing");
  }

  private static Block trace(EventCounts events) {
    return Section.of(
        "Trace events",
        Table.of(
            List.of("event", "count", "first", "last"),
            events.nanosByKind().entrySet(),
            each ->
                Table.Row.of(
                    each.getKey(),
                    String.valueOf(each.getValue().getCount()),
                    DisplayText.shortClock(each.getValue().getMin()),
                    DisplayText.shortClock(each.getValue().getMax()))));
  }

  private static long time(JsonNode arguments, String name, long defaultNanos, LastRun run) {
    if (!arguments.path(name).isTextual()) {
      return defaultNanos;
    }
    Duration time;
    try {
      time = Quantities.duration(arguments.get(name).asText());
    } catch (IllegalArgumentException e) {
      throw new BadInputException(name + ": " + e.getMessage());
    }
    Duration length = Duration.ofNanos(run.report().virtualNanos());
    if (time.compareTo(length) > 0) {
      throw new BadInputException(
          "%s: the run ended at %s; give an earlier time"
              .formatted(name, Quantities.duration(length)));
    }
    return time.toNanos();
  }
}
