package dev.skew.rehearse.meter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QuantilesTest {

  @Test
  void quantilesAreExactUpToTheLimit() {
    Quantiles quantiles = new Quantiles(1_000);

    for (int i = 1_000; i > 0; i--) {
      quantiles.add(1_000_000_000L + i);
    }

    assertThat(quantiles.at(0.99)).isEqualTo(1_000_000_990);
    assertThat(quantiles.uncertainty(0.99)).isZero();
  }

  @Test
  void beyondTheLimitTheTrueQuantileLiesInANarrowRangeAndMemoryIsBounded() {
    Quantiles quantiles = new Quantiles(1_000);
    long[] values =
        new Random(1).doubles(200_000).mapToLong(each -> (long) Math.pow(1e10, each)).toArray();

    Arrays.stream(values).forEach(quantiles::add);

    Arrays.sort(values);
    for (int percent = 1; percent <= 100; percent++) {
      double quantile = percent / 100.0;
      double low = quantiles.at(quantile);
      assertThat((double) values[(int) Math.ceil(quantile * values.length) - 1])
          .isBetween(low, low + quantiles.uncertainty(quantile));
      assertThat(quantiles.uncertainty(quantile)).isLessThanOrEqualTo(low / 1_000);
    }
    assertThat(quantiles.uncertainty(1)).isZero();
    assertThat(quantiles.estimatedBytes()).isLessThan(250_000);
  }
}
