package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of a drill: medals for each fault, and the worst medal overall.
 *
 * @param faults the faults, in start order; empty in a fault-free run
 * @param noFaultDiagnosis the grade for the diagnosis of a fault-free run; empty if a fault
 *     occurred
 * @param dataLoss the grade for data loss for the whole run; empty if unknown, as in a stopped run
 * @param claims the claims, in time order
 * @param hints the hints, in time order
 * @param isAssisted whether there was a hint, or another person helped in a solo attempt
 * @param outcome empty for drills of model 1
 */
public record Score(
    Medal medal,
    List<FaultScore> faults,
    Optional<Grade> noFaultDiagnosis,
    Optional<Grade> dataLoss,
    List<CheckedClaim> claims,
    List<Hints.Hint> hints,
    boolean isAssisted,
    Optional<DrillOutcome> outcome,
    Communication communication) {

  private static final String DETECTION = "finding ";
  private static final String RESOLUTION = "mending ";
  private static final String NO_FAULT_DIAGNOSIS = "keeping calm";
  private static final String DATA = "keeping data";
  private static final String HARM = "doing no harm";

  /** A grade with its category. */
  public record CategoryGrade(String category, Grade mark) {

    /** The category as shown in reports; {@code category} is its stable name in JSON. */
    public String label() {
      return switch (category) {
        case NO_FAULT_DIAGNOSIS -> "diagnosis";
        case HARM -> "harm";
        case DATA -> "data loss";
        default ->
            category.replace(DETECTION, "detection of ").replace(RESOLUTION, "resolution of ");
      };
    }
  }

  /** Every medal: two for each fault, and those of the whole drill. */
  public List<CategoryGrade> earned() {
    List<CategoryGrade> all = new ArrayList<>();
    for (FaultScore each : faults) {
      String fault = each.fault().what().label();
      all.add(new CategoryGrade(DETECTION + fault, each.detection()));
      all.add(new CategoryGrade(RESOLUTION + fault, each.resolution()));
    }
    noFaultDiagnosis.ifPresent(mark -> all.add(new CategoryGrade(NO_FAULT_DIAGNOSIS, mark)));
    dataLoss.ifPresent(mark -> all.add(new CategoryGrade(DATA, mark)));
    outcome.ifPresent(each -> all.add(new CategoryGrade(HARM, each.harm().mark())));
    return all;
  }

  /** The medal as reports show it, such as "silver (assisted)". */
  public String result() {
    return medal.label() + (isAssisted ? " (assisted)" : "");
  }

  /** The grades for one fault, and what became of it. */
  public record FaultScore(
      HiddenFault fault, Grade detection, Grade resolution, FaultEnding ending) {

    FaultScore(HiddenFault fault, Grade detection, Grade resolution) {
      this(fault, detection, resolution, FaultEnding.impliedBy(fault, resolution));
    }
  }

  /**
   * A claim, and whether it was true when it was made.
   *
   * @param explanation why it is no complete diagnosis; empty if it is one, and before model 5
   */
  public record CheckedClaim(Claim claim, boolean isCorrect, String explanation) {}

  public Score {
    faults = List.copyOf(faults);
    claims = List.copyOf(claims);
    hints = List.copyOf(hints);
  }

  /** Scores a finished run. */
  public static Score of(DrillMonitor monitor, Report report, DrillLog log) {
    return monitor.scoring().score(report, log).with(Communication.of(monitor, log, report));
  }

  public Score with(Communication other) {
    return new Score(
        medal, faults, noFaultDiagnosis, dataLoss, claims, hints, isAssisted, outcome, other);
  }
}
