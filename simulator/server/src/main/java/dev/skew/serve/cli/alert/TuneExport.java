package dev.skew.serve.cli.alert;

import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.reproduce.HistoryExport;
import dev.skew.alerts.reproduce.MistakeExport;
import dev.skew.rehearse.meter.Sentences;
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

/** Exports plans, and tests of mistakes and of history that run without Skew. */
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

  /**
   * Writes the tests of a tuning.
   *
   * @param written the result of {@code --write}, which the tests of history then load
   */
  void write(
      TuneReport report,
      RuleFiles rules,
      Optional<RuleFiles> written,
      SimulationRunner runner,
      Console console) {
    HistoryExport.Version version =
        written.isPresent() ? HistoryExport.Version.RECOMMENDED : HistoryExport.Version.CURRENT;
    List<HistoryExport> history = HistoryExport.allOf(report.tuning(), version);
    List<MistakeExport> mistakes = MistakeExport.allOf(report);
    if (!history.isEmpty()) {
      writeHistoryTests(history, written.orElse(rules), console);
    } else if (mistakes.isEmpty()) {
      console.err().println("no missed faults or false positives to export to " + directory);
    }
    writeMistakes(mistakes, runner, rules, console);
  }

  private void writeMistakes(
      List<MistakeExport> mistakes, SimulationRunner runner, RuleFiles rules, Console console) {

    for (MistakeExport each : mistakes) {
      each.writeTo(new LocalFiles(directory, rules), runner);
      for (String file : List.of(each.testFile(), each.seriesFile())) {
        console.err().println(each.description() + ": written to " + directory.resolve(file));
      }
    }
  }

  /** Writes a file of tests for each rule, and says which tests are missing. */
  private void writeHistoryTests(List<HistoryExport> exports, RuleFiles rules, Console console) {

    RuleFiles.TestedFiles files = rules.prepareForTest(directory.resolve("history.tests.yml"));
    if (!rules.areLoadableByPromtool()) {
      console.note(
          "promtool cannot load the rules as they are, so the tests load a copy: "
              + directory.resolve(files.names().get(0)));
    }
    for (HistoryExport each : exports) {
      HistoryExport.Result result = each.tests(files.groups(), files.names());
      if (result.text().isPresent()) {
        Path file = directory.resolve(each.fileName());
        OutputFile.replace(file, result.text().get());
        console
            .err()
            .println(
                "%s: %s written to %s"
                    .formatted(each.name(), Sentences.count(result.tests(), "test"), file));
      }
      result.omissions().forEach(console::note);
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
