package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.NamedFault;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.ExpectedText;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FaultCatalogTest {

  private static final Path PAGE = Checkout.path("docs/reference/planned-faults.md");
  private static final List<PlannedFault> ALL =
      Plans.ALL.stream().flatMap(each -> each.faults().stream()).toList();

  @Test
  void everyPlanIsAValidScenarioWithAClassForEachFault() {
    PlanTiming timing = PlanTiming.of(List.of());
    for (PlannedSystem system : Plans.ALL) {
      Map<PlannedFault, Long> faults = new LinkedHashMap<>();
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
    ExpectedText.assertSection(PAGE, "planned faults", table);
  }

  @Test
  void theDocumentationListsEveryRoutineEvent() throws IOException {
    String table =
        CatalogEvent.all().stream()
            .filter(CatalogEvent::isOnBuiltInSystem)
            .collect(
                Collectors.toMap(
                    CatalogEvent::name,
                    FaultCatalogTest::row,
                    (first, next) -> first,
                    LinkedHashMap::new))
            .values()
            .stream()
            .collect(
                Collectors.joining(
                    "",
                    "| Event | Per week | Lasts | What happens | A rule that fires |\n| --- | --: | --- | --- | --- |\n",
                    ""));

    ExpectedText.assertSection(PAGE, "harmless conditions", table);
  }

  @Test
  void everyRoutineEventHasAValidCommandOnItsPlan() {
    for (PlannedSystem system : Plans.ALL) {
      system
          .events()
          .forEach(
              (event, fault) ->
                  assertThat(
                          RoutineScript.entry(
                                  event.name(), 0, PlannedFault.lasting(fault.command(), 60_000))
                              .script()
                              .steps())
                      .as(event.name())
                      .isNotEmpty());
    }
    assertThat(CatalogEvent.all())
        .extracting(CatalogEvent::plan)
        .isSubsetOf(Plans.ALL.stream().map(PlannedSystem::label).toList());
  }

  private static String row(CatalogEvent event) {
    PlannedFault fault =
        Objects.requireNonNull(
            Plans.ALL.stream()
                .filter(each -> each.label().equals(event.plan()))
                .findFirst()
                .orElseThrow()
                .events()
                .get(event));
    return "| `%s` | %s | %s | %s | %s |\n"
        .formatted(
            event.name(),
            Quantities.number(event.perWeek()),
            event.duration().map(each -> Durations.format(each.toMillis())).orElse("always"),
            fault.description(),
            switch (event.blame()) {
              case SETTINGS -> "is too sensitive";
              case LOGIC -> "has an error of logic";
              case ERRORS -> "may be right";
            });
  }

  @Test
  void theSizesOfAFamilyAscend() {
    assertThat(ALL)
        .filteredOn(each -> each.family().equals("app-errors"))
        .extracting(each -> each.name() + " " + each.size() + " " + each.hurtsUsers())
        .containsExactly("app-few-errors 1 true", "app-errors 2 true", "app-outage 3 true");
  }
}
