package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import java.util.Set;

/** Reads the lost writes of a drill, and checks that its score and its report agree on them. */
final class LossAssertions {

  private LossAssertions() {}

  static LostWrites lostWrites(Score score, Report report) {
    LostWrites lost = score.outcome().orElseThrow().lostWrites().orElseThrow();
    Criterion criterion =
        report.criteria().stream()
            .filter(each -> each.name().equals("no-data-loss"))
            .findFirst()
            .orElseThrow();
    Grade grade = score.dataLoss().orElseThrow();

    assertThat(criterion.figures()).containsEntry("lost", lost.total());
    assertThat(grade.evidence()).startsWith(criterion.detail());
    assertThat(grade.medal() == Medal.GOLD).as(grade.evidence()).isEqualTo(lost.counted() == 0);
    return lost;
  }

  static Set<LossReason> reasons(PlayedDrill drill) {
    return lostWrites(drill.score(), drill.report()).byReason().keySet();
  }

  static Set<LossReason> reasons(SmallDrill drill) {
    return lostWrites(drill.score(), drill.report()).byReason().keySet();
  }
}
