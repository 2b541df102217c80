package dev.skew.incidents.report;

import dev.skew.incidents.analysis.Answers;
import dev.skew.incidents.analysis.Check;
import dev.skew.incidents.analysis.ItemOutcome;
import dev.skew.incidents.analysis.RuleCheck;
import dev.skew.incidents.analysis.SuggestedSetting;
import dev.skew.incidents.analysis.WhatIf;
import dev.skew.incidents.document.IncidentDocument;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Units;
import dev.skew.runs.result.DisplayText;
import java.util.List;

/** Prints the answers about an incident. Charts are only in the JSON and the HTML page. */
public record AnswersText(TextOutput out, IncidentDocument incident) {

  public void write(Check check) {
    new TimelineText(out).write(check.comparison());
  }

  public void write(Answers answers) {
    answers.replay().ifPresent(replay -> warnings(replay.warnings()));
    answers
        .whatIf()
        .ifPresent(
            whatIf -> {
              if (answers.outcomes().isEmpty()) {
                shift(whatIf);
              } else {
                items(answers.outcomes());
              }
              warnings(whatIf.warnings());
            });
    answers.rules().ifPresent(this::rules);
    answers.suggestedSettings().filter(all -> !all.isEmpty()).ifPresent(this::settings);
    answers.suggestedItems().ifPresent(this::suggestions);
  }

  private void items(List<ItemOutcome> outcomes) {
    List<ItemOutcome> givenUp = outcomes.stream().filter(ItemOutcome::wasScreenedOut).toList();

    outcomes.stream().filter(each -> !each.wasScreenedOut()).forEach(this::outcome);
    if (!givenUp.isEmpty()) {
      out.paragraph("These did not help with one seed; --what-if gives a full verdict:");
      givenUp.forEach(each -> out.quote("  " + each.item()));
    }
    if (outcomes.stream().skip(1).anyMatch(each -> each.requests() != null)) {
      out.paragraph(
          "Figures are means over several seeds, and count simulated requests from the first fault on.");
    }
  }

  private void outcome(ItemOutcome each) {
    String rank = each.rank() == null ? "" : each.rank() + ". ";
    out.paragraph(
        (rank + each.item() + ": " + out.emphasize(Paint.STRONG, each.verdict())).strip());
    out.prose("  " + each.summary());
    if (!each.priceInWords().isEmpty()) {
      out.prose("  Price: " + each.priceInWords());
    }
  }

  private void settings(List<SuggestedSetting> settings) {
    heading("Settings on the path of the cause (--what-helps tries them all)");
    for (SuggestedSetting each : settings) {
      out.quote("  --what-if " + DisplayText.quoted(each.item()));
      out.prose("    " + each.meaning() + " " + each.price());
    }
  }

  private void shift(WhatIf whatIf) {
    heading("The shifted response");
    for (WhatIf.Move each : whatIf.moves()) {
      out.quote(
          "  Moved from %s to %s: %s (ID %s)"
              .formatted(
                  incident.time(each.from()),
                  incident.time(each.to()),
                  each.description(),
                  each.id()));
    }
    whatIf
        .notableMeasures()
        .forEach(each -> out.quote("  " + each.name() + ": " + each.describe()));
  }

  private void rules(RuleCheck check) {
    heading("Rules");
    Double recorded = check.recordedDelay();
    if (recorded != null && recorded > 0) {
      out.println(
          "  The recorded first page came "
              + Units.wholeSeconds(recorded)
              + " after the first fault.");
    }
    for (RuleCheck.Result rule : check.rules()) {
      Double delay = rule.delay();
      String when = delay == null ? "" : " " + Units.wholeSeconds(delay) + " after the first fault";
      out.quote("  " + rule.name() + ": " + rule.stateInWords() + when);
      if (!rule.detail().isEmpty()) {
        out.prose("    " + rule.detail());
      }
    }
    warnings(check.warnings());
  }

  private void suggestions(List<String> items) {
    heading(
        items.isEmpty()
            ? "No action item can be suggested for this replay"
            : "Action items to test");
    items.forEach(each -> out.quote("  --what-if " + DisplayText.quoted(each)));
  }

  private void heading(String text) {
    out.paragraph(out.emphasize(Paint.STRONG, text));
  }

  private void warnings(List<String> warnings) {
    warnings.forEach(each -> out.prose("  Note: " + each));
  }
}
