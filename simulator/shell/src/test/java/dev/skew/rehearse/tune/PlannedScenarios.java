package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.Model;
import java.util.List;
import java.util.Map;

/** Scenarios of the automatic plans, without rules to choose them. */
public final class PlannedScenarios {

  private PlannedScenarios() {}

  /** The scenario of a system with one of its faults. */
  public static PlannedScenario of(PlannedSystem system, String fault, PlanTiming timing) {
    PlannedFault named =
        system.faults().stream()
            .filter(each -> each.name().equals(fault))
            .findFirst()
            .orElseThrow();
    return PlannedScenario.of(
        system,
        Model.DEFAULT,
        PlannedScenario.BASE_RATE,
        timing,
        Map.of(named, timing.faultMillis()));
  }

  /** The sections that define the cluster and the load of a system. */
  public static String topology(PlannedSystem system) {
    return of(system, system.faults().get(0).name(), PlanTiming.of(List.of())).topology();
  }
}
