package dev.skew.alerts.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.parallel.Workers;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Searches rule files with one known blind spot each. Three quick ones run by default; {@code
 * -Dskew.planted=2000} searches all, with that limit on runs.
 */
@Tag("soak") // SearchCommandIT finds one of these by default
@Tag(Soak.LONG)
class PlantedBlindSpotsIT {

  private static final Path SCENARIOS = Checkout.path("scenarios");
  private static final Path RULES = SCENARIOS.resolve("rules/blind-spots");
  private static final int RUNS = Integer.getInteger("skew.planted", 32);

  static Stream<String> planted() throws IOException {
    if (Integer.getInteger("skew.planted") == null) {
      return Stream.of("absent-metric", "up-only", "wrong-label");
    }
    try (Stream<Path> files = Files.list(RULES)) {
      return files
          .map(file -> String.valueOf(file.getFileName()).replace(".yml", ""))
          .filter(name -> !name.equals("none"))
          .sorted()
          .toList()
          .stream();
    }
  }

  @ParameterizedTest
  @MethodSource("planted")
  void blindSpotIsFoundAndMinimized(String name)
      throws IOException, BadFileException, ScenarioException {
    SearchResult result = search(name);

    assertThat(result.findings())
        .isNotEmpty()
        .allSatisfy(each -> assertThat(each.faults()).hasSizeLessThanOrEqualTo(2));
  }

  private static SearchResult search(String name)
      throws IOException, BadFileException, ScenarioException {
    String rules = Files.readString(RULES.resolve(name + ".yml"));
    String text = Files.readString(SCENARIOS.resolve("plain-cluster.yaml"));
    SearchRequest request =
        new SearchRequest(
            new ScenarioFile(
                Path.of("plain-cluster.yaml"),
                text,
                ScenarioReader.read("plain-cluster.yaml", text)),
            Set.of(PropertyKind.ALERT),
            new SearchRequest.Alerting(
                RuleFile.read(name, rules, RuleFile.Dialect.DEFAULT).groups(),
                Optional.of(name),
                Optional.empty(),
                Duration.ofMinutes(2)),
            RUNS,
            1,
            OptionStyle.FLAGS);
    return Search.run(
        request,
        new Simulation(),
        Workers.CALLER,
        soFar -> soFar.findings().stream().noneMatch(Finding::isMinimal));
  }
}
