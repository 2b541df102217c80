package dev.skew.rehearse.tune;

import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Model;
import java.util.List;

/**
 * One scenario of an automatic plan.
 *
 * @param topology the scenario sections that define the cluster and its load
 */
public record PlannedScenario(
    String name, Model model, String topology, PlanTiming timing, List<PlannedFault> faults) {

  public PlannedScenario {
    faults = List.copyOf(faults);
  }

  public PlannedScenario withFaults(List<PlannedFault> others) {
    return new PlannedScenario(name, model, topology, timing, others);
  }

  /** The scenario file. */
  public String text() {
    StringBuilder text = new StringBuilder();
    if (faults.size() > 1) {
      text.append("# For skew tune --per-entry, which injects these faults one at a time.\n");
    }
    text.append("name: ").append(name).append("\nmodel: ").append(model.number());
    text.append("\nduration: ").append(Durations.format(timing.durationMillis()));
    text.append('\n').append(topology).append("timeline:\n");
    faults.forEach(fault -> text.append(fault.timelineEntry(timing)));
    return text.toString();
  }
}
