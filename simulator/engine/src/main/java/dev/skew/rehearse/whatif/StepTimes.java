package dev.skew.rehearse.whatif;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.StoryStep;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** When the steps of a story happen. That takes a run, so it is found only on demand. */
final class StepTimes {

  private final RunRequest request;
  private final SimulationRunner runner;
  private @Nullable Report report;

  StepTimes(RunRequest request, SimulationRunner runner) {
    this.request = request;
    this.runner = runner;
  }

  /** The time of the step with a name; empty if it does not happen. */
  OptionalLong of(String name) {
    if (report == null) {
      Scenario scenario = request.scenario();
      Scenario reported = scenario.withStory(scenario.story().map(StepTimes::reported));
      report = runner.run(request.withScenario(reported), RunListener.NONE);
    }
    long endNanos = report.virtualNanos();
    return report.steps().stream()
        .filter(step -> step.name().equals(name))
        .flatMapToLong(step -> step.times().dueNanos().stream())
        .filter(atNanos -> atNanos <= endNanos)
        .findFirst();
  }

  /** A report leaves out routine steps. */
  private static StoryStep reported(StoryStep step) {
    return step.role() == StepRole.ROUTINE ? step.as(StepRole.OBSERVATION) : step;
  }
}
