package dev.skew.system.etcd.fidelity;

import java.util.Arrays;
import org.apache.commons.statistics.inference.KolmogorovSmirnovTest;

/** Statistics for comparing two samples. */
final class Statistics {

  /** More values make the test slower without making it more informative. */
  private static final int MAX_TEST_SAMPLES = 20_000;

  private Statistics() {}

  /** Nearest-rank percentiles of a sample that need not be sorted. */
  static Quantiles quantiles(double[] sample) {
    double[] sorted = sample.clone();
    Arrays.sort(sorted);
    return new Quantiles(nearestRank(sorted, 50), nearestRank(sorted, 90), nearestRank(sorted, 99));
  }

  /**
   * The smallest value that at least {@code percent} of the sample does not exceed.
   *
   * @param sorted ascending
   * @return NaN for an empty sample
   */
  static double nearestRank(double[] sorted, int percent) {
    if (sorted.length == 0) {
      return Double.NaN;
    }
    int rank = (int) ((percent * (long) sorted.length + 99) / 100);
    return sorted[Math.max(rank, 1) - 1];
  }

  /**
   * Two-sample Kolmogorov-Smirnov test, two-sided.
   *
   * @return NaN for both values if a sample is empty
   */
  static KolmogorovSmirnov kolmogorovSmirnov(double[] recorded, double[] simulated) {
    if (recorded.length == 0 || simulated.length == 0) {
      return new KolmogorovSmirnov(Double.NaN, Double.NaN);
    }
    if (recorded.length == 1) {
      return singleValue(recorded[0], simulated);
    }
    if (simulated.length == 1) {
      return singleValue(simulated[0], recorded);
    }
    KolmogorovSmirnovTest.TwoResult result =
        KolmogorovSmirnovTest.withDefaults().test(downsample(recorded), downsample(simulated));
    return new KolmogorovSmirnov(result.getStatistic(), result.getPValue());
  }

  /**
   * The exact test for a sample of one value, whose rank is uniformly distributed: the p-value is
   * the fraction of ranks that are at least as extreme. Ties do not count as extreme.
   */
  private static KolmogorovSmirnov singleValue(double value, double[] others) {
    int below = 0;
    int above = 0;
    for (double other : others) {
      below += other < value ? 1 : 0;
      above += other > value ? 1 : 0;
    }
    int max = Math.max(below, above);
    int asFar = 0;
    for (int rank = 0; rank <= others.length; rank++) {
      asFar += Math.max(rank, others.length - rank) >= max ? 1 : 0;
    }
    return new KolmogorovSmirnov(
        (double) max / others.length, (double) asFar / (others.length + 1));
  }

  /** Downsamples to every k-th sorted value, which preserves the distribution. */
  private static double[] downsample(double[] sample) {
    if (sample.length <= MAX_TEST_SAMPLES) {
      return sample;
    }
    double[] sorted = sample.clone();
    Arrays.sort(sorted);
    double[] kept = new double[MAX_TEST_SAMPLES];
    for (int i = 0; i < MAX_TEST_SAMPLES; i++) {
      kept[i] = sorted[(int) ((i + 0.5) * sorted.length / MAX_TEST_SAMPLES)];
    }
    return kept;
  }

  /** The percentiles that the recordings report. */
  record Quantiles(double p50, double p90, double p99) {}

  /**
   * @param distance the largest gap between the two empirical distribution functions, 0 to 1
   * @param pValue the probability that two samples of one distribution are at least as far apart
   */
  record KolmogorovSmirnov(double distance, double pValue) {}
}
