package dev.skew.rehearse.drill;

import dev.skew.rehearse.run.DrillTraffic;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;
import java.util.OptionalLong;

/** Turns a run into a drill. */
public final class Drills {

  private Drills() {}

  /**
   * The same run with continuing traffic, and with {@link #timeLimit} as its end unless it has one.
   * {@link DrillMonitor#endsRun} ends it sooner. Runs of model 1 are unchanged.
   */
  public static RunRequest request(RunRequest base) {
    if (ScoringPolicy.of(base.scenario()).overtime().isZero()) {
      return base;
    }
    return new RunRequest(
        DrillTraffic.ofDrill(base.scenario()),
        base.seed(),
        base.commands(),
        OptionalLong.of(base.untilNanos().orElse(timeLimit(base.scenario()).toNanos())));
  }

  public static Duration timeLimit(Scenario scenario) {
    return scenario.duration().plus(ScoringPolicy.of(scenario).overtime());
  }

  /** Whether the stricter rules of course drills apply. */
  public static boolean scoresJudgment(Scenario scenario) {
    ScoringPolicy policy = ScoringPolicy.of(scenario);
    return policy == ScoringPolicy.COURSE || policy == ScoringPolicy.EXAM;
  }

  /** Whether it is an exam, by the rules of any model. */
  public static boolean isExam(Scenario scenario) {
    return ScoringPolicy.isExam(scenario);
  }

  /** Whether a hint or other help rules out the pass. An exam of model 5 allows them. */
  public static boolean forbidsHelp(Scenario scenario) {
    return ScoringPolicy.of(scenario) == ScoringPolicy.EXAM;
  }
}
