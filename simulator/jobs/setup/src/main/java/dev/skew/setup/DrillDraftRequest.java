package dev.skew.setup;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.Optional;

/**
 * A system on which to draft a drill.
 *
 * @param file the scenario file, of which the drill is an edited copy
 * @param system the result of reading that file, with the team's profile
 * @param seed selects the first fault to try; 1 by default
 * @param fault the only fault to try, such as {@code app-outage-web}
 */
public record DrillDraftRequest(
    SourceText file,
    Scenario system,
    AlertingConfig alerting,
    Optional<Long> seed,
    Optional<String> fault) {}
