package dev.skew.rehearse.measure;

import static dev.skew.rehearse.measure.Evaluators.AT_MOST_5;
import static dev.skew.rehearse.measure.Evaluators.SECOND;
import static dev.skew.rehearse.measure.Evaluators.evaluator;
import static dev.skew.rehearse.measure.Evaluators.run;
import static dev.skew.rehearse.measure.Evaluators.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.measure.Evaluators.Readings;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an expectation shows before the run ends, and when it counts from a step. */
class ExpectationProgressTest {
  private static final int MODEL = Model.DEFAULT.number();

  @ParameterizedTest
  @CsvSource({
    "metric: up, 5, 0, true",
    "metric: up, 6, 0, false",
    "metric: up, 4, 2, ",
    "metric: up, NaN, 0, false",
    "measure: commit-wait-growth, 0, 0, true",
    "'metric: up, edge: any', 5, 0, true",
    "'metric: up, edge: any', 6, 0, false",
    "'metric: up, edge: any', 4, 2, "
  })
  void theFirstReadingShowsWhetherItIsMetSoFar(
      String keys, String value, double uncertainty, Boolean isMet) {
    ExpectationEvaluator evaluator =
        evaluator(scenario(MODEL, keys + AT_MOST_5), new Readings(value, uncertainty));
    assertThat(evaluator.isMetSoFar(SECOND)).as("before the window").isEmpty();

    evaluator.begin();
    evaluator.sample(SECOND);

    assertThat(evaluator.isMetSoFar(SECOND)).isEqualTo(Optional.ofNullable(isMet));
  }

  @Test
  void aMeasureWithoutAValueShowsNothingSoFar() {
    ExpectationEvaluator evaluator =
        evaluator(scenario(MODEL, "measure: operations" + AT_MOST_5), new Readings("NaN", 0));
    evaluator.begin();

    assertThat(evaluator.isMetSoFar(SECOND)).isEmpty();
  }

  @Test
  void theValueAtTheEndOfTheWindowRemains() {
    ExpectationEvaluator evaluator =
        evaluator(scenario(MODEL, "metric: up, end: 1s" + AT_MOST_5), new Readings("5 9", 0));
    evaluator.begin();
    evaluator.end(SECOND);

    assertThat(evaluator.isMetSoFar(2 * SECOND)).contains(true);
  }

  @ParameterizedTest
  @CsvSource({
    "event: fault-refused, true, 999999999",
    "event: fault-refused, false, 1000000000",
    "'event: fault-refused, start: 1s', true, 2000000000",
    "metric: up, true, 1000000000"
  })
  void onlyEventsCountAtTheVeryInstantOfAStep(String keys, boolean includesStart, long startNanos) {
    ExpectationEvaluator evaluator = evaluator(scenario(MODEL, keys + AT_MOST_5), at -> 0);
    evaluator.postpone();

    evaluator.countFrom(SECOND, includesStart);

    assertThat(evaluator.startNanos()).isEqualTo(startNanos);
    assertThat(evaluator.endNanos()).isEqualTo(3 * SECOND);
  }

  @ParameterizedTest
  @CsvSource({
    "'metric: up, edge: any, comparator: at-most, value: 5', 9 4 3, 2",
    "'metric: up, comparator: at-most, value: 5', 9 4 3, 0",
    "'event: fault-refused, comparator: at-least, value: 1', 0 1 2, 2"
  })
  void itIsShownWhenItFirstHoldsOrElseAtItsStart(String keys, String values, long seconds) {
    Scenario scenario = scenario(MODEL, keys);
    ExpectationEvaluator evaluator = evaluator(scenario, new Readings(values, 0));

    run(scenario, evaluator, 3, false);

    assertThat(evaluator.shownNanos()).isEqualTo(seconds * SECOND);
  }

  @ParameterizedTest
  @CsvSource({"4, false", "8, true"})
  void aRecoveryThatOutlastsTheWindowCountsInFull(double recoverySeconds, boolean isLate) {
    Scenario scenario = scenario(MODEL, "metric: up, end: 1s" + AT_MOST_5);
    AtomicInteger readings = new AtomicInteger();
    // The recovery has no length until a reading after the window.
    Meter recovery =
        new SinceMeter(
            start -> readings.incrementAndGet() == 1 ? Double.POSITIVE_INFINITY : recoverySeconds);

    assertThat(run(scenario, evaluator(scenario, recovery), 3, false).met()).isNotEqualTo(isLate);
  }
}
