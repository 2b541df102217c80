package dev.skew.incidents;

import dev.skew.incidents.analysis.Questions;
import dev.skew.incidents.analysis.TeamMonitoring;
import dev.skew.kernel.Checks;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import java.util.function.Function;

/**
 * An incident, and what the user wants to know about it.
 *
 * @param monitoring reads the team's files for the incident's scenario, on whose model and profile
 *     their meaning depends. It is called at most once.
 * @param seed the seed of every simulation; that of the run if the subject is one
 */
public record IncidentRequest(
    Subject subject,
    Questions questions,
    Function<Scenario, TeamMonitoring> monitoring,
    long seed) {

  public static final long DEFAULT_SEED = 1;

  public IncidentRequest {
    if (subject instanceof Subject.ToDraft draft
        && draft.sooner().isPresent()
        && !questions.isEmpty()) {
      throw new BadInputException(
          "a draft with a sooner response is not the recorded incident, so it cannot be analyzed; compare the two with a shift instead");
    }
    if (subject instanceof Subject.OnRun given) {
      Checks.check(given.run().seed() == seed, "a run is compared with its own seed");
      if (given.origin() instanceof RunOrigin.OfRecording && !questions.isEmpty()) {
        throw new BadInputException(
            "a recording can only be compared with the timeline; to analyze the incident, give --scenario FILE, or the field scenario of a request");
      }
    }
  }

  /** Creates a request with the built-in rules. */
  public IncidentRequest(Subject subject, Questions questions, long seed) {
    this(subject, questions, TeamMonitoring::builtIn, seed);
  }
}
