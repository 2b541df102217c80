package dev.skew.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HorizonTest {

  @Test
  void durationsBelowTheHorizonAreExact() {
    assertThat(Horizon.round(2.5)).isEqualTo(3);
    assertThat(Horizon.truncate(2.5)).isEqualTo(2);
    assertThat(Horizon.times(Horizon.NANOS / 3 - 1, 3)).isEqualTo(Horizon.NANOS - 3);
    assertThat(Horizon.times(Long.MAX_VALUE, 0)).isZero();
  }

  @Test
  void longerDurationsEndAtTheHorizon() {
    assertThat(Horizon.round(1e30)).isEqualTo(Horizon.NANOS);
    assertThat(Horizon.truncate(Double.POSITIVE_INFINITY)).isEqualTo(Horizon.NANOS);
    assertThat(Horizon.times(Horizon.NANOS, 2)).isEqualTo(Horizon.NANOS);
  }

  @Test
  void aProductThatWouldWrapAroundEndsAtTheHorizon() {
    assertThat(Horizon.times(1L << 62, 2)).isEqualTo(Horizon.NANOS); // to a negative number
    assertThat(Horizon.times(1L << 62, 4)).isEqualTo(Horizon.NANOS); // to zero
  }
}
