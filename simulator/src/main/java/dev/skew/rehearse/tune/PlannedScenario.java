package dev.skew.rehearse.tune;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.List;
import java.util.function.UnaryOperator;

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

  /** The same scenario with only the named faults. */
  public PlannedScenario only(List<String> names) {
    List<PlannedFault> kept = faults.stream().filter(each -> names.contains(each.name())).toList();
    return new PlannedScenario(name, model, topology, timing, kept);
  }

  /** The same scenario with its topology and commands changed. */
  public PlannedScenario rewrite(UnaryOperator<String> change) {
    List<PlannedFault> changed =
        faults.stream().map(each -> each.withCommand(change.apply(each.command()))).toList();
    return new PlannedScenario(name, model, change.apply(topology), timing, changed);
  }

  /** The scenario that its file describes. */
  public Scenario read() {
    try {
      return ScenarioReader.read(name, text());
    } catch (ScenarioException e) {
      throw new IllegalStateException("the planned scenario is invalid: " + e.getMessage(), e);
    }
  }

  /** The scenario file. */
  public String text() {
    YamlWriter yaml = new YamlWriter();
    if (faults.size() > 1) {
      yaml.comment("For skew tune --per-entry, which injects these faults one at a time.");
    }
    yaml.put("name", name)
        .put("model", model.number())
        .put("duration", Durations.format(timing.durationMillis()));
    if (timing.historyMillis() > 0) {
      yaml.put("history", Durations.format(timing.historyMillis()));
    }
    yaml.source(topology).begin("timeline");
    faults.forEach(fault -> fault.writeEntry(yaml, timing));
    return yaml.end().toString();
  }
}
