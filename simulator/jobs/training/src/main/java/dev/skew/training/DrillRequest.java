package dev.skew.training;

import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Responder;
import java.util.List;
import java.util.Optional;

/**
 * The incident of a drill, and the monitoring and runbooks with which its responders meet it.
 *
 * @param run the scenario and the seed; any commands count as actions of the responders
 * @param reference the script that shows a good response. Without one, a drill of the built-in
 *     course uses the script of that course.
 */
public record DrillRequest(
    RunRequest run,
    AlertingConfig alerting,
    List<Runbook> runbooks,
    Optional<Responder> reference) {

  public DrillRequest {
    runbooks = List.copyOf(runbooks);
  }

  /** A scenario outside a course, with the built-in runbooks. */
  public static DrillRequest of(RunRequest run, AlertingConfig alerting) {
    return new DrillRequest(run, alerting, RunbookPack.standard(), Optional.empty());
  }

  /** A drill of a course, with the files of that course. */
  public static DrillRequest of(Assignment assignment) {
    CourseDrill drill = assignment.drill();
    return new DrillRequest(
        RunRequest.of(drill.scenario(), assignment.seed()),
        drill.alerting(),
        drill.runbooks(),
        Responder.ifPresent(drill.responder()));
  }

  public DrillRequest withRun(RunRequest other) {
    return new DrillRequest(other, alerting, runbooks, reference);
  }

  public Scenario scenario() {
    return run.scenario();
  }
}
