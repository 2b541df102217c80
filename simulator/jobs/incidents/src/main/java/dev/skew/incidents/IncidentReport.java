package dev.skew.incidents;

import dev.skew.incidents.analysis.Answers;
import dev.skew.incidents.analysis.Check;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.incidents.report.AnswerSections;
import dev.skew.incidents.report.ComparisonReport;
import dev.skew.incidents.report.DraftReport;
import dev.skew.incidents.report.IncidentOpening;
import dev.skew.incidents.report.IncidentPage;
import dev.skew.incidents.report.TimelineSections;
import dev.skew.kernel.Checks;
import dev.skew.kernel.text.JsonObject;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.HtmlWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of an {@link IncidentRequest}.
 *
 * @param draft present if a scenario was drafted
 * @param comparison present if the timeline was compared with a run of the user's
 * @param analyzed the incident that the answers are about; empty if nothing was asked
 */
public record IncidentReport(
    Optional<DraftReport> draft,
    Optional<ComparisonReport> comparison,
    Optional<IncidentDocument> analyzed,
    Answers answers) {

  static final IncidentReport EMPTY =
      new IncidentReport(Optional.empty(), Optional.empty(), Optional.empty(), Answers.NONE);

  public IncidentReport {
    Checks.check(draft.isEmpty() || comparison.isEmpty(), "a scenario is either drafted or given");
  }

  public static IncidentReport of(IncidentDocument analyzed, Answers answers) {
    return new IncidentReport(Optional.empty(), Optional.empty(), Optional.of(analyzed), answers);
  }

  IncidentReport with(DraftReport drafted) {
    return new IncidentReport(Optional.of(drafted), comparison, analyzed, answers);
  }

  IncidentReport with(ComparisonReport compared) {
    return new IncidentReport(draft, Optional.of(compared), analyzed, answers);
  }

  /** The incident that was drafted or analyzed; empty after a comparison alone. */
  public Optional<IncidentDocument> document() {
    return analyzed.or(() -> draft.map(each -> each.incident().get().document()));
  }

  /** See {@code IncidentImport} in {@code openapi.yaml}. */
  public void writeJson(JsonObject json) {
    json.putUnlessEmpty("outcomes", answers.outcomes());
    draft.ifPresent(each -> each.writeJson(json));
    comparison.ifPresent(each -> each.writeJson(json));
    json.putIfPresent("incident", document());
    if (analyzed.isPresent()) {
      answers.write(json.putObject("analyses"));
    }
  }

  /**
   * What the request drafted, compared and answered.
   *
   * @param draftFile where the draft was written; without it, only its metrics and causes are shown
   * @param runOptions the options that give a run of the draft the monitoring that the import used
   */
  public Document results(Optional<Path> draftFile, String runOptions) {
    List<Block> blocks = new ArrayList<>();
    draft.ifPresent(each -> blocks.addAll(each.blocks(draftFile.isPresent())));
    if (comparison.isPresent()) {
      blocks.addAll(comparison.get().blocks());
    } else {
      answers.check().ifPresent(each -> blocks.addAll(TimelineSections.check(each)));
    }
    analyzed.ifPresent(each -> blocks.addAll(new AnswerSections(each, answers).all()));
    comparison.ifPresent(each -> blocks.addAll(each.footer()));
    return new Document("Incident", opening(draftFile, runOptions).build(), blocks);
  }

  private IncidentOpening opening(Optional<Path> draftFile, String runOptions) {
    IncidentOpening opening = new IncidentOpening();
    draft.ifPresent(each -> draftFile.ifPresent(file -> opening.draft(file, each, runOptions)));
    draft.filter(each -> each.listsAllCauses() && draftFile.isEmpty()).ifPresent(opening::causes);
    if (comparison.isPresent()) {
      comparison.get().check().ifPresentOrElse(opening::check, opening::unchecked);
    } else {
      answers.check().map(Check::comparison).ifPresent(opening::check);
    }
    draft.ifPresent(each -> opening.metrics(each, draftFile.isPresent()));
    if (analyzed.isPresent() || comparison.isPresent()) {
      opening.answers(answers);
    }
    return opening;
  }

  /** Requires a {@link #document}. */
  public String html() {
    return HtmlWriter.page(page());
  }

  /** The content of {@link #html}. */
  public Document page() {
    return new IncidentPage(document().orElseThrow(), answers).document();
  }
}
