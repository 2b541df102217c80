package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import java.time.Duration;

/** The sets of rules by which drills are scored. Only {@link #of} chooses among them. */
enum ScoringPolicy {
  /** Model 1; see {@link HealthScoring}. */
  HEALTH,
  /** Model 2; see {@link OutcomeScoring}. */
  OUTCOME,
  /** Later models, for a drill without a level; see {@link MistakeScoring}. */
  MISTAKE,
  /** Later models, for a drill with a level, and an exam of model 5; see {@link CourseScoring}. */
  COURSE,
  /** An exam of a later model; see {@link ExamScoring}. */
  EXAM;

  /**
   * Long enough for a fault at the end of the scenario to pass the bronze threshold for resolution.
   */
  private static final Duration OVERTIME = Duration.ofMinutes(32);

  static ScoringPolicy of(Scenario scenario) {
    Model model = scenario.model();
    boolean hasLevel = scenario.drill().flatMap(DrillPart::level).isPresent();
    if (isExam(scenario) && ModelFeature.EXAM_SCORING.isIn(model)) {
      return EXAM;
    }
    if ((model.scoresJudgment() && hasLevel) || isExam(scenario)) {
      return COURSE;
    }
    if (model.scoresMistakes()) {
      return MISTAKE;
    }
    return model.scoresOutcomes() ? OUTCOME : HEALTH;
  }

  static boolean isExam(Scenario scenario) {
    return ModelFeature.REPAIR_SCORING.isIn(scenario.model())
        && scenario.drill().filter(DrillPart::exam).isPresent();
  }

  Scoring start(RunRequest request) {
    return switch (this) {
      case HEALTH -> new HealthScoring(request);
      case OUTCOME -> new OutcomeScoring(request);
      case MISTAKE -> new MistakeScoring(request);
      case COURSE -> new CourseScoring(request);
      case EXAM -> new ExamScoring(request);
    };
  }

  /** How long a drill may continue after the duration of its scenario. */
  Duration overtime() {
    return switch (this) {
      case HEALTH -> Duration.ZERO;
      case OUTCOME, MISTAKE -> OVERTIME;
      // The clock may start with the call from support, and run at half speed after a mitigation.
      case COURSE, EXAM -> Callout.SUPPORT_DELAY.plus(OVERTIME.multipliedBy(2));
    };
  }
}
