package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;

/** Plays drills under the built-in rules. */
public final class ScriptedDrills {

  private ScriptedDrills() {}

  public static PlayedDrill play(RunRequest base, DrillScript script, RunListener listener) {
    return PlayedDrill.of(
        base, script, AlertingConfig.of(base.scenario().builtInRules()), listener);
  }
}
