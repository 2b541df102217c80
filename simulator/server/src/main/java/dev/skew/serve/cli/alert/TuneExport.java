package dev.skew.serve.cli.alert;

import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.reproduce.MistakeExport;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.RuleFiles;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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

  void write(
      List<MistakeExport> mistakes, SimulationRunner runner, RuleFiles rules, Console console) {
    if (mistakes.isEmpty()) {
      console.err().println("no missed faults or false positives to export to " + directory);
    }
    for (MistakeExport each : mistakes) {
      each.writeTo(new LocalFiles(directory, rules), runner);
      for (String file : List.of(each.testFile(), each.seriesFile())) {
        console.err().println(each.description() + ": written to " + directory.resolve(file));
      }
    }
  }

  /** A directory whose tests refer to the user's own rule files, where promtool can load them. */
  private record LocalFiles(Path directory, RuleFiles rules) implements MistakeExport.Destination {
    @Override
    public void write(String fileName, OutputFile.Contents contents) {
      OutputFile.replace(directory.resolve(fileName), contents);
    }

    @Override
    public void writeTest(String fileName, String testName, Monitoring run) {
      rules.writeTest(
          run.scrapedRun(testName), directory.resolve(fileName), run.builtInQueries()::adapt);
    }
  }
}
