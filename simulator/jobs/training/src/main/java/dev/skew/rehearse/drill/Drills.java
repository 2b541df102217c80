package dev.skew.rehearse.drill;

import dev.skew.rehearse.run.DrillTraffic;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.util.OptionalLong;

/** Turns a run into a drill. */
public final class Drills {

  /**
   * Long enough for a fault at the end of the scenario to pass the bronze threshold for resolution.
   */
  private static final Duration OVERTIME = Duration.ofMinutes(32);

  private Drills() {}

  /**
   * The same run with continuing traffic, and with {@link #timeLimit} as its end unless it has one.
   * {@link DrillMonitor#endsRun} ends it sooner. Runs of model 1 are unchanged.
   */
  public static RunRequest request(RunRequest base) {
    if (!base.scenario().model().scoresOutcomes()) {
      return base;
    }
    return new RunRequest(
        DrillTraffic.continued(base.scenario()),
        base.seed(),
        base.commands(),
        OptionalLong.of(base.untilNanos().orElse(timeLimit(base.scenario()).toNanos())));
  }

  /** The maximum duration of a drill of a scenario. */
  public static Duration timeLimit(Scenario scenario) {
    if (scoresJudgment(scenario)) {
      // After a mitigation, the clock runs at half speed.
      return scenario.duration().plus(Callout.SUPPORT_DELAY).plus(OVERTIME.multipliedBy(2));
    }
    return scenario.model().scoresOutcomes()
        ? scenario.duration().plus(OVERTIME)
        : scenario.duration();
  }

  /** Whether the stricter rules of course drills apply. */
  public static boolean scoresJudgment(Scenario scenario) {
    return scenario.model().scoresJudgment()
        && scenario.drill().flatMap(DrillPart::level).isPresent();
  }
}
