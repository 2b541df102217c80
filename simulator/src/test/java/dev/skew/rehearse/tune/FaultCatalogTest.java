package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.trial.Experiment;
import dev.skew.rehearse.tune.trial.NamedFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FaultCatalogTest {

  private static final Path PAGE = Path.of("../docs/tuning.md");
  private static final String BEGIN = "<!-- planned faults -->\n";
  private static final String END = "<!-- end of planned faults -->";
  private static final List<PlannedFault> ALL =
      Plans.ALL.stream().flatMap(each -> each.faults().stream()).toList();

  @Test
  void everyPlanIsAValidScenarioWithAClassForEachFault() {
    PlanTiming timing = PlanTiming.of(List.of());
    for (PlannedSystem system : Plans.ALL) {
      Map<PlannedFault, Long> faults = new HashMap<>();
      system.faults().forEach(each -> faults.put(each, timing.faultMillis()));
      Scenario scenario = PlannedScenario.of(system, Model.DEFAULT, 1_000, timing, faults).read();

      assertThat(Experiment.byEntry(scenario).faults().keySet())
          .extracting(NamedFault::label)
          .containsExactlyInAnyOrderElementsOf(
              system.faults().stream().map(PlannedFault::name).toList());
    }
  }

  @Test
  void namesAreUniqueAndBlindSpotsReferToThem() {
    List<String> names = ALL.stream().map(PlannedFault::name).toList();

    assertThat(names).doesNotHaveDuplicates();
    assertThat(ALL.stream().flatMap(each -> each.use().stream()).map(FaultUse::blindSpotOf))
        .filteredOn(name -> !name.isEmpty())
        .isSubsetOf(names);
  }

  @Test
  void theDocumentationListsEveryFault() throws IOException {
    String table =
        ALL.stream()
            .map(
                each ->
                    "| `%s` | %s | %s |\n"
                        .formatted(each.name(), each.description(), each.hurtsUsers() ? "yes" : ""))
            .map(
                row ->
                    row.matches("(?s)\\| `[a-z-]+-\\d{3}`.*")
                        ? row.replaceAll("\\b[45]\\d\\d\\b", "NNN")
                        : row)
            .distinct()
            .collect(
                Collectors.joining(
                    "", "| Fault | Description | Hurts users |\n| --- | --- | --- |\n", ""));
    String page = Files.readString(PAGE);
    String expected =
        page.substring(0, page.indexOf(BEGIN) + BEGIN.length())
            + table
            + page.substring(page.indexOf(END));
    if (Boolean.getBoolean("update")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(Files.readString(PAGE)).isEqualTo(expected);
  }

  @Test
  void theSizesOfAFamilyAscend() {
    assertThat(ALL)
        .filteredOn(each -> each.family().equals("app-errors"))
        .extracting(each -> each.name() + " " + each.size() + " " + each.hurtsUsers())
        .containsExactly("app-few-errors 1 true", "app-errors 2 true", "app-outage 3 true");
  }
}
