package dev.skew.serve.cli.run;

import dev.skew.incidents.IncidentReport;
import dev.skew.incidents.analysis.ItemQuestions;
import dev.skew.incidents.analysis.PageReference;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.Shift;
import dev.skew.incidents.change.ItemFiles;
import dev.skew.kernel.text.YamlText;
import dev.skew.project.FilesUsed;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code skew import} that analyze a drafted or a given scenario. */
final class QuestionOptions {

  private static final String NEEDS_ALERT =
      "the check expects your rules to have each new alert, under a name of its own";
  private static final String NEEDS_RULES =
      "if they have other alerts, save it again with --rules, so that those cannot stand in for a new one";

  @Option(
      names = "--what-if",
      paramLabel = "ITEM",
      description =
          "Compare the replay with an action item, such as 'pool web=50', 'set KEY=VALUE', 'rules FILE' or 'at +2m chaos COMMAND'. Repeatable.")
  private List<String> items = new ArrayList<>();

  @Option(
      names = "--what-helps",
      description =
          "Try changes to the settings that bear on the cause, and rank the changes that "
              + "reduce the impact.")
  private boolean findsHelp;

  @Option(
      names = "--suggest-items",
      description = "List action items that fit the cause and the affected service.")
  private boolean suggestsItems;

  @Option(
      names = "--save-check",
      paramLabel = "FILE",
      description = "Write the replay with all action items as a regression check for skew run.")
  private @Nullable Path check;

  @Option(
      names = "--check-rules",
      description = "Check whether your --rules would have paged sooner.")
  private boolean checksRules;

  @Option(
      names = "--first-page",
      paramLabel = "ROW",
      description =
          "Row of the page that --check-rules and new alerts are compared with, such as row-3, or none for the built-in rules (default: the first page in the timeline).")
  private @Nullable String firstPage;

  @Option(
      names = "--shift",
      paramLabel = "DURATION",
      description =
          "Compare the replay with a response that comes this much sooner, such as 10m; -5m is later.")
  private @Nullable String shift;

  @Option(
      names = "--move",
      paramLabel = "ID",
      description =
          "Change that --shift moves, such as 0-end. Repeatable (default: the actions and repairs from the first page on).")
  private List<String> changes = new ArrayList<>();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write an HTML report with charts of the replay, the recorded incident and all "
              + "results.")
  private @Nullable Path page;

  Questions questions() {
    PageReference reference = PageReference.parse(firstPage);
    return new Questions(
        page != null,
        Shift.parse(shift, changes.isEmpty() ? null : changes),
        new ItemQuestions(
            ItemQuestions.parse(items, QuestionOptions::read),
            findsHelp,
            check != null,
            suggestsItems,
            reference),
        checksRules ? Optional.of(reference) : Optional.empty());
  }

  private static String read(ItemFiles.Kind kind, String name) {
    Path file = Path.of(name);
    return switch (kind) {
      case SYSTEM -> InputFiles.scenarioText(file);
      case RULES -> InputFiles.ruleText(file);
      case ROUTING -> InputFiles.routingText(file);
    };
  }

  boolean savesCheckWithoutItems() {
    return check != null && items.isEmpty() && !findsHelp;
  }

  List<Path> files() {
    return Stream.concat(Stream.ofNullable(check), Stream.ofNullable(page)).toList();
  }

  /**
   * Writes the {@link #files}.
   *
   * @param runOptions the options with which {@code skew run} repeats the replay, each after a
   *     space
   * @param hasRules whether they name the team's rules
   */
  void write(
      IncidentReport report,
      FilesUsed files,
      String runOptions,
      boolean hasRules,
      Console console) {
    if (check != null) {
      boolean addsAlerts = questions().items().newAlerts() > 0;
      String rules = addsAlerts && !hasRules ? " --rules FILE" : "";
      String command = "skew run " + DisplayText.quoted(check.toString()) + runOptions + rules;
      OutputFile.replace(
          check, YamlText.comment(command) + report.answers().regressionCheck().orElseThrow());
      console.note("wrote the check; in CI, run: " + command);
      if (addsAlerts) {
        console.note(hasRules ? NEEDS_ALERT : NEEDS_ALERT + "; " + NEEDS_RULES);
      }
    }
    if (page != null) {
      OutputFile.replace(page, HtmlWriter.page(files.addTo(report.page())));
      console.note("wrote the report to " + page);
    }
  }
}
