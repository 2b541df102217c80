package dev.skew.serve.cli.alert;

import dev.skew.alerts.context.OptionStyle;
import dev.skew.alerts.history.HistoryRequest;
import dev.skew.alerts.history.HistorySource;
import dev.skew.alerts.history.OpenMetricsDump;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.HistoryConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that select recorded history, shared by {@code backtest} and {@code tune}. */
final class HistoryOptions {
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

  boolean isGiven() {
    return url != null || file != null;
  }

  /** Empty if no history was requested. */
  Optional<HistoryRequest> request(Console console) {
    validate();
    return source(console)
        .map(
            source ->
                new HistoryRequest(
                    source,
                    Optional.ofNullable(from),
                    Optional.ofNullable(to),
                    incidents(),
                    usesRecorded,
                    OptionStyle.FLAGS));
  }

  private Optional<HistorySource> source(Console console) {
    return url == null
        ? Optional.ofNullable(file).map(OpenMetricsDump::ofFile)
        : Optional.of(new HistorySource.Server(connection.client(url, System.getenv(), console)));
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

  private List<HistoryRequest.KnownIncident> incidents() {
    List<HistoryRequest.KnownIncident> windows = new ArrayList<>();
    for (String each : exclude) {
      windows.add(new HistoryRequest.KnownIncident("--exclude", each));
    }
    if (excludeFile != null) {
      List<String> lines = InputFiles.text(excludeFile, "a list of incidents").lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i).replaceAll("\uFEFF|#.*", "").strip();
        if (!line.isEmpty()) {
          windows.add(new HistoryRequest.KnownIncident(excludeFile + ":" + (i + 1), line));
        }
      }
    }
    return windows;
  }
}
