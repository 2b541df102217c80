package dev.skew.oracle;

import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Lives through scenarios of the catalog under the rules that watch a run by default. */
final class WatchedRun {

  private static final Map<String, Monitoring> LIVED = new HashMap<>();

  private WatchedRun() {}

  /**
   * The monitoring system after the first seconds of a scenario with seed 1, lived through once.
   */
  static Monitoring of(String scenario, long seconds) throws IOException, ScenarioException {
    Monitoring known = LIVED.get(scenario);
    if (known == null) {
      known = live(scenario, seconds);
      LIVED.put(scenario, known);
    }
    return known;
  }

  private static Monitoring live(String scenario, long seconds)
      throws IOException, ScenarioException {
    Path file = Path.of("../scenarios", scenario + ".yaml");
    Scenario read = ScenarioReader.read(file.toString(), Files.readString(file));
    RunRequest request =
        new RunRequest(read, 1, List.of(), OptionalLong.of(seconds * 1_000_000_000L));
    Monitoring monitoring = new Monitoring(request, RulePack.standard());
    new Simulation().run(request, monitoring);
    return monitoring;
  }
}
