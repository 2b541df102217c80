package dev.skew.rehearse.adopt;

import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Scenario;

/**
 * Compares the names that one alert selects with those of a team's own system.
 *
 * <p>A name that the system states, such as that of a route, is never replaced by the alert's. A
 * name that the system leaves open is. A selected name is reported as missing only if it cannot
 * mean anything else.
 */
record OwnNames(
    OwnSources sources,
    OwnTargetLabels targetLabels,
    OwnExporterLabels exporterLabels,
    MissingNames missing) {
  static OwnNames of(Scenario scenario, KnownSeries known, Refusals refusals) {
    CallGraph graph = scenario.machinery().services();
    OwnSystem system = new OwnSystem(graph.application(), graph.serviceNames(), known);
    MissingNames missing = new MissingNames(system, refusals);
    OwnTargetLabels targetLabels = new OwnTargetLabels(system, missing);
    return new OwnNames(
        new OwnSources(system, missing),
        targetLabels,
        new OwnExporterLabels(system, targetLabels, missing),
        missing);
  }
}
