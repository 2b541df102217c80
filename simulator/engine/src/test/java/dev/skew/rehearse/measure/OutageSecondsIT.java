package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In model 3, outage time does not depend on the request rate. */
class OutageSecondsIT {

  private static final int START = 3_000;
  private static final int LENGTH = 1_200;
  private static final int SEEDS = 10;

  private final SecondCounts reads = new SecondCounts();
  private final SecondCounts writes = new SecondCounts();

  /** The means over several seeds, because at 0.05/s either end is uncertain by half a minute. */
  @ParameterizedTest
  @CsvSource({
    "50, 0, 1, 0, 1200", "5, 0, 1, 0, 1200", "0.05, 0, 1, 0, 1200",
    "50, 1, 1, 1200, 0", "5, 1, 1, 1200, 0", "0.05, 1, 1, 1200, 0",
    "50, 0.35, 0.35, 0, 1200", "5, 0.35, 0.35, 0, 1200", "0.2, 0.35, 0.35, 0, 1200",
    "50, 0.05, 0.05, 0, 1200", "5, 0.05, 0.05, 0, 1200"
  })
  void twentyMinutesCountAtAnyRate(
      double rate, double failedReads, double failedWrites, double failed, double degraded) {
    double failedSum = 0;
    double affectedSum = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      RandomSource random = new Seed(seed).fork("test", "load").random();
      OutageSeconds seconds =
          OutageSeconds.estimated(
              load(rate / 2, failedReads, random), load(rate / 2, failedWrites, random));
      failedSum += seconds.failed().cardinality();
      affectedSum += seconds.affected().cardinality();
    }

    assertThat(failedSum / SEEDS).isCloseTo(failed, within(failed == 0 ? 1.0 : 60));
    assertThat((affectedSum - failedSum) / SEEDS)
        .isCloseTo(degraded, within(degraded == 0 ? 1.0 : 60));
  }

  private static SecondCounts load(double rate, double failedShare, RandomSource random) {
    SecondCounts counts = new SecondCounts();
    for (double at = 0; at < 2 * START; at += random.nextExponential() / rate) {
      int served = at >= START && at < START + LENGTH && random.nextBoolean(failedShare) ? 0 : 1;
      counts.add((int) at, 1, served, served);
    }
    return counts;
  }

  @Test
  void twoOutagesStaySeparate() {
    IntStream.range(0, 100).forEach(second -> write(second, second % 50 >= 5));

    assertThat(OutageSeconds.estimated(reads, writes).failed().cardinality()).isEqualTo(10);
    assertThat(OutageSeconds.estimated(reads, writes).affected().cardinality()).isEqualTo(10);
  }

  @Test
  void aSingleErrorIsNoTotalFailure() {
    IntStream.range(0, 100).forEach(second -> write(second, second != 50));

    assertThat(OutageSeconds.estimated(reads, writes).failed().isEmpty()).isTrue();
    assertThat(OutageSeconds.estimated(reads, writes).affected().stream()).containsExactly(50);
  }

  @Test
  void aPauseOfTheWorkloadDoesNotCount() {
    IntStream.range(0, 100).forEach(second -> write(second, second < 90));
    IntStream.range(1_000, 1_100).forEach(second -> write(second, second >= 1_010));

    assertThat(OutageSeconds.estimated(reads, writes).failed().cardinality()).isEqualTo(20);
  }

  private void write(int second, boolean isServed) {
    writes.add(second, 1, isServed ? 1 : 0, isServed ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"3, 5/s, 1170, 1230", "3, 0.05/s, 1100, 1300", "2, 0.05/s, 0, 200"})
  void twentyMinutesWithoutAPrimaryAreDegraded(int model, String rate, double least, double most)
      throws ScenarioException {
    String scenario =
        """
        name: orders
        model: %d
        duration: 26m
        topology: { nodes: [{ role: mysql }, { role: mysql }, { role: client }] }
        workloads:
          - { name: app, target: replicas, open: { rate: %s }, mix: { one: 1, write: 1 } }
        timeline:
          - { at: 3m, for: 20m, fault: chaos node crash --kind power --nodes mysql-0 }
        """
            .formatted(model, rate);

    Map<String, Number> measures =
        new Simulation()
            .run(RunRequest.of(ScenarioReader.read("test.yaml", scenario), 1), RunListener.NONE)
            .measures();

    assertThat(measures.getOrDefault("degraded-time", -1).doubleValue()).isBetween(least, most);
    assertThat(measures.getOrDefault("failed-time", -1).doubleValue() == 0).isEqualTo(model == 3);
  }
}
