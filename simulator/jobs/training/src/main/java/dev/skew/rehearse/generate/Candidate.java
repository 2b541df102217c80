package dev.skew.rehearse.generate;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.IncidentRecipe;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fault of a catalog, aimed at a component of a scenario.
 *
 * @param kind the family of the fault in its catalog
 * @param component what a claim names
 * @param buildUp the time that it takes to reach its size
 */
record Candidate(
    String kind, IncidentRecipe recipe, FaultClass cause, String component, Duration buildUp) {

  /** By kind, all that a scenario can run. */
  static Map<String, List<Candidate>> of(Scenario scenario) {
    Map<String, List<Candidate>> byKind = new LinkedHashMap<>();
    for (ApplicableFault each : ApplicableFaults.of(scenario).incidents()) {
      byKind.computeIfAbsent(each.kind(), kind -> new ArrayList<>()).add(of(each));
    }
    return byKind;
  }

  private static Candidate of(ApplicableFault fault) {
    IncidentRecipe recipe = fault.fault().incident().orElseThrow();
    try {
      FaultCommand command = FaultGrammar.parse(recipe.command()).steps().get(0).command();
      return new Candidate(
          fault.kind(),
          recipe,
          FaultTypes.causes(command.fault()).get(0),
          fault.target().component(),
          Duration.ofMillis(fault.fault().use().map(FaultUse::buildUpMillis).orElse(0L)));
    } catch (FaultSyntaxException e) {
      throw new IllegalStateException("an applicable fault is invalid: " + recipe.command(), e);
    }
  }

  /** What someone who knows the cause would type. */
  List<String> response() {
    List<String> lines = new ArrayList<>(recipe.check());
    lines.add("claim " + cause.label() + " " + component);
    lines.addAll(recipe.repair());
    return lines;
  }
}
