package dev.skew.rehearse.lever;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.stream.Collectors;

/** The levers of a fault in flat lists, with each choice as {@code key=value key=value}. */
public record TestLevers(List<String> keys, List<String> verbs, List<String> choices) {
  /** For a system in YAML, without a name, a duration and a timeline. */
  public static TestLevers of(String system, String fault) {
    Scenario scenario =
        TestScenarios.read(
            "name: levers\nduration: 5m\n"
                + system
                + "\ntimeline:\n"
                + TestScenarios.entry(60, fault));
    List<Lever> levers = Levers.onPathOf(scenario, scenario.timeline(), "");
    return new TestLevers(
        levers.stream().flatMap(each -> each.keys().stream()).toList(),
        levers.stream().flatMap(each -> each.verbs().stream()).toList(),
        levers.stream().flatMap(each -> each.choices().stream()).map(TestLevers::text).toList());
  }

  private static String text(Lever.Choice choice) {
    return choice.settings().stream()
        .map(each -> each.key() + "=" + each.value())
        .collect(Collectors.joining(" "));
  }
}
