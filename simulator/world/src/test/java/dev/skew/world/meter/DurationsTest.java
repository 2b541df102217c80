package dev.skew.world.meter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class DurationsTest {
  private static final long MILLI = SimTime.MILLISECOND;

  private final Durations durations = new Durations();

  @Test
  void boundsWithTwoDigitsAreExactAndInclusive() {
    durations.observe(250 * MILLI, 3);
    durations.observe(250 * MILLI + 1, 2);
    durations.observe(0, 1);
    durations.observe(SimTime.MINUTE, 4);

    assertThat(durations.buckets(new long[] {MILLI, 250 * MILLI, 260 * MILLI}))
        .containsExactly(1, 3, 2, 4);
    assertThat(durations.sumSeconds()).isCloseTo(241.25, within(1e-6));
  }

  @Test
  void anotherBoundDividesItsCell() {
    durations.observe(121 * MILLI, 100);

    assertThat(durations.buckets(new long[] {128 * MILLI})).containsExactly(80, 20);
  }
}
