package dev.skew.oracle;

import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Runs catalog scenarios under the default alert rules, and caches the results. */
final class MonitoredRuns {

  private static final Map<String, Monitoring> CACHE = new HashMap<>();

  private MonitoredRuns() {}

  /** Returns the monitoring system after the first seconds of a scenario with seed 1. */
  static Monitoring of(String scenario, long seconds) throws IOException, ScenarioException {
    Monitoring cached = CACHE.get(scenario);
    if (cached == null) {
      cached = simulate(scenario, seconds);
      CACHE.put(scenario, cached);
    }
    return cached;
  }

  private static Monitoring simulate(String scenario, long seconds)
      throws IOException, ScenarioException {
    Path file = Checkout.path("scenarios", scenario + ".yaml");
    Scenario parsed = ScenarioReader.read(file.toString(), Files.readString(file));
    RunRequest request =
        new RunRequest(parsed, 1, List.of(), OptionalLong.of(seconds * 1_000_000_000L));
    Monitoring monitoring = new Monitoring(request, RulePack.standard());
    new Simulation().run(request, monitoring);
    return monitoring;
  }
}
