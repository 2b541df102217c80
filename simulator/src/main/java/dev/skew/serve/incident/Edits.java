package dev.skew.serve.incident;

import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Model;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The user's changes to an incident after its import.
 *
 * @param commands by row; an empty one removes the suggestion. The findings in the metrics are
 *     numbered after the rows of the timeline.
 * @param model the number of the model under which it was imported, which all its analyses use
 */
record Edits(Map<Integer, String> commands, @Nullable FitResult fit, int model) {

  static final Edits NONE = new Edits(Map.of(), null, Model.DEFAULT.number());

  /** The first release with incidents stored no model. */
  Edits {
    model = model == 0 ? Model.V2.number() : model;
  }

  /** Names the incident's model in a drafted scenario, unless it is the default. */
  String withModel(String yaml) {
    return model == Model.DEFAULT.number() ? yaml : yaml + "\nmodel: " + model + "\n";
  }

  Edits withCommands(Map<Integer, String> all) {
    return new Edits(all, fit, model);
  }

  Edits withFit(FitResult result) {
    return new Edits(commands, result, model);
  }

  List<Finding> findings(Analysis metrics) {
    return fit == null ? metrics.findings() : fit.applyTo(metrics.findings());
  }
}
