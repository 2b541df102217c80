package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.Statistics.KolmogorovSmirnov;
import dev.skew.system.etcd.fidelity.Statistics.Quantiles;
import java.util.List;

/**
 * The recorded and simulated values of one metric of one experiment.
 *
 * @param n the number of recorded values
 * @param simulatedN the number of simulated values
 * @param test the two-sample test, which assumes independent values
 * @param pValue the p-value of the test, or that of {@link RunRank} for sequential requests on one
 *     connection
 */
record Comparison(
    Experiment experiment,
    String metric,
    Series.Unit unit,
    int n,
    int simulatedN,
    Quantiles recorded,
    Quantiles simulated,
    KolmogorovSmirnov test,
    double pValue) {

  private static final double MEDIAN_TOLERANCE = 0.10;
  private static final double P90_TOLERANCE = 0.20;

  /** The significance level; an exact simulation fails 1 test in 20. */
  static final double SIGNIFICANCE_LEVEL = 0.05;

  /**
   * Compares a recording with simulated runs.
   *
   * @param runs one per seed, each as long as the recorded run if {@link Experiment#isSequential}
   * @param simulated the metric's values from all runs
   */
  static Comparison of(
      Experiment experiment, Series recorded, List<Observations> runs, double[] simulated) {
    double[] values = recorded.values();
    KolmogorovSmirnov test = Statistics.kolmogorovSmirnov(values, simulated);
    return new Comparison(
        experiment,
        recorded.metric(),
        recorded.unit(),
        values.length,
        simulated.length,
        Statistics.quantiles(values),
        Statistics.quantiles(simulated),
        test,
        pValue(experiment, recorded, runs, test));
  }

  private static double pValue(
      Experiment experiment, Series recorded, List<Observations> runs, KolmogorovSmirnov test) {
    if (!experiment.isSequential() || runs.size() < RunRank.MIN_RUNS) {
      return test.pValue();
    }
    List<double[]> simulated = runs.stream().map(run -> run.values(recorded.metric())).toList();
    return RunRank.pValue(recorded.values(), simulated);
  }

  /**
   * Whether the median is within 10% and the 90th percentile within 20% of the recording, or the
   * difference is not significant.
   */
  boolean passes() {
    return !needsTest() || pValue > SIGNIFICANCE_LEVEL;
  }

  /** Whether the quantiles are outside the tolerance, so that the test decides. */
  boolean needsTest() {
    return !isNear(recorded.p50(), simulated.p50(), MEDIAN_TOLERANCE)
        || !isNear(recorded.p90(), simulated.p90(), P90_TOLERANCE);
  }

  private static boolean isNear(double recorded, double simulated, double tolerance) {
    return Math.abs(simulated - recorded) <= tolerance * Math.abs(recorded);
  }
}
