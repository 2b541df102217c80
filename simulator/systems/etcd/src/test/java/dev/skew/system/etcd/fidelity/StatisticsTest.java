package dev.skew.system.etcd.fidelity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatisticsTest {

  @Test
  void percentilesAreNearestRanks() {
    double[] descending = IntStream.rangeClosed(1, 10).mapToDouble(i -> 11 - i).toArray();

    Statistics.Quantiles quantiles = Statistics.quantiles(descending);

    assertThat(quantiles.p50()).isEqualTo(5);
    assertThat(quantiles.p90()).isEqualTo(9);
    assertThat(quantiles.p99()).isEqualTo(10);
    assertThat(Statistics.quantiles(new double[] {7}).p50()).isEqualTo(7);
    assertThat(Statistics.quantiles(new double[0]).p50()).isNaN();
  }

  @Test
  void equalSamplesDoNotDiffer() {
    double[] sample = IntStream.range(0, 300).mapToDouble(i -> i).toArray();

    Statistics.KolmogorovSmirnov test = Statistics.kolmogorovSmirnov(sample, sample);

    assertThat(test.distance()).isZero();
    assertThat(test.pValue()).isEqualTo(1, within(1e-9));
  }

  @Test
  void distantSamplesDifferSignificantly() {
    double[] low = IntStream.range(0, 50).mapToDouble(i -> i).toArray();
    double[] high = IntStream.range(0, 50).mapToDouble(i -> i + 100).toArray();

    Statistics.KolmogorovSmirnov test = Statistics.kolmogorovSmirnov(low, high);

    assertThat(test.distance()).isEqualTo(1);
    assertThat(test.pValue()).isLessThan(1e-9);
  }

  @Test
  void singleValueIsTestedByItsRank() {
    Statistics.KolmogorovSmirnov test =
        Statistics.kolmogorovSmirnov(new double[] {0}, new double[] {1, 2, 3});

    assertThat(test.distance()).isEqualTo(1);
    assertThat(test.pValue()).isEqualTo(0.5); // first or last of four ranks
  }

  @Test
  void downsamplingPreservesTheDistribution() {
    double[] huge = IntStream.range(0, 100_000).mapToDouble(i -> i).toArray();
    double[] similar = IntStream.range(0, 500).mapToDouble(i -> i * 200.0 + 100).toArray();

    assertThat(Statistics.kolmogorovSmirnov(similar, huge).distance()).isLessThan(0.005);
  }
}
