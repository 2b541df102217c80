package dev.skew.serve.incident;

import dev.skew.incidents.document.DrillScenarios;
import dev.skew.incidents.document.Incident;

/**
 * What a sandbox needs to play an incident.
 *
 * @param scenario states the role of each step, which a sandbox cannot infer without the record
 * @param application whether the system has one
 */
record Playback(String scenario, boolean application) {

  static Playback of(Incident incident) {
    return new Playback(DrillScenarios.ofPlayback(incident), incident.scenario().hasApplication());
  }
}
