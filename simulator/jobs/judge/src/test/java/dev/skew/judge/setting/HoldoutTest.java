package dev.skew.judge.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.statistics.Interval;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldoutTest {

  @ParameterizedTest
  @CsvSource({
    "TIGHTEN, 0, 0, -1, true",
    "TIGHTEN, 1, 0, -1, false",
    "TIGHTEN, -60, 1, -1, false",
    "TIGHTEN, -60, 0, 0, false",
    "LOOSEN, 60, 0, 90, true"
  })
  void aTighterSettingMustBeSignificantlyFasterAndNoWorseOnOtherSeeds(
      Goal goal, double addedSeconds, int addedNoise, double upperBound, boolean confirms) {
    Interval delay = new Interval(upperBound - 30, upperBound - 60, upperBound);

    assertThat(new Holdout.OtherSeeds(addedSeconds, addedNoise, List.of(delay)).confirms(goal))
        .isEqualTo(confirms);
  }

  @ParameterizedTest
  @CsvSource({"0, true, true", "1, true, false", "0, false, false"})
  void aChoiceMustBeSilentLaterAndAsGoodAsHindsight(
      int noisePages, boolean isAsGood, boolean confirms) {
    assertThat(new Holdout.LaterPeriod(noisePages, isAsGood).confirms(Goal.LOOSEN))
        .isEqualTo(confirms);
  }
}
