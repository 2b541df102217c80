package dev.skew.serve.cli.alert;

import dev.skew.alerts.backtest.EvaluationSettings;
import dev.skew.alerts.backtest.History;
import dev.skew.alerts.backtest.MemoryLimit;
import dev.skew.alerts.backtest.TimeRange;
import dev.skew.alerts.backtest.TimeRanges;
import dev.skew.alerts.history.HistoryLoader;
import dev.skew.alerts.history.HistoryTime;
import dev.skew.alerts.history.PrometheusClient;
import dev.skew.alerts.history.ServerSettings;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.HistoryConnection;
import dev.skew.serve.cli.input.OpenMetricsFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select recorded history, shared by {@code backtest} and {@code tune}. */
final class HistoryOptions {
  private static final long DEFAULT_RANGE_MILLIS = Duration.ofDays(1).toMillis();

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description =
          "Read history from this Prometheus-compatible server, including any path prefix.")
  private @Nullable String url;

  @Option(
      names = "--openmetrics",
      paramLabel = "FILE",
      description = "Read history from an OpenMetrics file with timestamps, optionally gzipped.")
  private @Nullable Path file;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Start of the history: RFC 3339, a date, a Unix timestamp, or relative, such as"
              + " 7d or now-6h (default: one day before --to, or the start of the file).")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description = "End of the history (default: now; for a file, now is its last sample).")
  private @Nullable String to;

  @Option(
      names = "--exclude",
      paramLabel = "FROM..TO",
      description = "A known incident, whose alerts are not false positives. Repeatable.")
  private List<String> exclude = new ArrayList<>();

  @Option(
      names = "--exclude-file",
      paramLabel = "FILE",
      description = "Known incidents, one FROM..TO per line.")
  private @Nullable Path excludeFile;

  @Option(
      names = "--use-recorded",
      description = "Read the stored output of recording rules instead of recomputing it.")
  private boolean usesRecorded;

  @Mixin private HistoryConnection connection = new HistoryConnection();

  private final long nowMillis = Instant.now().getEpochSecond() * 1000;
  private @Nullable PrometheusClient client;
  private ServerSettings server = ServerSettings.UNKNOWN;

  boolean isGiven() {
    return url != null || file != null;
  }

  /** Validates the options, connects, and takes from the server the settings that are null. */
  EvaluationSettings settings(@Nullable Mode mode, @Nullable Long intervalMillis, Console console) {
    validate();
    if (url != null && client == null) {
      serverRange(); // Reports invalid times before connecting.
      client = connection.client(url, System.getenv(), console);
      console.live("connecting");
      server = ServerSettings.read(client);
      console.clearLive();
      if (mode == null && server.mode().isEmpty()) {
        console.note(
            "the server reports no Prometheus version; assuming 3 (set it with --profile)");
      }
    }
    EvaluationSettings defaults = EvaluationSettings.DEFAULT;
    return new EvaluationSettings(
        mode != null ? mode : server.mode().orElse(defaults.mode()),
        intervalMillis != null
            ? intervalMillis
            : server.intervalMillis().orElse(defaults.intervalMillis()),
        server.lookbackMillis().orElse(defaults.lookbackMillis()),
        server.externalLabels(),
        !usesRecorded);
  }

  private void validate() {
    if (url != null && file != null) {
      throw new BadInputException("--prometheus and --openmetrics cannot be combined; use one");
    }
    if (url == null && connection.isGiven()) {
      throw new BadInputException("authentication and connection options require --prometheus URL");
    }
    if (!isGiven()
        && (from != null
            || to != null
            || !exclude.isEmpty()
            || excludeFile != null
            || usesRecorded)) {
      throw new BadInputException(
          "--from, --to, --exclude and --use-recorded require --prometheus URL or --openmetrics FILE");
    }
  }

  /**
   * Loads what the rules read; empty if no history was requested.
   *
   * @param mode null to detect it from the server's version
   */
  Optional<History> load(List<RuleGroup> groups, @Nullable Mode mode, Console console) {
    EvaluationSettings settings = settings(mode, null, console);
    return isGiven() ? Optional.of(read(groups, settings, console)) : Optional.empty();
  }

  /** Loads history with the result of {@link #settings}, and prints its warnings. */
  History read(List<RuleGroup> groups, EvaluationSettings settings, Console console) {
    History history =
        file != null ? readFile(file, settings, console) : download(groups, settings, console);
    console.clearLive();
    history.warnings().forEach(console::warn);
    for (TimeRange each : history.excluded().list()) {
      if (TimeRanges.of(each).intersect(history.range()).isEmpty()) {
        console.note("the excluded window " + each + " is outside the range");
      }
    }
    return history;
  }

  private History download(List<RuleGroup> groups, EvaluationSettings settings, Console console) {
    TimeRanges incidents = incidents(nowMillis);
    return new HistoryLoader(
            Objects.requireNonNull(client),
            settings,
            MemoryLimit.ofHeap(),
            text -> console.live(text.length() < 80 ? text : text.substring(0, 78) + "…"))
        .load(groups, serverRange())
        .excluding(incidents);
  }

  private TimeRange serverRange() {
    long end =
        Math.min(nowMillis, to == null ? nowMillis : HistoryTime.parse("--to", to, nowMillis));
    long start =
        from == null ? end - DEFAULT_RANGE_MILLIS : HistoryTime.parse("--from", from, nowMillis);
    TimeRange range = new TimeRange(start, end);
    if (start < HistoryTime.EARLIEST_PLAUSIBLE_MILLIS) {
      throw new BadInputException(
          "--from: the range would be %s; write a duration as 7d and a date as 2026-11-02"
              .formatted(range));
    }
    if (start >= end) {
      throw new BadInputException("--from must be in the past and before --to, got " + range);
    }
    return range;
  }

  private History readFile(Path dump, EvaluationSettings settings, Console console) {
    console.live("reading " + dump.getFileName());
    MemoryLimit memory = MemoryLimit.ofHeap();
    TimeSeriesStore store = new OpenMetricsFile(dump).read(memory);
    TimeRange all = new TimeRange(store.oldestMillis().orElse(0), store.newestMillis().orElse(0));
    if (all.millis() == 0) {
      throw new BadInputException(
          dump + ": no history; expected samples with at least two different timestamps");
    }
    if (all.toMillis() > 100 * nowMillis) {
      throw new BadInputException(
          dump + ": the timestamps look like milliseconds; OpenMetrics timestamps are in seconds");
    }
    long now = all.toMillis();
    TimeRange range =
        new TimeRange(
            from == null ? all.fromMillis() : HistoryTime.parse("--from", from, now),
            to == null ? now : HistoryTime.parse("--to", to, now));
    if (TimeRanges.of(all).intersect(range).isEmpty()) {
      throw new BadInputException(
          dump + ": no samples from " + range + "; choose --from and --to within " + all);
    }
    return History.ofDump(dump.toString(), store, range, settings, memory)
        .excluding(incidents(now));
  }

  private TimeRanges incidents(long now) {
    List<TimeRange> windows = new ArrayList<>();
    for (String each : exclude) {
      windows.add(HistoryTime.range("--exclude", each, now));
    }
    if (excludeFile != null) {
      List<String> lines = InputFiles.text(excludeFile, "a list of incidents").lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i).replaceAll("\uFEFF|#.*", "").strip();
        if (!line.isEmpty()) {
          windows.add(HistoryTime.range(excludeFile + ":" + (i + 1), line, now));
        }
      }
    }
    return new TimeRanges(windows);
  }
}
