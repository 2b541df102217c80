package dev.skew.serve.cli.query;

import dev.skew.observe.dashboard.Trend;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.RecordingFile;
import dev.skew.serve.cli.input.WhichRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Runs with which another one is compared. */
final class EarlierRuns {

  /** More columns do not fit on a screen. */
  private static final int MOST = 12;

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

  boolean areNamed() {
    return !runs.isEmpty();
  }

  /** Lives through all of them, up to the instant at which the run is looked at. */
  List<Trend.Run> live(RunRequest run, WhichRun which, Services services, Console console)
      throws BadInputException {
    List<Trend.Run> lived = new ArrayList<>();
    for (Map.Entry<String, InputRun> each : requests(run, which, services, console).entrySet()) {
      InputRun input = each.getValue().withProfile(run.scenario().monitoring());
      Monitoring monitoring = new Monitoring(input.request(), List.of());
      long atNanos = WhichRun.observe(input, monitoring, services, console);
      diverged |= input.reportDivergence(services, console);
      lived.add(
          new Trend.Run(
              each.getKey(),
              Trend.figures(
                  monitoring.dashboards(), monitoring.series(), monitoring.millisAt(atNanos))));
    }
    return lived;
  }

  private Map<String, InputRun> requests(
      RunRequest run, WhichRun which, Services services, Console console) throws BadInputException {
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
            which.upToItsInstant(recorded.open(services, console)));
      }
    }
    return requests;
  }

  private static SeedRange seeds(String text) throws BadInputException {
    SeedRange seeds;
    try {
      seeds = SeedRange.parse(text.contains("..") ? text : text + ".." + text);
    } catch (TypeConversionException e) {
      throw new BadInputException("--before: " + e.getMessage());
    }
    if (seeds.count() > MOST) {
      throw new BadInputException(
          "--before: at most %d runs can be compared, got %s".formatted(MOST, text));
    }
    return seeds;
  }
}
