package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.monitor.TelemetryMeters;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.timeline.TimelineWriter;

/** Evaluates one expectation in a run of three seconds, without a simulation. */
final class Evaluators {

  static final long SECOND = 1_000_000_000;
  static final String AT_MOST_5 = ", comparator: at-most, value: 5";

  private Evaluators() {}

  /**
   * @param values the readings of seconds 1 to 3, separated by spaces
   */
  record Readings(String values, double uncertainty) implements Meter {
    @Override
    public double value(long atNanos) {
      return Double.parseDouble(values.split(" ", -1)[(int) (atNanos / SECOND) - 1]);
    }
  }

  static Scenario scenario(int model, String expectation) {
    return TestScenarios.read(
        """
        name: a
        model: %d
        duration: 3s
        topology: { nodes: [{ role: client }] }
        expect: [{ %s }]
        """
            .formatted(model, expectation));
  }

  static ExpectationEvaluator evaluator(Scenario scenario, Meter meter) {
    return new ExpectationEvaluator(scenario.expect().get(0), meter, new Verdicts(), scenario);
  }

  static ExpectationResult run(String keys, Meter meter, int seconds, boolean stopped) {
    Scenario scenario = scenario(Model.DEFAULT.number(), keys + AT_MOST_5);
    return run(scenario, evaluator(scenario, meter), seconds, stopped);
  }

  static ExpectationResult run(
      Scenario scenario, ExpectationEvaluator evaluator, int seconds, boolean stopped) {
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
