package dev.skew.world.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DailyCurveTest {

  private static final double DAY = 86_400;

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.3})
  void intervalsOfHoursOrDaysAddUpToTheMeanRate(double trough) {
    DailyCurve curve = new DailyCurve(0, trough);
    double perDay = DAY * (1 + trough) / 2;

    double seconds = 0;
    for (int i = 0; i < 5; i++) {
      seconds += curve.stretch(seconds, perDay / 5);
    }

    assertThat(seconds).isCloseTo(DAY, within(1.0));
    assertThat(curve.stretch(0, 1_000 * perDay)).isCloseTo(1_000 * DAY, within(1.0));
  }
}
