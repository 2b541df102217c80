package dev.skew.system.etcd.fidelity;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Tests whether a recorded run could be one of the simulated runs when the values within a run are
 * correlated, as after packet loss or on a busy host. The Kolmogorov-Smirnov test assumes
 * independent values and would find two runs of the same system different, so this test compares
 * whole runs.
 *
 * <p>It is a Monte Carlo test (Barnard 1963; Besag and Clifford, Generalized Monte Carlo
 * significance tests, 1989) that ranks each run by its distance from all others pooled. Under the
 * null hypothesis, the recording's rank is uniformly distributed.
 */
final class RunRank {

  /** With fewer runs, the smallest possible p-value exceeds 0.05. */
  static final int MIN_RUNS = 19;

  private RunRank() {}

  /**
   * Returns the fraction of all runs that are at least as far from the others as the recorded run.
   *
   * @param simulated runs of about the same length as the recorded run
   */
  static double pValue(double[] recorded, List<double[]> simulated) {
    List<double[]> runs = new ArrayList<>(simulated.size() + 1);
    runs.add(recorded);
    runs.addAll(simulated);
    double[] all = runs.stream().flatMapToDouble(Arrays::stream).sorted().toArray();
    double own = distanceFromOthers(recorded, all);
    long asFar = runs.stream().filter(run -> distanceFromOthers(run, all) >= own).count();
    return (double) asFar / runs.size();
  }

  /**
   * The distance of a run of n values from all other runs, which is N / (N - n) times its distance
   * from the pool of all N values.
   */
  private static double distanceFromOthers(double[] run, double[] all) {
    double[] own = run.clone();
    Arrays.sort(own);
    return gap(own, all) * all.length / (all.length - own.length);
  }

  /**
   * The largest gap between the distribution functions of two sorted samples; 1 if one is empty.
   */
  private static double gap(double[] a, double[] b) {
    if (a.length == 0 || b.length == 0) {
      return 1;
    }
    double largest = 0;
    int inA = 0;
    int inB = 0;
    while (inA < a.length && inB < b.length) {
      double value = Math.min(a[inA], b[inB]);
      while (inA < a.length && a[inA] <= value) {
        inA++;
      }
      while (inB < b.length && b[inB] <= value) {
        inB++;
      }
      largest = Math.max(largest, Math.abs((double) inA / a.length - (double) inB / b.length));
    }
    return largest;
  }
}
