package dev.skew.serve.incident;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What users changed in an incident after its import.
 *
 * @param commands by row; an empty one removes the suggestion. The findings in the metrics are
 *     numbered after the rows of the timeline.
 */
record Edits(Map<Integer, String> commands, @Nullable FitResult fit) {

  static final Edits NONE = new Edits(Map.of(), null);

  Edits withCommands(Map<Integer, String> all) {
    return new Edits(all, fit);
  }

  Edits withFit(FitResult result) {
    return new Edits(commands, result);
  }

  List<Finding> findings(Analysis metrics) {
    return fit == null ? metrics.findings() : fit.applyTo(metrics.findings());
  }
}
