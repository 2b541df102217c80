package dev.skew.world.meter;

import static dev.skew.kernel.SimTime.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DecayingHistogramTest {

  private static final double[] MEDIAN_AND_TAIL = {0.5, 0.99};

  private final DecayingHistogram histogram = new DecayingHistogram();

  @Test
  void quantilesAreCassandrasBucketBounds() {
    record(0, 95, 100);
    record(0, 5, 1000);

    assertThat(histogram.quantiles(0, MEDIAN_AND_TAIL)).containsExactly(103, 1109);
    assertThat(histogram.sum()).isEqualTo(14_500);
  }

  @Test
  void aValueCountsHalfAsMuchAfterAMinute() {
    record(0, 100, 1);
    record(MINUTE, 50, 7);

    assertThat(histogram.mean(MINUTE)).isEqualTo(4);
  }

  @Test
  void withoutRecentValuesOnlyTheTotalsRemain() {
    record(0, 100, 7);

    assertThat(histogram.quantiles(10 * MINUTE, MEDIAN_AND_TAIL)).containsExactly(0, 0);
    assertThat(histogram.mean(10 * MINUTE)).isNaN();
    assertThat(histogram.count()).isEqualTo(100);
  }

  @Test
  void itWorksAgainAfterAWeekOfSilence() {
    long week = 7 * 24 * 60 * MINUTE;
    record(0, 100, 7);
    record(week, 1, 3);

    assertThat(histogram.quantiles(week, MEDIAN_AND_TAIL)).containsExactly(3, 3);
  }

  private void record(long atNanos, int times, long value) {
    for (int i = 0; i < times; i++) {
      histogram.record(atNanos, value);
    }
  }
}
