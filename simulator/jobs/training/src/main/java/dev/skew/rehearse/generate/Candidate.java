package dev.skew.rehearse.generate;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.IncidentRecipe;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.Plans;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.Feasibility;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    List<IncidentTarget> targets = IncidentTargets.of(scenario);
    Names scope = Names.of(scenario);
    Map<String, List<Candidate>> byKind = new LinkedHashMap<>();
    for (PlannedFault fault : Plans.ALL.stream().flatMap(each -> each.faults().stream()).toList()) {
      for (IncidentTarget target : targets) {
        fault
            .incident()
            .filter(recipe -> recipe.on().equals(target.kind()))
            .flatMap(recipe -> aim(fault, recipe.at(target), target, scope))
            .ifPresent(
                each -> byKind.computeIfAbsent(each.kind, kind -> new ArrayList<>()).add(each));
      }
    }
    return byKind;
  }

  private static Optional<Candidate> aim(
      PlannedFault fault, IncidentRecipe recipe, IncidentTarget target, Names scope) {
    FaultScript script;
    try {
      script = FaultGrammar.parse(recipe.command());
    } catch (FaultSyntaxException e) {
      // A scenario allows some names that commands do not.
      return Optional.empty();
    }
    if (!Feasibility.refusals(script, scope).isEmpty()) {
      return Optional.empty();
    }
    FaultCommand command = script.steps().get(0).command();
    return Optional.of(
        new Candidate(
            fault.family(),
            recipe,
            FaultTypes.causes(command.fault()).get(0),
            target.component(),
            Duration.ofMillis(fault.use().map(FaultUse::buildUpMillis).orElse(0L))));
  }

  /** What someone who knows the cause would type. */
  List<String> response() {
    List<String> lines = new ArrayList<>(recipe.check());
    lines.add("claim " + cause.label() + " " + component);
    lines.addAll(recipe.repair());
    return lines;
  }
}
