package dev.skew.incidents.report;

import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.fit.CauseTrials.Trial;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.runs.result.DisplayText;
import java.nio.file.Path;
import java.util.List;

/** Reports what a draft suggests and assumes. */
public record DraftText(TextOutput out) {
  private static final int CAUSE_DESCRIPTION_COLUMN = 44;

  private static final int MAX_STEPS = 50;

  public void trials(List<Trial> trials) {
    for (int i = 0; i < trials.size(); i++) {
      Trial each = trials.get(i);
      out.quote(
          "  %s%s: %s"
              .formatted(
                  trials.size() == 1 ? "" : (i + 1) + ". ", each.cause(), each.description()));
      out.prose("     %s (%s)".formatted(each.summary(), each.result()));
    }
  }

  private void causes(DraftReport report) {
    List<Draft.Proposal> untried = report.untriedCauses();
    if (!report.trials().isEmpty()) {
      out.paragraph(out.emphasize(Paint.STRONG, "Causes that were tried"));
      trials(report.trials());
    }
    if (!untried.isEmpty()) {
      out.paragraph(
          out.emphasize(Paint.STRONG, "Possible causes")
              + (report.listsAllCauses() ? "" : " (--causes tries them, and lists all)"));
      for (Draft.Proposal each : untried) {
        String start = "  %-28s %-12s ".formatted(each.name(), each.component());
        LineWrap.lines(start + each.description(), LineWrap.COLUMNS, CAUSE_DESCRIPTION_COLUMN)
            .forEach(out::println);
      }
      out.quote("  For another component, add a hyphen and its name.");
    }
  }

  /** Names no fault, because the reader may be the trainee. */
  public void drill(Path file) {
    out.quote(
        "Wrote " + file + ". Its timeline gives the cause away, so trainees should not open it.");
    out.quote(
        "Score a response with: skew drill "
            + DisplayText.quoted(file.toString())
            + " --script FILE");
  }

  void scenario(DraftReport report) {
    Draft draft = report.draft();
    Timeline timeline = report.content().timeline();
    impact(draft);
    List<Draft.Step> commands = report.stepsWithCommand();
    for (Draft.Step step : commands.subList(0, Math.min(commands.size(), MAX_STEPS))) {
      Row row = timeline.rows().get(step.row());
      String message = row.message().lines().findFirst().orElse("");
      out.quote(
          "%-7s %s:%d  %s".formatted(Draft.entryId(step.row()), row.file(), row.line(), message));
      out.quote("        %-9s %s".formatted(DraftReport.origin(step), step.command()));
      if (!step.reason().isEmpty()) {
        out.prose("        %-9s %s".formatted("", step.reason()));
      }
    }
    if (commands.size() > MAX_STEPS) {
      out.quote((commands.size() - MAX_STEPS) + " more rows have commands; see the file.");
    }
    if (!draft.warnings().isEmpty()) {
      out.println((commands.isEmpty() ? "" : "\n") + out.emphasize(Paint.STRONG, "Assumptions"));
      draft.warnings().forEach(warning -> out.prose("  - " + warning));
    }
    causes(report);
  }

  private void impact(Draft draft) {
    List<FactSummary> known =
        draft.facts().stream().filter(each -> !each.value().isEmpty()).toList();
    if (known.isEmpty()) {
      return;
    }
    out.println(out.emphasize(Paint.STRONG, "Impact"));
    for (FactSummary fact : known) {
      out.quote(
          "  %-9s %s (%s)".formatted(fact.topic().label(), fact.value(), fact.status().label()));
      if (!fact.place().isEmpty()) {
        out.prose("  %-9s %s  %s".formatted("", fact.place(), fact.sentence()));
      }
    }
    draft.impactCommand().ifPresent(command -> out.quote("  %-9s %s".formatted("replay", command)));
    out.quote("");
  }
}
