package dev.skew.incidents;

import dev.skew.incidents.analysis.Answers;
import dev.skew.incidents.analysis.Check;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.incidents.report.AnswersText;
import dev.skew.incidents.report.ComparisonReport;
import dev.skew.incidents.report.DraftReport;
import dev.skew.incidents.report.IncidentOpening;
import dev.skew.incidents.report.TextOutput;
import dev.skew.incidents.report.TimelineText;
import dev.skew.kernel.Checks;
import dev.skew.kernel.text.JsonObject;
import java.nio.file.Path;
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

  /** Takes the file to which the draft was written. Without one, only its metrics are described. */
  public void writeText(TextOutput out, Optional<Path> draftFile) {
    opening(draftFile).writeTo(out);
    out.println("");
    draft.ifPresent(each -> each.writeText(out, draftFile));
    comparison.ifPresent(each -> each.writeText(out));
    if (analyzed.isPresent()) {
      AnswersText text = new AnswersText(out, analyzed.get());
      if (comparison.isEmpty()) {
        answers.check().ifPresent(text::write);
        answers.check().map(Check::bases).ifPresent(new TimelineText(out)::writeBases);
      }
      text.write(answers);
    }
    comparison.ifPresent(each -> each.writeFooter(out));
  }

  private IncidentOpening opening(Optional<Path> draftFile) {
    IncidentOpening opening = new IncidentOpening();
    draft.ifPresent(each -> draftFile.ifPresent(file -> opening.draft(file, each)));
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
    IncidentDocument incident = document().orElseThrow();
    return answers.html(incident, IncidentOpening.ofPage(incident, answers));
  }
}
