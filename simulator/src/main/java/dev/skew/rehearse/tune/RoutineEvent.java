package dev.skew.rehearse.tune;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.Scenario;
import java.util.Map;

/** Events of normal operation, on which no alert should fire. */
public enum RoutineEvent implements Keyword {
  ROLLING_RESTART(1),
  DEPLOY(5),
  LEADER_TRANSFER(2),
  PAUSE(7),
  MISSED_SCRAPE(7),
  TRAFFIC_SWING(14);

  private final double defaultPerWeek;

  RoutineEvent(double defaultPerWeek) {
    this.defaultPerWeek = defaultPerWeek;
  }

  /** The weekly rate: the override, or else the scenario's, or else the default. */
  public double perWeek(Scenario scenario, Map<String, Double> overrides) {
    return overrides.getOrDefault(
        label(), scenario.baseline().getOrDefault(label(), defaultPerWeek));
  }
}
