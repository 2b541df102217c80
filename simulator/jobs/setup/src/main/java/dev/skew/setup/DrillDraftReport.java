package dev.skew.setup;

import dev.skew.kernel.text.JsonObject;
import dev.skew.training.generate.GeneratedIncident;

/** A drill in which a fault hurts users and can be repaired. */
public record DrillDraftReport(GeneratedIncident incident) {

  public void writeJson(JsonObject json) {
    json.put("scenario", incident.text()).put("seed", incident.seed());
  }
}
