package dev.skew.serve.cli.query;

import dev.skew.observe.dashboard.Trend;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.RecordingFile;
import dev.skew.serve.cli.input.RunSelection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --before} option, which selects earlier runs for comparison. */
final class EarlierRuns {

  /** More columns do not fit on a screen. */
  private static final int MAX_RUNS = 12;

  @Option(
      names = "--before",
      paramLabel = "RUN",
      description =
          "Earlier runs to compare with in standup and truth-audit: a recording, or seeds of the same"
              + " scenario such as 4 or 1..4. Repeatable, oldest first.")
  private List<String> runs = List.of();

  private boolean diverged;

  /** Whether the replay of one of the recordings diverged. */
  boolean hasDiverged() {
    return diverged;
  }

  boolean isSpecified() {
    return !runs.isEmpty();
  }

  /** Simulates each earlier run up to the selected time. */
  List<Trend.Run> simulate(
      RunRequest run, RunSelection selection, Services services, Console console) {
    List<Trend.Run> results = new ArrayList<>();
    for (Map.Entry<String, InputRun> each :
        requests(run, selection, services, console).entrySet()) {
      InputRun input = each.getValue().monitoredLike(run.scenario());
      Monitoring monitoring = new Monitoring(input.request(), List.of());
      long atNanos = RunSelection.observe(input, monitoring, services, console);
      diverged |= input.reportDivergence(services, console);
      results.add(
          new Trend.Run(
              each.getKey(),
              Trend.figures(
                  monitoring.dashboards(), monitoring.series(), monitoring.millisAt(atNanos))));
    }
    return results;
  }

  private Map<String, InputRun> requests(
      RunRequest run, RunSelection selection, Services services, Console console) {
    Map<String, InputRun> requests = new LinkedHashMap<>();
    for (String each : runs) {
      if (each.matches("-?\\d+(\\.\\.-?\\d+)?")) {
        SeedRange seeds = seeds(each);
        for (long seed = seeds.first(); seed <= seeds.last(); seed++) {
          requests.put(
              "seed " + seed,
              new InputRun(new RunRequest(run.scenario(), seed, List.of(), run.untilNanos())));
        }
      } else {
        RecordingFile recorded = RecordingFile.read(Path.of(each));
        requests.put(
            String.valueOf(Path.of(each).getFileName()),
            selection.untilSelectedTime(recorded.open(services, console)));
      }
    }
    return requests;
  }

  private static SeedRange seeds(String text) {
    SeedRange seeds;
    try {
      seeds = SeedRange.parse(text.contains("..") ? text : text + ".." + text);
    } catch (TypeConversionException e) {
      throw new BadInputException("--before: " + e.getMessage());
    }
    if (seeds.count() > MAX_RUNS) {
      throw new BadInputException(
          "--before: at most %d runs can be compared, got %s".formatted(MAX_RUNS, text));
    }
    return seeds;
  }
}
