package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;

/** A finished run with seed 1, for PromQL queries. */
public record ScrapedScenario(Monitoring monitoring) {

  public static ScrapedScenario of(String scenario) {
    return of(TestScenarios.read(scenario), List.of());
  }

  public static ScrapedScenario of(Scenario scenario, List<RuleGroup> rules) {
    return of(scenario, rules, 1);
  }

  public static ScrapedScenario of(Scenario scenario, List<RuleGroup> rules, long seed) {
    RunRequest request = RunRequest.of(scenario, seed);
    Monitoring monitoring = new Monitoring(request, rules);
    new Simulation().run(request, monitoring);
    return new ScrapedScenario(monitoring);
  }

  /** The sum of the result at a second of the run, which must not be empty. */
  public double sum(String query, int second) {
    return samples(query, second).stream()
        .mapToDouble(PromqlResult.Sample::value)
        .reduce(Double::sum)
        .orElseThrow(() -> new AssertionError("no data at " + second + "s: " + query));
  }

  public List<Labels> series(String query, int second) {
    return samples(query, second).stream().map(PromqlResult.Sample::labels).toList();
  }

  private List<PromqlResult.Sample> samples(String query, int second) {
    PromqlResult result =
        monitoring
            .engine()
            .instant(
                monitoring.engine().parse(query),
                monitoring.series(),
                monitoring.millisAt(second * SimTime.SECOND));
    return ((PromqlResult.Vector) result).samples();
  }
}
