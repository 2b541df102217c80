package dev.skew.map.report;

import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.MapPreview;
import dev.skew.map.coverage.MapStage;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Limit;
import java.util.ArrayList;
import java.util.List;

/** The lines that show a stage of a coverage map while the later stages run. */
public final class PreviewText {

  private static final Limit GAPS = new Limit(5);

  private PreviewText() {}

  /** A heading and its indented items; empty if the stage has no fault. */
  public static List<String> lines(MapPreview preview) {
    if (preview.results().isEmpty()) {
      return List.of();
    }
    return preview.stage() == MapStage.LOSSES ? losses(preview) : gaps(preview);
  }

  private static List<String> losses(MapPreview preview) {
    List<String> lines = new ArrayList<>(List.of("So far, the total loss of each component:"));
    for (FaultResult each : preview.results()) {
      lines.add("  %s: %s".formatted(each.fault().component(), effect(each)));
    }
    return lines;
  }

  private static List<String> gaps(MapPreview preview) {
    List<FaultResult> gaps = preview.gaps();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Provisional map: %s with the assumed settings."
            .formatted(gaps.isEmpty() ? "no gap" : Sentences.count(gaps.size(), "gap")));
    List<String> all =
        gaps.stream()
            .map(each -> "  %s: %s".formatted(each.fault().headline(), effect(each)))
            .toList();
    lines.addAll(GAPS.shown(all, hidden -> "  and %,d more".formatted(hidden)));
    return lines;
  }

  /** What a fault does to requests, and who learns of it. */
  public static String effect(FaultResult result) {
    if (result.failure().isEmpty() || result.outcome() == FaultResult.Outcome.NOT_TESTED) {
      return MapText.outcome(result) + "; " + MapText.reason(result);
    }
    Failure failure = result.failure().get();
    String other =
        failure.stopsWork() || failure.isUnnoticedRisk()
            ? failure.risk().orElseThrow()
            : "no lasting harm to requests";
    String harm = failure.hurts() ? MapText.harm(failure.harm()) : other;
    return "%s; %s%s".formatted(harm, MapText.response(failure), MapText.mark(result));
  }
}
