package dev.skew.history.load;

import dev.skew.history.backtest.EvaluationSettings;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.MissingData;
import dev.skew.history.backtest.ReadPlan;
import dev.skew.monitoring.api.ServerSettings;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.OptionStyle;
import java.util.List;
import java.util.Optional;

/**
 * Reads the history of a request in two steps. The settings of the source come first, because they
 * decide how rules are parsed, and the rules then decide which series are loaded.
 */
public record HistoryReader(
    HistoryRequest request, EvaluationSettings settings, JobContext context) {

  /** A timestamp this many times the present one was written in milliseconds, not seconds. */
  private static final int IMPLAUSIBLE_TIME_FACTOR = 100;

  /** Connects to the source, and takes from it the settings that the user has not chosen. */
  public static HistoryReader open(
      HistoryRequest request,
      Optional<Mode> mode,
      Optional<Long> intervalMillis,
      JobContext context) {
    request.requireValidTimes(context.now());
    ServerSettings reported = ServerSettings.UNKNOWN;
    if (request.source() instanceof HistorySource.Server server) {
      context.observer().onActivity("connecting");
      reported = ServerSettings.read(server.client());
      if (mode.or(reported::mode).isEmpty()) {
        context
            .observer()
            .note(
                "the server reports no Prometheus version; assuming 3 (set it with %s)"
                    .formatted(request.style().name("profile")));
      }
    }
    EvaluationSettings defaults = EvaluationSettings.DEFAULT;
    EvaluationSettings settings =
        new EvaluationSettings(
            mode.or(reported::mode).orElse(defaults.mode()),
            intervalMillis.or(reported::intervalMillis).orElse(defaults.intervalMillis()),
            reported.lookbackMillis().orElse(defaults.lookbackMillis()),
            reported.externalLabels(),
            !request.usesRecorded());
    return new HistoryReader(request, settings, context);
  }

  /** Adds those of some external labels that the source does not report. */
  public HistoryReader withDefaultLabels(Labels defaults) {
    return new HistoryReader(request, settings.withDefaultLabels(defaults), context);
  }

  /** Loads what the rules read, and passes the warnings about it to the observer. */
  public History read(List<RuleGroup> groups) {
    request.incidents().warnings().forEach(context.observer()::warn);
    request.incidents().notes().forEach(context.observer()::note);
    History history =
        request.source() instanceof HistorySource.Server server
            ? download(server, groups)
            : readFiles((HistoryFiles) request.source(), groups);
    history.warnings().forEach(context.observer()::warn);
    for (TimeRange each : history.excluded().list()) {
      if (TimeRanges.of(each).intersect(history.range()).isEmpty()) {
        context.observer().note("the excluded window " + each + " is outside the range");
      }
    }
    return history;
  }

  private void report(String progress) {
    context.observer().stopIfCanceled();
    context.observer().onLoading(progress);
  }

  private History download(HistorySource.Server server, List<RuleGroup> groups) {
    return new HistoryLoader(server, settings, context.memory(), context.now(), this::report)
        .load(groups, request.serverRange(context.now()))
        .with(request.incidentsAt(HistoryRequest.wholeSecondMillis(context.now())));
  }

  private History readFiles(HistoryFiles files, List<RuleGroup> groups) {
    String name = files.name();
    FileLoader loader = new FileLoader(files, request.localZone(), context.memory(), this::report);
    TimeSeriesStore store = loader.load();
    TimeRange sampled =
        new TimeRange(store.oldestMillis().orElse(0), store.newestMillis().orElse(0));
    if (sampled.millis() == 0) {
      throw new BadInputException(
          name + ": no history; expected samples with at least two different timestamps");
    }
    if (sampled.toMillis() > IMPLAUSIBLE_TIME_FACTOR * context.now().toEpochMilli()) {
      throw new BadInputException(
          name + ": the timestamps look like milliseconds; OpenMetrics timestamps are in seconds");
    }
    TimeRange range = request.dumpRange(sampled);
    if (TimeRanges.of(sampled).intersect(range).isEmpty()) {
      OptionStyle style = request.style();
      throw new BadInputException(
          "%s: no samples from %s; choose %s and %s within %s"
              .formatted(name, range, style.name("from"), style.name("to"), sampled));
    }
    List<String> warnings = loader.warnings(request, new ReadPlan(groups, range, settings).reads());
    return History.ofDump(name, store, range, settings, context.memory())
        .lacking(new MissingData(List.of(), List.of(), loader.histograms()))
        .withDoubts(warnings, loader.isPartial() ? TimeRanges.of(range) : TimeRanges.NONE)
        .with(request.incidentsAt(sampled.toMillis()));
  }
}
