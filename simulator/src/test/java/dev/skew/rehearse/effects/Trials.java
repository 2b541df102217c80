package dev.skew.rehearse.effects;

import dev.skew.rehearse.scenario.ScenarioException;
import java.util.HashMap;
import java.util.Map;

/** Tries faults, and shares the controls among those with the same setting. */
final class Trials {

  enum Outcome {
    REFUSED,
    EFFECT,
    NO_EFFECT
  }

  private final Map<Setting, Controls> controls = new HashMap<>(); // never iterated

  Outcome run(Pair pair) throws ScenarioException {
    Setting setting = pair.setting().withoutImpossibleSteps();
    if (!setting.accepts(pair.command())) {
      return Outcome.REFUSED;
    }
    Observation faulty = Observation.of(setting.withFault(pair.command()));
    long faultNanos = Setting.FAULT_TIME.toNanos();
    if (faulty.refusals().stream().anyMatch(refusal -> refusal.atNanos() == faultNanos)) {
      return Outcome.REFUSED;
    }
    return controlsOf(setting).changedIn(faulty, pair.witness()).isEmpty()
        ? Outcome.NO_EFFECT
        : Outcome.EFFECT;
  }

  synchronized Controls controlsOf(Setting setting) throws ScenarioException {
    Controls known = controls.get(setting);
    if (known == null) {
      known = Controls.of(setting);
      controls.put(setting, known);
    }
    return known;
  }
}
