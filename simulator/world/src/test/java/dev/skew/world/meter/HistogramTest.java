package dev.skew.world.meter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class HistogramTest {

  private static final long MILLISECOND = 1_000_000;

  /** {@code le} means less or equal. */
  @Test
  void boundsAreInclusiveAndTheLastBucketIsUnbounded() {
    Histogram histogram = Histogram.doubling(0.001, 3);

    histogram.observeNanos(MILLISECOND);
    histogram.observeNanos(MILLISECOND + 1);
    histogram.observeNanos(9 * MILLISECOND);

    assertThat(histogram.upperBounds()).containsExactly(0.001, 0.002, 0.004);
    assertThat(histogram.counts()).containsExactly(1, 1, 0, 1);
    assertThat(histogram.sum()).isCloseTo(0.011, within(1e-8));
  }

  @Test
  void nonAscendingBoundsAreRejected() {
    assertThatThrownBy(() -> new Histogram(1, 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("bounds must rise, got 1.0 before 1.0");
  }
}
