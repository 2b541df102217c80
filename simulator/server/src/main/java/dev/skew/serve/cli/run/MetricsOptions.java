package dev.skew.serve.cli.run;

import dev.skew.alerts.backtest.MemoryLimit;
import dev.skew.alerts.backtest.TimeRange;
import dev.skew.alerts.history.HistoryTime;
import dev.skew.alerts.history.MetricsDownload;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.incident.metrics.MetricsException;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.MatchOption;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.HistoryConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code skew import} that select an incident's metrics. */
final class MetricsOptions {
  /** The detectors need normal operation before the first row, and the recovery after the last. */
  private static final long MARGIN_MILLIS = Duration.ofMinutes(15).toMillis();

  private static final long DEFAULT_RANGE_MILLIS = Duration.ofHours(1).toMillis();
  private static final int MAX_RUNS = 1000;

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description =
          "Find the system and its faults in metrics: CSV of Grafana or a spreadsheet, OpenMetrics"
              + " with timestamps, or JSON of the Prometheus query API, optionally gzipped. Repeatable.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description = "Read the metrics from this Prometheus-compatible server instead.")
  private @Nullable String url;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Start of the metrics: RFC 3339, a Unix timestamp, or relative, such as now-2h (default:"
              + " the whole file; for a server, 15m before the timeline, or 1h before --to).")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End of the metrics (default for a server: 15m after the timeline, or now).")
  private @Nullable String to;

  @Option(
      names = "--match",
      paramLabel = "LABEL=REGEX",
      description = "Ignore series that have this label with another value. Repeatable.")
  private List<String> matches = new ArrayList<>();

  @Option(
      names = "--fit-runs",
      paramLabel = "N",
      description =
          "Maximum number of simulations for fitting; 1 only compares (default: "
              + Fitter.DEFAULT_RUNS
              + ").")
  private @Nullable Integer runs;

  @Mixin private HistoryConnection connection = new HistoryConnection();

  void addFiles(List<Path> dumps) {
    files.addAll(dumps);
  }

  /** Validates the options, and returns whether they name a source of metrics. */
  boolean isGiven() {
    boolean isGiven = url != null || !files.isEmpty();
    if (url != null && !files.isEmpty()) {
      throw new BadInputException("--prometheus and --metrics cannot be combined; use one");
    }
    if (url == null && connection.isGiven()) {
      throw new BadInputException("authentication and connection options require --prometheus URL");
    }
    if (!isGiven && (from != null || to != null || runs != null || !matches.isEmpty())) {
      throw new BadInputException(
          "--from, --to, --match and --fit-runs require --metrics FILE or --prometheus URL");
    }
    if (runs != null && (runs < 1 || runs > MAX_RUNS)) {
      throw new BadInputException("--fit-runs: expected 1 to " + MAX_RUNS + ", got " + runs);
    }
    return isGiven;
  }

  /**
   * Loads and analyzes the metrics.
   *
   * @param first the time of the timeline's first row, if there is one
   * @param last the time of its last row
   * @param own the scenario on which the faults are to run
   */
  Analysis analyze(
      @Nullable Instant first,
      @Nullable Instant last,
      @Nullable Scenario own,
      TimelineInput input,
      Console console) {
    List<LabelMatcher> matchers = MatchOption.parse(matches);
    try {
      console.live("reading metrics");
      RecordedMetrics metrics =
          url == null
              ? readFiles(input)
              : download(url, serverRange(first, last), matchers, console);
      for (LabelMatcher each : matchers) {
        metrics = metrics.matching(each);
      }
      return Analysis.of(metrics, own);
    } catch (MetricsException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    } finally {
      console.clearLive();
    }
  }

  Fit fit(
      Analysis analysis, Function<List<Finding>, Scenario> scenario, long seed, Console console) {
    int maxRuns = runs == null ? Fitter.DEFAULT_RUNS : runs;
    int[] started = {0};
    try {
      return Fitter.fit(
          analysis,
          findings -> {
            console.live("fitting: run " + ++started[0] + " of at most " + maxRuns);
            return scenario.apply(findings);
          },
          seed,
          maxRuns);
    } finally {
      console.clearLive();
    }
  }

  static RecordedMetrics load(List<Path> dumps, TimelineInput input) {
    MemoryLimit memory = MemoryLimit.ofHeap();
    MetricsDump dump =
        new MetricsDump(used -> memory.require(used, "--metrics"))
            .assuming(input.zone(), input.date());
    for (Path file : dumps) {
      try (InputStream content = Files.newInputStream(file)) {
        dump.add(file.toString(), content);
      } catch (IOException e) {
        throw new BadInputException(file + ": " + InputFiles.reason(file, e));
      }
    }
    return dump.metrics();
  }

  private RecordedMetrics readFiles(TimelineInput input) {
    RecordedMetrics all = load(files, input);
    long now = all.toMillis();
    return all.between(
        from == null ? all.fromMillis() : HistoryTime.parse("--from", from, now),
        to == null ? now : HistoryTime.parse("--to", to, now));
  }

  private TimeRange serverRange(@Nullable Instant first, @Nullable Instant last) {
    long now = Instant.now().toEpochMilli();
    long defaultEnd = last == null ? now : last.toEpochMilli() + MARGIN_MILLIS;
    long end = Math.min(now, to == null ? defaultEnd : HistoryTime.parse("--to", to, now));
    long defaultStart =
        first == null ? end - DEFAULT_RANGE_MILLIS : first.toEpochMilli() - MARGIN_MILLIS;
    TimeRange range =
        new TimeRange(from == null ? defaultStart : HistoryTime.parse("--from", from, now), end);
    if (range.millis() <= 0) {
      throw new BadInputException("--from must be in the past and before --to, got " + range);
    }
    Analysis.requirePeriod("--prometheus", range.fromMillis(), range.toMillis());
    return range;
  }

  private RecordedMetrics download(
      String address, TimeRange range, List<LabelMatcher> matchers, Console console) {
    return MetricsDownload.load(
        connection.client(address, System.getenv(), console),
        matchers.stream().map(LabelMatcher::toString).toList(),
        range,
        MemoryLimit.ofHeap(),
        console::warn);
  }
}
