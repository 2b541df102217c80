package dev.skew.serve.job;

import dev.skew.alerts.report.RuleFileUpdater;
import dev.skew.alerts.report.TuneReport;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleSource;
import java.util.List;

/**
 * Rule files with the recommendations of a complete report applied.
 *
 * @param files all of them; empty if none has changed
 * @param problems why they could not be edited
 */
public record EditedRules(List<RuleSource> files, List<String> problems) {
  public static final EditedRules NONE = new EditedRules(List.of(), List.of());

  public static EditedRules of(List<RuleSource> original, TuneReport report) {
    if (original.isEmpty() || report.isPartial()) {
      return NONE;
    }
    try {
      List<RuleSource> edited = RuleFileUpdater.of(original, report.tuning(), report.changes());
      return edited.equals(original) ? NONE : new EditedRules(edited, List.of());
    } catch (BadFileException e) {
      return new EditedRules(List.of(), e.problems().stream().map(Object::toString).toList());
    }
  }
}
