package dev.skew.rehearse.drill;

import dev.skew.rehearse.drill.Score.FaultScore;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.function.UnaryOperator;

/**
 * The rules of an exam. Detection ends with the first diagnosis that locates a fault, so that a
 * responder may repair one fault before looking for the next. A pass still needs every fault
 * diagnosed and repaired, and no hint or other help.
 */
final class ExamScoring extends CourseScoring {

  ExamScoring(RunRequest request) {
    super(request);
  }

  @Override
  Grade detection(Scorer scorer, HiddenFault fault, ResponseClock clock) {
    return scorer.examDiagnosis(fault, clock);
  }

  @Override
  public Score score(Report report, DrillLog log) {
    Score score = super.score(report, log);
    return score.isAssisted() ? failed(score) : score;
  }

  /** Fails each diagnosis, because help with one fault also narrows the search for the others. */
  private static Score failed(Score score) {
    String help =
        score.hints().isEmpty() ? "another person" : Sentences.count(score.hints().size(), "hint");
    String reason = "assisted by %s, which an exam does not allow".formatted(help);
    UnaryOperator<Grade> fail =
        grade -> new Grade(Medal.FAIL, grade.value(), reason + "; " + grade.evidence());
    return new Score(
        Medal.FAIL,
        score.faults().stream()
            .map(
                each ->
                    new FaultScore(
                        each.fault(),
                        fail.apply(each.detection()),
                        each.resolution(),
                        each.ending()))
            .toList(),
        score.noFaultDiagnosis().map(fail),
        score.dataLoss(),
        score.claims(),
        score.hints(),
        score.isAssisted(),
        score.outcome(),
        score.communication());
  }
}
