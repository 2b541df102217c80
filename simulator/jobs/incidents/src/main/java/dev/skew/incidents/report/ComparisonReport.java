package dev.skew.incidents.report;

import dev.skew.incidents.analysis.StoryCheck;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.incident.FactBasis;
import dev.skew.rehearse.incident.IncidentComparison;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.report.RunSections;
import dev.skew.runs.report.StorySection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A timeline beside a run of the user's scenario or recording.
 *
 * @param check empty if neither a step nor the impact can be checked
 * @param bases the bases, one for each row of the check
 * @param caveats what was not checked or tested, and pages that were not delivered
 * @param recording present if the run comes from a recording
 */
public record ComparisonReport(
    Report report,
    IncidentComparison comparison,
    StoryCheck story,
    Optional<ReplayCheck> check,
    List<FactBasis> bases,
    List<String> caveats,
    Optional<RecordingCheck> recording) {

  /** Where the replay of a recording differs from the recorded run, if it does. */
  public Optional<String> divergence() {
    return recording.flatMap(RecordingCheck::divergence);
  }

  public ComparisonReport with(RecordingCheck verified) {
    return new ComparisonReport(
        report, comparison, story, check, bases, caveats, Optional.of(verified));
  }

  public List<Block> blocks() {
    List<Block> blocks = new ArrayList<>(List.of(StorySection.full(story.steps())));
    // Checked steps say the same as the rows beside the run, apart from recorded values.
    if (!story.isChecked()
        || comparison.entries().stream().anyMatch(each -> each.value() != null)) {
      blocks.add(TimelineSections.comparison(comparison));
    }
    check.ifPresent(each -> blocks.addAll(TimelineSections.check(each, bases)));
    return blocks;
  }

  /** What every result of the run rests on, and how to reproduce it. */
  public List<Block> footer() {
    return List.of(
        RunSections.assumptions(report.assumptions()),
        RunSections.warnings(report.warnings()),
        Paragraph.of(
            "%s, seed %s, trace hash %s"
                .formatted(report.scenario(), report.seed(), report.traceHash())));
  }

  public void writeJson(JsonObject json) {
    json.put("scenario", report.scenario())
        .put("seed", report.seed())
        .put("traceHash", report.traceHash())
        .putUnlessEmpty("assumptions", report.assumptions())
        .putUnlessEmpty("warnings", report.warnings())
        .putUnlessEmpty("caveats", caveats);
    recording.ifPresent(each -> each.write(json.putObject("recording")));
    json.putObject(
        "check",
        check,
        (out, each) -> {
          each.write(out);
          out.put("bases", bases).put("steps", story.json());
        });
    json.putObjects(
        "moments",
        comparison.entries(),
        (out, each) -> {
          out.put("at", each.atNanos() / 1e9);
          Row row = each.row();
          if (row != null) {
            TimelineJson.write(out.putObject("incident"), row);
          }
          out.putUnlessEmpty("run", each.simulated());
          Double value = each.value();
          Double deviation = each.deviation();
          if (value != null && deviation != null) {
            out.put("value", value).put("deviation", deviation);
          }
        });
  }
}
