package dev.skew.serve.cli.alert;

import dev.skew.history.load.HistoryFiles;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.load.HistorySource;
import dev.skew.history.load.IncidentLines;
import dev.skew.incidents.source.IncidentTimes;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.FileParser;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.job.RunCache;
import dev.skew.serve.cache.CacheSpace;
import dev.skew.serve.cache.DiskCache;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.input.HistoryConnection;
import dev.skew.serve.cli.input.TimelineFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select recorded history, shared by {@code backtest} and {@code tune}. */
final class HistoryOptions {

  private static final long MAX_CACHE_BYTES = 2L << 30;

  @Option(
      names = "--prometheus",
      paramLabel = "URL",
      description =
          "Read history from this Prometheus-compatible server, including any path prefix.")
  private @Nullable String url;

  @Option(
      names = {"--history", "--openmetrics"},
      paramLabel = "FILE",
      description =
          "Read history from OpenMetrics, Grafana CSV, query JSON, a promtool dump or a"
              + " VictoriaMetrics export, optionally gzipped. Repeatable.")
  private List<Path> files = new ArrayList<>();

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
      names = "--zone",
      paramLabel = "ZONE",
      description = "Time zone of times that have none, such as Europe/Paris (default: UTC).")
  private @Nullable ZoneId zone;

  @Option(
      names = {"--incident", "--exclude"},
      paramLabel = "FROM..TO",
      description =
          "A known incident, whose alerts are not false positives:"
              + " FROM..TO [{matchers}] [maintenance] [# title]. Repeatable.")
  private List<String> exclude = new ArrayList<>();

  @Option(
      names = "--incidents",
      paramLabel = "FILE",
      description =
          "Known incidents: a list with one per line, a postmortem or export that skew import"
              + " reads, or a directory of them. Repeatable.")
  private List<Path> incidentFiles = new ArrayList<>();

  @Option(
      names = "--exclude-file",
      paramLabel = "FILE",
      description = "Like --incidents, but reads only a list with one incident per line.")
  private @Nullable Path excludeFile;

  @Option(
      names = "--use-recorded",
      description = "Read the stored output of recording rules instead of recomputing it.")
  private boolean usesRecorded;

  @Mixin private HistoryConnection connection = new HistoryConnection();

  boolean isGiven() {
    return url != null || !files.isEmpty();
  }

  /** Empty if no history was requested. */
  Optional<HistoryRequest> request(Console console, Services services, boolean skipsCache) {
    validate();
    return source(console, services.cacheDirectory().filter(each -> !skipsCache))
        .map(
            source ->
                new HistoryRequest(
                    source,
                    Optional.ofNullable(from),
                    Optional.ofNullable(to),
                    Optional.ofNullable(zone),
                    incidents(),
                    usesRecorded,
                    OptionStyle.FLAGS));
  }

  private Optional<HistorySource> source(Console console, Optional<Path> cacheOfRuns) {
    if (url == null) {
      return files.isEmpty() ? Optional.empty() : Optional.of(HistoryFiles.of(files));
    }
    RunCache cache =
        cacheOfRuns
            .map(runs -> new CacheSpace(runs.resolveSibling("history"), MAX_CACHE_BYTES))
            .map(space -> DiskCache.in(space).get())
            .orElse(RunCache.NONE);
    return Optional.of(
        new HistorySource.Server(connection.client(url, System.getenv(), console), cache));
  }

  private void validate() {
    if (url != null && !files.isEmpty()) {
      throw new BadInputException("--prometheus and --history cannot be combined; use one");
    }
    if (url == null && connection.isGiven()) {
      throw new BadInputException("authentication and connection options require --prometheus URL");
    }
    if (!isGiven()
        && (from != null
            || to != null
            || !exclude.isEmpty()
            || excludeFile != null
            || !incidentFiles.isEmpty()
            || zone != null
            || usesRecorded)) {
      throw new BadInputException(
          "--from, --to, --zone, --use-recorded and incidents require --prometheus URL or --history FILE");
    }
  }

  private HistoryRequest.Incidents incidents() {
    IncidentTimes times = new IncidentTimes(zone, Instant.now());
    exclude.forEach(each -> times.addLine(new HistoryRequest.KnownIncident("--incident", each)));
    if (excludeFile != null) {
      String text = InputFiles.text(excludeFile, "a list of incidents");
      IncidentLines.of(excludeFile.toString(), text).forEach(times::addLine);
    }
    for (Path each : incidentFiles) {
      times.addFiles(FileParser.parseInput(() -> TimelineFiles.read(List.of(each), null)));
    }
    return times.incidents();
  }
}
