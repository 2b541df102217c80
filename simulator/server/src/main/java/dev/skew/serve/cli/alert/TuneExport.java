package dev.skew.serve.cli.alert;

import dev.skew.alerts.advice.Tuning;
import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.trial.TuningTrial;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.RuleFiles;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.Export;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Exports plans, missed faults and false positives as files; the latter reproduce without Skew. */
record TuneExport(Path directory) {

  /** Called before the runs, so that a bad path fails fast. */
  static TuneExport into(Path directory) {
    try {
      Files.createDirectories(directory);
      return new TuneExport(directory);
    } catch (IOException e) {
      throw new BadInputException(
          directory + ": cannot create directory: " + InputFiles.reason(directory, e));
    }
  }

  /**
   * Each scenario of a plan, and under {@code faults} one for each fault on its own.
   *
   * @param ownProfile the user's {@code --profile} option, which the scenarios do not contain
   */
  void write(TuningPlan plan, String ownProfile, Console console) {
    Path single = into(directory.resolve("faults")).directory();
    Path profile = directory.resolve("profile.yml");
    Optional<String> names = plan.adoption().profileText(Optional.empty());
    names.ifPresent(text -> OutputFile.replace(profile, text));
    for (PlannedScenario each : plan.scenarios()) {
      Path file = directory.resolve(each.name() + ".yaml");
      OutputFile.replace(file, each.text());
      for (PlannedFault fault : each.faults()) {
        OutputFile.replace(
            single.resolve(fault.name() + ".yaml"), each.only(List.of(fault.name())).text());
      }
      String argument =
          DisplayText.quoted(file.toString())
              + (names.isEmpty()
                  ? ownProfile
                  : " --profile " + DisplayText.quoted(profile.toString()));
      console.err().println("plan written; use it with --per-entry --scenario " + argument);
    }
  }

  /** Writes a promtool test and the telemetry for each kind of detection error. */
  void write(
      Tuning tuning,
      Optional<TuningPlan> plan,
      SimulationRunner runner,
      RuleFiles rules,
      Console console)
      throws BadFileException {
    if (tuning.detectionErrors().isEmpty()) {
      console.err().println("no missed faults or false positives to export to " + directory);
    }

    Set<List<String>> written = new HashSet<>();
    for (Tuning.DetectionError each : tuning.detectionErrors()) {
      TuningTrial trial = each.trial();
      if (!written.add(List.of(trial.scenario().name(), trial.label()))) {
        continue; // the first of each kind is enough
      }
      Optional<String> profile = plan.flatMap(planned -> planned.profileFor(each, tuning));
      if (profile.isPresent()) {
        trial = trial.withProfile(MonitoringProfile.read("profile.yml", profile.get()));
      }
      Monitoring monitoring = trial.monitoring();
      runner.run(trial.request(), monitoring);
      String name =
          "%s-%d-%s"
              .formatted(
                  trial.scenario().name(), each.seed(), trial.label().replaceAll("[^\\w-]+", "-"));
      for (Export.Format form : List.of(Export.Format.PROMTOOL, Export.Format.OPENMETRICS)) {
        Path file = directory.resolve(form.fileName(name));
        new Export(form, Optional.of(file)).write(monitoring, rules, name);
        console.err().println("%s: written to %s".formatted(each.description(), file));
      }
    }
  }
}
