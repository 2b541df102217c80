package dev.skew.rehearse.measure;

import static dev.skew.rehearse.measure.Evaluators.AT_MOST_5;
import static dev.skew.rehearse.measure.Evaluators.SECOND;
import static dev.skew.rehearse.measure.Evaluators.evaluator;
import static dev.skew.rehearse.measure.Evaluators.run;
import static dev.skew.rehearse.measure.Evaluators.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.measure.Evaluators.Readings;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.world.check.CheckOptions;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numeric expectations here compare with 5, in a run of three seconds. */
class ExpectationEvaluatorTest {

  /** The one read that the checkers have seen. */
  enum Read {
    NONE,
    SOUND,
    PHANTOM
  }

  private record FailedOnce(double last) implements Meter {
    @Override
    public double value(long atNanos) {
      return last;
    }

    @Override
    public Optional<String> error() {
      return Optional.of("duplicate series");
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
    "edge: end, 1 1 4, false, between 4 and 6",
    "edge: any, 4 9 9, false, between",
    "edge: any, 4 1 9, true, was 1",
    "continuous: true, 4 1 1, false, between",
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          continuous: true, comparator: at-most | 6 | false
          edge: any, comparator: more-than      | 6 | true
          continuous: true, comparator: at-most | 5 | true
          """)
  void fromModel6TheFinalCountOfLostWritesDecidesWithEveryEdge(
      String keys, int model, boolean met) {
    Scenario scenario =
        scenario(model, "measure: acknowledged-writes-lost, end: 2s, value: 5, " + keys);

    ExpectationResult result =
        run(scenario, evaluator(scenario, new Readings("0 0 9", 0)), 3, false);

    assertThat(result.met()).isEqualTo(met);
  }

  @ParameterizedTest
  @CsvSource({"6, false, no writes", "5, true, was 0 ms"})
  void fromModel6AGapBetweenWritesNeedsAWrite(int model, boolean met, String detail) {
    Scenario scenario =
        scenario(model, "measure: longest-write-gap, comparator: at-most, value: 5s");

    ExpectationResult result =
        run(
            scenario,
            evaluator(scenario, OperationMeters.longestWriteGap(OperationMeters::isWrite)),
            3,
            false);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.detail()).isEqualTo(detail);
  }

  @Test
  void aWriteThatIsLostAfterTheWindowStillCounts() {
    assertThat(
            run("measure: acknowledged-writes-lost, end: 1s", new Readings("0 0 9", 0), 3, false)
                .met())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          event: fault-refused                       | 5 | 6 | NO_SEED
          event: fault-refused                       | 6 | 6 | EVERY_SEED
          event: fault-refused                       | 6 | 5 | NO_SEED
          metric: up                                 | 6 | 6 | NO_SEED
          metric: up, edge: any                      | 5 | 6 | EVERY_SEED
          metric: up, edge: any                      | 6 | 6 | NO_SEED
          metric: up, continuous: true               | 5 | 6 | NO_SEED
          metric: up, continuous: true               | 6 | 6 | EVERY_SEED
          metric: up, end: 1s, in: some-seed         | 5 | 6 | SOME_SEED
          measure: acknowledged-writes-lost, end: 1s | 0 | 6 | NO_SEED
          """)
  void aShortenedRunDecidesOnlyWhatTheRestCannotChange(
      String keys, String value, int model, Scope scope) {
    Scenario scenario = scenario(model, keys + AT_MOST_5);

    ExpectationResult result = run(scenario, evaluator(scenario, new Readings(value, 0)), 1, false);

    assertThat(result.scope()).isEqualTo(scope);
  }

