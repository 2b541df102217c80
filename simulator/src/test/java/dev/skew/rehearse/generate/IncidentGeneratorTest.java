package dev.skew.rehearse.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.generate.Trial.Verdict;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.TimelineEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentGeneratorTest {
  private static final String TWO_SERVICES =
      """
      name: bakery
      description: Until the end, orders fails. 🍞
      duration: 1m
      topology: { nodes: [{ role: service, service: web, count: 2 }, { role: service, service: orders }, { role: client }] }
      services:
        graph: [{ name: web }, { name: orders }]
        edges: [{ from: web, to: orders }]
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      "timeline": [{ at: 10s, fault: chaos service fail --service orders }]
      """;
  private static final AlertingConfig NO_RULES = AlertingConfig.of(List.of());

  @Test
  void anUnseenKindComesFirstAndItsSeedRepeatsIt() throws Exception {
    Set<String> seen = new HashSet<>(Candidate.of(read(TWO_SERVICES)).keySet());
    seen.remove("app-wrong-address");

    GeneratedIncident incident = generator(TWO_SERVICES).generate(1, seen, NO_RULES);

    assertThat(incident.scenario().cause(incident.seed())).contains("app-wrong-address");
    assertThat(incident.scenario().timeline())
        .map(TimelineEntry::benign)
        .containsExactly(false, true);
    assertThat(incident.text()).contains("release --service orders");
    assertThat(incident.responder())
        .contains("claim bad-setting web\n", "kubectl rollout undo deployment/web\n");
    assertThat(generator(TWO_SERVICES).select(incident.seed()).kind())
        .isEqualTo("app-wrong-address");
  }

  @Test
  void whatIsShownBeforeTheEndDoesNotDependOnTheCause() throws Exception {
    Set<String> shown = new HashSet<>();
    for (List<Candidate> kind : Candidate.of(read(TWO_SERVICES)).values()) {
      Scenario drill = drill(TWO_SERVICES, kind.get(0));
      DrillPart part = drill.drill().orElseThrow();
      shown.add(
          String.join(
              "|",
              drill.name(),
              drill.description(),
              part.title(),
              part.runbook(),
              part.briefing()));
      assertThat(part.debrief() + kind.get(0).response()).doesNotContain("${");
    }

    assertThat(shown)
        .singleElement()
        .asString()
        .contains("bakery", "web, orders")
        .doesNotContain("fails");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          to: orders }   | to: orders, optional: true }                                 | HARMLESS
          duration: 1m   | duration: 1m\\nhosts: { escalation: { beyondRepair: [machine] } } | NOT_REPAIRED
          { name: web }  | { name: web, errors: 50% }                                   | UNHEALTHY_BEFORE
          """)
  void aTrialRejectsWhatCannotBePlayed(String old, String changed, Verdict verdict)
      throws Exception {
    String text = TWO_SERVICES.replace(old, changed.replace("\\n", "\n"));
    Candidate fault = Objects.requireNonNull(Candidate.of(read(text)).get("host-down")).get(0);

    assertThat(Trial.run(drill(text, fault), 1, fault, NO_RULES)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"duration: 1m, model: 2, remove the key model", "workloads:.*, '', add workloads"})
  void aScenarioWithoutIncidentsIsRefusedWithTheRemedy(String line, String other, String remedy) {
    String text = TWO_SERVICES.replaceFirst(line, other.isEmpty() ? "" : "$0\n" + other);

    assertThatThrownBy(() -> generator(text)).hasMessageContaining(remedy);
  }

  @Test
  @Tag("soak")
  void theLastErrorCountsTheFaultsThatWereTried() {
    String text =
        """
        name: idle
        duration: 1m
        topology: { nodes: [{ role: service, service: web }, { role: client }] }
        services: { graph: [{ name: web }] }
        workloads: [{ name: users, target: services, open: { rate: 1/h } }]
        """;

    assertThatThrownBy(() -> generator(text).generate(1, Set.of(), NO_RULES))
        .hasMessageMatching("of [1-9]\\d* faults, [1-9]\\d* did not hurt users .*");
  }

  private static IncidentGenerator generator(String text) throws Exception {
    return new IncidentGenerator("scenario.yaml", text, read(text));
  }

  static Scenario drill(String text, Candidate fault) throws Exception {
    return read(new DrillWriter(new ScenarioSections("", text, read(text))).write(fault, 1));
  }

  private static Scenario read(String text) {
    return TestScenarios.read(text);
  }
}
