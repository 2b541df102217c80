package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.timeline.TimelineWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every expectation here requires a value of at most 5, in a run of three seconds. */
class ExpectationEvaluatorIT {

  private static final long SECOND = 1_000_000_000;

  /**
   * @param values those of seconds 1 to 3, separated by spaces
   */
  private record Readings(String values, double uncertainty) implements Meter {
    @Override
    public double value(long atNanos) {
      return Double.parseDouble(values.split(" ", -1)[(int) (atNanos / SECOND) - 1]);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "edge: end, 9 9 5, true, was 5",
    "edge: end, 1 1 6, false, was 6",
    "edge: end, 1 1 NaN, false, no data",
    "end: 2s, 9 4 9, true, was 4",
    "edge: any, 4 3 9, true, was 4",
    "edge: any, 9 8 7, false, was 7",
    "continuous: true, 1 2 3, true, was 3",
    "continuous: true, 7 8 1, false, was 7",
    "continuous: true, 1 NaN 1, false, no data"
  })
  void theEdgeSelectsTheValueThatDecides(String keys, String values, boolean met, String detail) {
    ExpectationResult result = run("metric: up, " + keys, new Readings(values, 0), 3, false);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.detail()).isEqualTo(detail);
  }

  @ParameterizedTest
  @CsvSource({
    "edge: end, 4 4 3, true, was 3",
    "edge: end, 1 1 4, false, undecided: between 4 and 6",
    "edge: any, 4 9 9, false, undecided",
    "edge: any, 4 1 9, true, was 1",
    "continuous: true, 4 1 1, false, undecided",
    "continuous: true, 4 9 1, false, was 9"
  })
  void droppedHistoryMattersOnlyIfItCouldChangeTheResult(
      String keys, String values, boolean met, String detail) {
    ExpectationResult result = run("metric: up, " + keys, new Readings(values, 2), 3, false);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.detail()).startsWith(detail);
  }

  @ParameterizedTest
  @CsvSource({
    "edge: end, false, true, NO_SEED, so far 1",
    "start: 2s, false, false, NO_SEED, had not started",
    "edge: end, true, false, EVERY_SEED, stopped early",
    "end: 1s, true, true, EVERY_SEED, was 1"
  })
  void anUnfinishedWindowCountsOnlyIfTheRunWasStopped(
      String keys, boolean stopped, boolean met, Scope scope, String detail) {
    ExpectationResult result = run("metric: up, " + keys, new Readings("1", 0), 1, stopped);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.scope()).isEqualTo(scope);
    assertThat(result.detail()).endsWith(detail);
  }

  @Test
  void aWindowBetweenWholeSecondsIsEvaluatedAtItsEnd() {
    String scenario =
        """
        name: a
        duration: 6s
        topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
        workloads: [{ name: users, target: consensus, open: { rate: 100/s }, mix: { write: 1 } }]
        expect:
          - { measure: write-availability, comparator: at-most, value: 5%, start: 4100ms, end: 4900ms, continuous: true }
          - { measure: write-availability, comparator: at-least, value: 5%, start: 4100ms, end: 4900ms, edge: any }
        """;

    assertThat(TestScenarios.simulate(scenario).expectations())
        .extracting(ExpectationResult::met)
        .containsExactly(false, true);
  }

  @Test
  void aWriteThatIsLostAfterTheWindowStillCounts() {
    assertThat(
            run("measure: acknowledged-writes-lost, end: 1s", new Readings("0 0 9", 0), 3, false)
                .met())
        .isFalse();
  }

  private static ExpectationResult run(String keys, Meter meter, int seconds, boolean stopped) {
    Scenario scenario =
        TestScenarios.read(
            """
            name: a
            duration: 3s
            topology: { nodes: [{ role: etcd }, { role: client }] }
            workloads: [{ name: users, target: consensus, open: { rate: 1/s }, mix: { write: 1 } }]
            expect: [{ %s, comparator: at-most, value: 5 }]
            """
                .formatted(keys));
    ExpectationEvaluator evaluator =
        new ExpectationEvaluator(scenario.expect().get(0), meter, new Verdicts(), scenario);
    for (long now = 0; now <= seconds * SECOND; now += SECOND) {
      evaluator.sample(now);
      if (now == evaluator.startNanos()) {
        evaluator.begin();
      } else if (now == evaluator.endNanos()) {
        evaluator.end(now);
      }
    }
    return evaluator.evaluate(
        stopped,
        seconds * SECOND,
        new TelemetryMeters(RunRequest.of(scenario, 1), RunListener.NONE, new TimelineWriter()));
  }
}
