package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.incidents.Dialog;
import dev.skew.incidents.IncidentJob;
import dev.skew.incidents.IncidentReport;
import dev.skew.incidents.IncidentRequest;
import dev.skew.incidents.RunOrigin;
import dev.skew.incidents.Subject;
import dev.skew.incidents.analysis.ItemQuestions;
import dev.skew.incidents.analysis.PageReference;
import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.TeamMonitoring;
import dev.skew.incidents.change.ItemFiles;
import dev.skew.incidents.document.Edits;
import dev.skew.incidents.report.AnswerSections;
import dev.skew.incidents.source.NamedFile;
import dev.skew.kernel.text.Opening;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.agent.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tools {@code check} and {@code try_item}. */
record IncidentTools(Workspace workspace, LimitedRunner runner) {

  List<Tool> tools() {
    return List.of(
        Tool.of(
            IncidentTools.class,
            "check",
            arguments -> reply(workspace.read(arguments), Questions.NONE)),
        Tool.of(
            IncidentTools.class,
            "try_item",
            arguments -> reply(workspace.read(arguments), items(arguments))));
  }

  private String reply(Replay replay, Questions questions) {
    IncidentReport report = run(replay, questions);
    List<String> warnings = new ArrayList<>(replay.warnings());
    report.comparison().ifPresent(each -> warnings.addAll(each.caveats()));
    return TerminalWriter.text(brief(report)) + Workspace.warnings(warnings);
  }

  /**
   * Without the next steps, which are options of the command line. The verdicts on items name the
   * steps that change, so they need no table of all steps.
   */
  private static Document brief(IncidentReport report) {
    Document full = report.results(Optional.empty(), "");
    Opening opening = new Opening();
    full.opening().results().forEach(each -> opening.result(each.text()));
    full.opening().actions().stream()
        .filter(Opening.Action::isFix)
        .forEach(each -> opening.fix(each.text()));
    List<Block> blocks =
        report
            .analyzed()
            .map(each -> new AnswerSections(each, report.answers()).all())
            .orElse(full.blocks());
    return new Document(full.title(), opening, blocks);
  }

  private static Questions items(JsonNode arguments) {
    List<String> items = arguments.get("items").valueStream().map(JsonNode::asText).toList();
    List<NamedFile> files =
        arguments
            .path("files")
            .propertyStream()
            .map(each -> NamedFile.of(each.getKey(), each.getValue().asText()))
            .toList();
    return Questions.of(
        new ItemQuestions(
            ItemQuestions.parse(items, ItemFiles.of(files)),
            /* findsHelp= */ false,
            /* savesCheck= */ false,
            /* suggests= */ false,
            new PageReference.Recorded()));
  }

  private IncidentReport run(Replay replay, Questions questions) {
    Subject subject =
        Subject.OnRun.ofStory(Edits.NONE, replay.run(), new RunOrigin.OfScenario(replay.text()));
    var origin = TeamMonitoring.Origin.of(replay.hasOwnRules(), /* isCustomized= */ false);
    IncidentRequest request =
        new IncidentRequest(
            subject,
            questions,
            scenario -> new TeamMonitoring(scenario, replay.alerting(), origin, List.of()),
            replay.run().seed());
    IncidentJob job =
        new IncidentJob(
            text -> ScenarioFile.parse("scenario", text, null),
            changed -> runner.rejectionReason(changed, replay.alerting().rules()),
            Dialog.NONE);
    return job.run(request, runner);
  }
}
