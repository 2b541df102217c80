package dev.skew.observe.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;

class SeamsTest {
  private static final Labels LABELS = Labels.of(Labels.NAME, "a");

  /** Has a sample every 10 s from 20 s. */
  private static Series stored(double... values) {
    return new Series() {
      @Override
      public Labels labels() {
        return LABELS;
      }

      @Override
      public void read(long fromMillis, long toMillis, Samples into) {
        for (int i = 0; i < values.length; i++) {
          long at = 20_000 + 10_000L * i;
          if (at >= fromMillis && at <= toMillis) {
            into.add(at, values[i]);
          }
        }
      }
    };
  }

  /** The values after a past that has samples at 0 s, 10 s and 20 s. */
  private static double[] continued(
      Behavior behavior, LongToDoubleFunction past, long fromMillis, double... values) {
    Seams seams = new Seams((matchers, from, to) -> List.of(stored(values)));
    seams.add(new RegularPast(LABELS, new RegularPast.Times(0, 10_000, 3), past, true), behavior);
    Samples samples = new Samples();
    seams.select(List.of(), 0, 100_000).get(0).read(fromMillis, 100_000, samples);
    return samples.values().toArray();
  }

  @Test
  void aCounterContinuesItsPastUntilItRestarts() {
    assertThat(continued(Behavior.CUMULATIVE, at -> at / 100.0, 0, 1, 5, 8, 2, 4))
        .containsExactly(300, 303, 2, 4);
    assertThat(continued(Behavior.CUMULATIVE, at -> at / 100.0, 60_000, 1, 5, 8, 2, 9))
        .containsExactly(9);
  }

  @Test
  void aStartTimeStaysInThePastUntilTheNextStart() {
    assertThat(continued(Behavior.START_TIME, at -> -1000, 0, 1, 1, 1, 45))
        .containsExactly(-1000, -1000, 45);
  }

  @Test
  void aGaugeLosesOnlyTheSamplesOfTheBoot() {
    assertThat(continued(Behavior.FLUCTUATING, at -> 7, 0, 0, 6, 8)).containsExactly(6, 8);
  }
}
