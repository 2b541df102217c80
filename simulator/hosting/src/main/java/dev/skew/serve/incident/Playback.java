package dev.skew.serve.incident;

import dev.skew.incidents.document.DrillScenarios;
import dev.skew.incidents.document.Incident;

/**
 * What a sandbox needs to play an incident.
 *
 * @param scenario states the role of each step, which a sandbox cannot infer without the record
 */
record Playback(String scenario) {

  static Playback of(Incident incident) {
    return new Playback(DrillScenarios.ofPlayback(incident));
  }
}