  @Test
  void aValueThatCouldNotBeComputedIsNotTested() {
    ExpectationResult failed = run("metric: up", new FailedOnce(Double.NaN), 3, false);

    assertThat(failed.untested()).isTrue();
    assertThat(failed.reason()).isEqualTo("duplicate series");
    assertThat(run("metric: up", new FailedOnce(1), 3, false).met()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false", "4, false", "5, false", "6, true"})
  void inequalityIsUndecidedWhileTheThresholdIsAPossibleValue(String value, boolean met) {
    Scenario scenario = scenario(6, "metric: up, comparator: not-equal, value: 5, end: 1s");

    ExpectationResult result = run(scenario, evaluator(scenario, new Readings(value, 2)), 3, false);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.scope()).isEqualTo(Scope.EVERY_SEED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | 10 | 0 | true  | was 5
          2 | 12 | 0 | false | was 6
          0 | 0  | 0 | true  | was 1
          0 | 1  | 0 | false | was .*
          2 | 12 | 2 | false | between 3.* and 7
          """)
  void growthIsTheRatioToTheTimeBeforeTheWindow(
      String before, String during, double uncertainty, boolean met, String detail) {
    Scenario scenario = scenario(6, "measure: commit-wait-growth, end: 1s" + AT_MOST_5);
    ExpectationEvaluator evaluator = evaluator(scenario, new Readings(during, uncertainty));
    evaluator.compareWith(new Readings(before, uncertainty));

    ExpectationResult result = run(scenario, evaluator, 3, false);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.detail()).containsPattern(detail);
  }

  @Test
  void theMeterReceivesEventsOnlyWithinTheWindow() {
    Meter meter = new Readings("1 1", 0);
    Meter outside = new Readings("2 2", 0);
    ExpectationEvaluator evaluator =
        evaluator(scenario(6, "metric: up, start: 1s, end: 2s" + AT_MOST_5), meter);
    evaluator.compareWith(outside);
    assertThat(evaluator.meterAt(0)).isSameAs(outside);

    evaluator.begin();
    assertThat(evaluator.meterAt(2 * SECOND)).isSameAs(meter);
    assertThat(evaluator.meterAt(2 * SECOND + 1)).isSameAs(outside);

    evaluator.end(2 * SECOND);
    assertThat(evaluator.meterAt(2 * SECOND)).isSameAs(outside);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          holds    | NONE    | 3 | false | false | EVERY_SEED | nothing to check
          holds    | SOUND   | 3 | false | true  | EVERY_SEED | holds (1 checked)
          holds    | PHANTOM | 3 | false | false | EVERY_SEED | 1 violation
          violated | SOUND   | 3 | false | false | EVERY_SEED | holds
          violated | PHANTOM | 3 | false | true  | EVERY_SEED | 1 violation
          open     | PHANTOM | 3 | false | true  | EVERY_SEED | 1 violation
          holds    | SOUND   | 1 | false | true  | NO_SEED    | holds
          holds    | PHANTOM | 1 | false | false | EVERY_SEED | 1 violation
          open     | SOUND   | 1 | false | true  | EVERY_SEED | holds
          holds    | NONE    | 1 | true  | false | NO_SEED    | nothing to check
          holds    | SOUND   | 1 | true  | true  | EVERY_SEED | holds
          """)
  void anInvariantHoldsOnlyIfItWasCheckedUntilTheEnd(
      String verdict,
      Read read,
      int seconds,
      boolean stopped,
      boolean met,
      Scope scope,
      String detail) {
    Scenario scenario = scenario(6, "invariant: phantom-writes, verdict: " + verdict);
    ExpectationEvaluator evaluator =
        new ExpectationEvaluator(scenario.expect().get(0), at -> 0, verdictsAfter(read), scenario);

    ExpectationResult result = run(scenario, evaluator, seconds, stopped);

    assertThat(result.met()).isEqualTo(met);
    assertThat(result.scope()).isEqualTo(scope);
    assertThat(result.detail()).startsWith(detail);
  }

  private static Verdicts verdictsAfter(Read read) {
    CheckSuite suite = new CheckSuite(CheckOptions.forQuorumStore(), violation -> {});
    if (read != Read.NONE) {
      NodeId node = new NodeId(0, "client-0");
      Invocation get =
          new Invocation(
              0, node, 0, 0, node, new Operation.Get("key", Consistency.QUORUM), true, 0);
      List<String> values = read == Read.PHANTOM ? List.of("never-written") : List.of();
      suite.onInvoked(get);
      suite.onCompleted(get, new Completion(1, Outcome.OK, values, 0, ""));
    }
    Verdicts verdicts = new Verdicts();
    verdicts.add("store", suite);
    return verdicts;
  }
}
