package dev.skew.rehearse.meter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UnitsTest {

  @Test
  void wholeSecondsAreRounded() {
    assertThat(Units.wholeSeconds(0.4)).isEqualTo("0s");
    assertThat(Units.wholeSeconds(246.5)).isEqualTo("4m7s");
  }

  @Test
  void aStopwatchTruncatesAndShowsNoHours() {
    assertThat(Units.stopwatch(3_847_900_000_000L)).isEqualTo("64:07");
  }
}
