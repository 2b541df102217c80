package dev.skew.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.scenarios.PinnedRun.Length;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scenario files of the first release meet their expectations under the current model. */
@Tag("soak")
class ReleasedScenariosIT {

  private static final Path RELEASED = PinnedRun.fileOf(Model.V1).resolveSibling("scenarios");

  /** Files that expect a result that was wrong. docs/upgrading.md gives the reasons. */
  private static final Set<String> CORRECTED =
      Set.of(
          "safe/replica-lag-injection.yaml",
          "unsafe/promoted-minority.yaml",
          // Their services do more work than the default CPUs can.
          "cascade-timeout.yaml",
          "duplicate-operations.yaml",
          "retry-storm-budgets.yaml");

  static List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(RELEASED)) {
      return files
          .map(file -> Catalog.name(RELEASED.relativize(file)))
          .filter(name -> name.endsWith(".yaml"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void passesUnlessItsResultWasCorrected(String name) throws IOException, ScenarioException {
    Scenario scenario =
        ScenarioReader.read(name, Files.readString(RELEASED.resolve(name)), Model.DEFAULT);

    Report report = Length.byDefault(scenario).run(scenario, 1, List.of());

    assertThat(report.verdict() == Report.Verdict.FAILED)
        .as(
            "%s fails: %s %s",
            name,
            report.expectations().stream().filter(ExpectationResult::failsTheRun).toList(),
            report.violations())
        .isEqualTo(CORRECTED.contains(name));
  }
}
