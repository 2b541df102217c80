package dev.skew.incidents;

import dev.skew.incidents.document.Edits;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.Revision;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.rehearse.incident.StoryTimeline;
import dev.skew.rehearse.incident.draft.BuiltInIncident;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.input.BadInputException;
import java.time.Duration;
import java.util.Optional;

/** The incident of a request, and where its scenario comes from. */
public sealed interface Subject {

  /**
   * Records from which a scenario is drafted.
   *
   * @param sooner moves the operator actions of the draft earlier
   * @param revision what the resulting document is called
   */
  record ToDraft(
      IncidentContent content,
      Edits edits,
      Fitting fitting,
      Optional<Duration> sooner,
      Revision revision)
      implements Subject {

    /** Creates a subject with the recorded times, for a document that is not stored. */
    public ToDraft(IncidentContent content, Edits edits, Fitting fitting) {
      this(content, edits, fitting, Optional.empty(), Revision.UNSTORED);
    }
  }

  /**
   * Records that are compared with a run of the user's, into which their faults are injected.
   *
   * @param edits complete the facts against which the run is checked
   * @param begins the virtual time of the incident's start; empty to derive it from the scenario
   * @param builtIn present if both the timeline and the scenario have the name of this incident
   */
  record OnRun(
      IncidentContent content,
      Edits edits,
      RunRequest run,
      RunOrigin origin,
      Optional<Duration> begins,
      Optional<BuiltInIncident> builtIn)
      implements Subject {

    public OnRun {
      if (content.metrics() != null) {
        throw new BadInputException(
            "an incident with metrics is compared with its draft, and not with another scenario");
      }
    }

    /** An incident that has no record but the steps of its scenario. */
    public static OnRun ofStory(Edits edits, RunRequest run, RunOrigin origin) {
      IncidentContent content = IncidentContent.of(run.scenario());
      return new OnRun(content, edits, run, origin, Optional.empty(), Optional.empty());
    }

    /** Whether its rows are the steps of its scenario. */
    boolean isOwnRecord() {
      return content.timeline().equals(StoryTimeline.of(run.scenario()).timeline());
    }
  }

  /** A stored or built-in incident, whose scenario stays as it is. */
  record Existing(Incident incident) implements Subject {}
}
