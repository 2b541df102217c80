package dev.skew.training.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.testkit.Checkout;
import dev.skew.training.generate.Trial.Verdict;
import dev.skew.world.fault.TimelineEntry;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentGeneratorIT {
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
  void aNamedFaultIsInjectedWithItsOwnCommand() throws Exception {
    GeneratedIncident incident =
        generator(TWO_SERVICES).generate("app-very-slow-orders", 7, NO_RULES);

    assertThat(incident.seed()).isEqualTo(7);
    assertThat(incident.text())
        .contains(
            ApplicableFaults.of(read(TWO_SERVICES)).faults().stream()
                .filter(each -> each.name().equals("app-very-slow-orders"))
                .findFirst()
                .orElseThrow()
                .fault()
                .command());
    assertThat(incident.responder()).contains("kubectl rollout undo deployment/orders");
  }

  @ParameterizedTest
  @CsvSource({
    "app-outage-ordres, did you mean app-outage-orders?",
    "orders-outage, the nearest are app-outage-orders",
    "app-backend-down-web, no story and repair for app-backend-down-web",
    "app-few-errors-web, does not hurt users enough"
  })
  void aNamedFaultThatCannotBePlayedIsRefusedWithTheReason(String name, String reason) {
    assertThatThrownBy(() -> generator(TWO_SERVICES).generate(name, 1, NO_RULES))
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "shop, 1, service rate-limit --service payments --to 0.2/s",
    "shop, 2, mysql long-transaction --rows 50% --nodes mysql-0",
    "shop, 3, node crash --kind kill --nodes payments-0",
    "shop, 4, service configure --service web --set MYSQL_TIMEOUT=1ms",
    "kubernetes/shop-on-kubernetes, 1, kube break --object deployment/ingress --with cpu-limit",
    "kubernetes/shop-on-kubernetes, 2, kube break --object deployment/orders --with deletion",
    "postgres/shop-failsafe, 2, postgres bad-plan --takes 2s"
  })
  void theSeedsOfModel3KeepTheirIncidents(String name, long seed, String command) throws Exception {
    String text = "model: 3\n" + Files.readString(Checkout.path("scenarios", name + ".yaml"));

    assertThat(generator(text).select(seed).recipe().command()).isEqualTo("chaos " + command);
  }

  @Test
  void onlyModel4SelectsAddedIncidents() {
    assertThat(Candidate.of(read(TWO_SERVICES))).containsKey("app-instances");
    assertThat(Candidate.of(read("model: 3\n" + TWO_SERVICES))).doesNotContainKey("app-instances");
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
