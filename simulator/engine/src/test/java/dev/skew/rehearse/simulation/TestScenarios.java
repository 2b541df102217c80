package dev.skew.rehearse.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.kernel.text.Problem;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/** Runs inline scenarios and reads their reports. */
public final class TestScenarios {

  private TestScenarios() {}

  /** Runs a scenario with seed 1. */
  public static Report simulate(String scenario, TimedCommand... commands) {
    return simulate(1, scenario, commands);
  }

  public static Report simulate(long seed, String scenario, TimedCommand... commands) {
    RunRequest request =
        new RunRequest(read(scenario), seed, List.of(commands), OptionalLong.empty());
    return new Simulation().run(request, RunListener.NONE);
  }

  public static Scenario read(String scenario) {
    try {
      return ScenarioReader.read("scenario.yaml", scenario);
    } catch (ScenarioException error) {
      throw new AssertionError(error);
    }
  }

  /** The errors of a scenario, which must have some. */
  public static List<String> problems(String text) {
    ScenarioException error =
        catchThrowableOfType(ScenarioException.class, () -> ScenarioReader.read("test.yaml", text));
    assertThat(error).describedAs("problems of\n%s", text).isNotNull();
    return error.problems().stream().map(Problem::toString).toList();
  }

  /** An operator command. */
  public static TimedCommand at(int second, String line) {
    return new TimedCommand(second * 1_000_000_000L, line);
  }

  /** An entry of a scenario's timeline. */
  public static String entry(int second, String line) {
    return "  - { at: %ds, fault: '%s' }\n".formatted(second, line);
  }

  public static List<String> texts(Report report) {
    return report.timeline().stream().map(TimelineEntry::text).toList();
  }

  public static double measured(Report report, String measure) {
    return Objects.requireNonNull(report.measures().get(measure)).doubleValue();
  }
}
