package dev.skew.serve.cli.run;

import dev.skew.incidents.source.IncidentContent;
import dev.skew.incidents.source.MetricsSelection;
import dev.skew.rehearse.incident.fit.Fitter;
import dev.skew.rehearse.incident.metrics.MetricsDump;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.MatchOption;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.HistoryConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code skew import} that select an incident's metrics. */
final class MetricsOptions {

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
      description = "Read the metrics from this Prometheus-compatible server instead of a file.")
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
      description =
          "Ignore series whose LABEL does not match, as in cluster=prod. Series without the "
              + "label are kept. Repeatable.")
  private List<String> matches = new ArrayList<>();

  @Option(
      names = "--fit-runs",
      paramLabel = "N",
      description =
          "Maximum number of simulations to fit the draft to the metrics; 1 only compares (default: "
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
    return isGiven;
  }

  @Nullable Integer fitRuns() {
    return runs;
  }

  /** Reads the metrics, and adds their analysis on the scenario on which the faults are to run. */
  IncidentContent addTo(
      IncidentContent content, @Nullable Scenario system, TimelineInput input, Console console) {
    MetricsSelection selection = new MetricsSelection(from, to, MatchOption.parse(matches));
    try {
      console.live("reading metrics");
      RecordedMetrics metrics =
          url == null
              ? selection.applyTo(load(files, input))
              : selection.download(
                  connection.client(url, System.getenv(), console),
                  content.timeline(),
                  Instant.now(),
                  MemoryLimit.ofHeap(),
                  console::warn);
      return content.withMetrics(metrics, system);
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
}
