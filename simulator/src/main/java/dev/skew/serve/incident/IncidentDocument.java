package dev.skew.serve.incident;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An incident as the API shows it; see {@code Incident} in {@code openapi.yaml}. Times named {@code
 * at} are virtual seconds.
 */
record IncidentDocument(
    String id,
    String name,
    int revision,
    boolean builtIn,
    String description,
    @Nullable String start,
    double duration,
    boolean compressed,
    List<String> nodes,
    List<Event> events,
    @Nullable Integer firstPage,
    List<ScenarioChange> changes,
    List<String> findings,
    @Nullable FitResult fit,
    List<String> warnings,
    String scenario,
    String drill) {

  /**
   * A row of the timeline, and the command that it has in the scenario.
   *
   * @param detected whether it is a fault that only the metrics show
   */
  record Event(
      int row,
      @Nullable String datetime,
      double offset,
      double at,
      String actor,
      String message,
      String place,
      String command,
      String status,
      String reason,
      boolean detected) {}

  record ScenarioChange(String id, double at, String description, boolean response) {}
}
