package dev.skew.serve.http.scenario;

import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BuiltIns;
import java.util.stream.Stream;

/** The words by which the web UI calls a scenario. */
public final class ScenarioTitle {

  private ScenarioTitle() {}

  /** The title of its drill, or the summary that {@code skew list} prints, or else its name. */
  public static String of(Scenario scenario) {
    return Stream.of(
            scenario.drill().map(DrillPart::title).orElse(""),
            BuiltIns.summary(scenario.description()))
        .filter(each -> !each.isBlank())
        .findFirst()
        .orElse(scenario.name());
  }
}
