package dev.skew.system.pekko.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrialResultTest {

  @Test
  void aHandoverTimeMayBeOffByAFifthOrByThreeSeconds() {
    assertThat(trial("2,3,4", "59").predicts(trial("2,3,4", "50"))).isTrue();
    assertThat(trial("2,3,4", "61").predicts(trial("2,3,4", "50"))).isFalse();
    assertThat(trial("2,3,4", "1").predicts(trial("2,3,4", "3.9"))).isTrue();
    assertThat(trial("2,3,4", "1").predicts(trial("2,3,4", "4.1"))).isFalse();
  }

  @Test
  void otherSurvivorsOrAMissingHandoverAreAWrongPrediction() {
    assertThat(trial("2,3,4", "50").predicts(trial("1,2,3,4", "50"))).isFalse();
    assertThat(trial("0,1", "-").predicts(trial("-", "-"))).isFalse();
    assertThat(trial("2,3,4", "-").predicts(trial("2,3,4", "50"))).isFalse();
    assertThat(trial("2,3,4", "50").predicts(trial("2,3,4", "-"))).isFalse();
    assertThat(trial("-", "-").predicts(trial("-", "-"))).isTrue();
  }

  @Test
  void theTypicalTrialIsTheMedianOfThoseWithTheUsualSurvivors() {
    List<TrialResult> trials =
        List.of(trial("-", "-"), trial("2", "56"), trial("2", "45"), trial("2", "47"));

    assertThat(TrialResult.typical(trials)).isEqualTo(trial("2", "47"));
  }

  private static TrialResult trial(String survivors, String handover) {
    return TrialResult.parse("split %s %s 0 - -".formatted(survivors, handover));
  }
}
