package dev.skew.serve.cli.alert;

import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.Trial;
import dev.skew.rehearse.tune.Tuning;
import dev.skew.rehearse.tune.TuningPlan;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.Export;
import dev.skew.serve.cli.input.InputFiles;
import dev.skew.serve.cli.input.RuleFiles;
import dev.skew.serve.result.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes what rules did wrong, so that it can be seen again without this program. */
record TuneExport(Path folder) {

  /** Before the runs, so that a bad path costs nothing. */
  static TuneExport into(Path folder) throws BadInputException {
    try {
      Files.createDirectories(folder);
      return new TuneExport(folder);
    } catch (IOException e) {
      throw new BadInputException(
          folder + ": cannot create directory: " + InputFiles.reason(folder, e));
    }
  }

  /** Each scenario of a plan, and under {@code faults} one for each fault on its own. */
  void write(TuningPlan plan, Console console) throws BadInputException {
    Path single = into(folder.resolve("faults")).folder();
    for (PlannedScenario each : plan.scenarios()) {
      Path file = folder.resolve(each.name() + ".yaml");
      write(file, each.text());
      for (PlannedFault fault : each.faults()) {
        write(single.resolve(fault.name() + ".yaml"), each.withFaults(List.of(fault)).text());
      }
      console
          .err()
          .println(
              "plan written; use it with --per-entry --scenario " + Words.quoted(file.toString()));
    }
  }

  static void write(Path file, String text) throws BadInputException {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new BadInputException(file + ": " + InputFiles.reason(file, e));
    }
  }

  /** A test for promtool and the telemetry of each mistake. */
  void write(Tuning tuning, SimulationRunner runner, RuleFiles rules, Console console)
      throws BadInputException {
    if (tuning.mistakes().isEmpty()) {
      console.err().println("no missed faults or false positives to export to " + folder);
    }

    Set<List<String>> written = new HashSet<>();
    for (Tuning.Mistake each : tuning.mistakes()) {
      Trial trial = each.trial();
      if (!written.add(List.of(trial.scenario().name(), trial.label()))) {
        continue; // the first of each kind is enough to learn from
      }
      Monitoring monitoring = trial.monitoring();
      runner.run(trial.request(), monitoring);
      String name =
          "%s-%d-%s"
              .formatted(
                  trial.scenario().name(), each.seed(), trial.label().replaceAll("[^\\w-]+", "-"));
      for (Export.Form form : List.of(Export.Form.PROMTOOL, Export.Form.OPENMETRICS)) {
        Path file = folder.resolve(form.fileName(name));
        new Export(form, Optional.of(file)).write(monitoring, rules, name);
        console.err().println("%s: written to %s".formatted(each.what(), file));
      }
    }
  }
}
