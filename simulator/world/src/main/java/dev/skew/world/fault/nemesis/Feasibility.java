package dev.skew.world.fault.nemesis;

import dev.skew.kernel.Reason;
import dev.skew.kernel.Seed;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.SelectionRefusedException;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds, before a run, the commands that no run could execute. */
public final class Feasibility {

  private Feasibility() {}

  /** Why the commands of a script cannot be applied; empty if they can. */
  public static List<String> refusals(FaultScript script, FaultScope scope) {
    List<Reason> refusals = new ArrayList<>();
    for (FaultScript.Step step : script.steps()) {
      FaultCommand command = step.command();
      if (scope.isTopologyValid() && !Choices.dependsOnLeader(command.nodes())) {
        preflight(command, new Choices(scope, new Seed(0).random())).ifPresent(refusals::add);
      }
      FaultTypes.of(command.fault()).runValidation(command.fault(), scope).ifPresent(refusals::add);
    }
    return refusals.stream().map(Reason::text).toList();
  }

  /** The selectors of a script that refer to a leader, although nothing says of which role. */
  public static List<NodeSelector> leadersWithoutRole(FaultScript script, FaultScope scope) {
    Choices choices = new Choices(scope, new Seed(0).random());
    for (FaultScript.Step step : script.steps()) {
      preflight(step.command(), choices);
    }
    return choices.leadersWithoutRole();
  }

  private static Optional<Reason> preflight(FaultCommand command, Choices choices) {
    try {
      return FaultTypes.of(command.fault())
          .runPreflight(command.fault(), choices.of(command), choices);
    } catch (SelectionRefusedException e) {
      return Optional.of(e.reason());
    }
  }
}
