package dev.skew.incidents.document;

import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.scenario.Model;
import java.util.Objects;
import java.util.Optional;

/**
 * Identifies a version of an incident.
 *
 * @param previous present if it replaces a stored version
 */
public record Revision(String id, int number, Optional<Redraft> previous) {

  public static final Revision UNSTORED = new Revision("", 0, Optional.empty());

  public static Revision first(String id) {
    return new Revision(id, 1, Optional.empty());
  }

  /** Changes with the scenario and the model, so that an upgrade outdates stored analyses. */
  public static Revision of(BuiltInIncident builtIn) {
    int number = Objects.hash(builtIn.scenarioText(), Model.DEFAULT.number()) & Integer.MAX_VALUE;
    return new Revision(builtIn.name(), number, Optional.empty());
  }
}
