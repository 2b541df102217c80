package dev.skew.system.etcd.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunRankTest {

  private static final int RUNS = 19;

  @Test
  void outlierRunHasTheSmallestPValue() {
    double[] recorded = {9, 9, 9};

    double p =
        RunRank.pValue(
            recorded, IntStream.range(0, RUNS).mapToObj(RunRankTest::sampleRun).toList());

    assertThat(p).isEqualTo(1.0 / (RUNS + 1));
  }

  @Test
  void emptyRunIsAnOutlier() {
    double p =
        RunRank.pValue(
            new double[0], IntStream.range(0, RUNS).mapToObj(RunRankTest::sampleRun).toList());

    assertThat(p).isEqualTo(1.0 / (RUNS + 1));
  }

  @Test
  void metricThatIsNeverSimulatedHasPValueZero() {
    List<double[]> emptyRuns = IntStream.range(0, RUNS).mapToObj(i -> new double[0]).toList();

    assertThat(RunRank.pValue(new double[] {1, 2, 3}, emptyRuns)).isZero();
  }

  @Test
  void correlatedRunsAreRejectedOnlyAtTheSignificanceLevel() {
    RandomSource random = new Seed(7).fork("test", "runs").random();
    int runRejections = 0;
    int ksRejections = 0;
    for (int trial = 0; trial < 200; trial++) {
      List<double[]> runs = new ArrayList<>();
      for (int i = 0; i < RUNS; i++) {
        runs.add(shifted(random));
      }
      double[] recorded = shifted(random);
      runRejections += RunRank.pValue(recorded, runs) <= 0.05 ? 1 : 0;
      double[] pool = runs.stream().flatMapToDouble(Arrays::stream).toArray();
      ksRejections += Statistics.kolmogorovSmirnov(recorded, pool).pValue() <= 0.05 ? 1 : 0;
    }

    assertThat(runRejections).isBetween(2, 20); // about 5% of 200
    assertThat(ksRejections)
        .isGreaterThan(100); // the test that assumes independent values rejects most
  }

  /** Twenty close values at a random offset. */
  private static double[] shifted(RandomSource random) {
    double shift = random.nextDouble();
    return IntStream.range(0, 20).mapToDouble(i -> shift + 0.1 * random.nextDouble()).toArray();
  }

  private static double[] sampleRun(int i) {
    return new double[] {i % 4, 1, 2};
  }
}
