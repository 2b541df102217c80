package dev.skew.history.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.history.threshold.Studies;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueScaleTest {

  private static ValueScale scale(String expression, double usualLevel, boolean isWhole)
      throws BadFileException {
    Rule rule = Studies.rules("alert: A, expr: " + expression).groups().get(0).rules().get(0);
    return new ValueScale(
        RuleLimit.in(rule.expression()).orElseThrow(),
        usualLevel,
        Double.POSITIVE_INFINITY,
        isWhole);
  }

  @ParameterizedTest
  @CsvSource({
    "x > 100, 20, 140, 60",
    "x > 100, 20, 110, 20",
    "x > 100, 138, 140, 10",
    "x < 50, -60, -40, 10"
  })
  void theGapIsHalfOfTheRiseWithinBoundsThatTheOvershootSets(
      String expression, double usual, double noise, double gap) throws BadFileException {
    assertThat(scale(expression, usual, false).gapAbove(noise)).isEqualTo(gap);
  }

  @ParameterizedTest
  @CsvSource({
    "x > 100, false, 130, 55, 900, 200",
    "x > 100, false, 130, 20, 155, 150",
    "x > 20, false, 25.2, 0.28, 25.8, 25.5",
    "x < 50, false, -45, 4, 0, 40",
    "x > 24 * 3600, false, 90000, 3600, 95000, 93600",
    "x > 5, true, 7, 1.4, 8, 8",
    "x > 5, true, 7, 1.9, 20, 9",
    "x > 5, true, 7, 2, 20, 10",
    "x > 5, true, 7, 0.3, 20, 7.5",
    "x > 5, true, 7, 0.6, 7.6, 7.5",
    "x < 5, true, -3, 1, 0, 2",
    "x < 5, true, -1, 1, 0, 0"
  })
  void aNewThresholdIsRoundInTheUnitOfTheRule(
      String expression, boolean isWhole, double level, double gap, double atMost, double threshold)
      throws BadFileException {
    assertThat(scale(expression, 0, isWhole).roundAbove(level, gap, atMost)).isEqualTo(threshold);
  }

  @ParameterizedTest
  @CsvSource({
    "x > 100, 20, 180, 2",
    "x < 50, -60, 30, 3",
    "x > 100, 100, 150, 1.5",
    "x > 100, 300, 150, 1.25",
    "x / y > 0, 0, 0.1, 2.718",
  })
  void growthIsMeasuredFromTheUsualValue(
      String expression, double usual, double threshold, double growth) throws BadFileException {
    assertThat(scale(expression, usual, false).growthTo(threshold))
        .isCloseTo(growth, within(0.001));
  }
}
