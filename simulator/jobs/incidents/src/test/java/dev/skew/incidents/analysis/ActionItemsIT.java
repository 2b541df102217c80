package dev.skew.incidents.analysis;

import static dev.skew.incidents.analysis.LeakingShop.MACHINES;
import static dev.skew.incidents.analysis.LeakingShop.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.DOUBLE;

import dev.skew.incidents.Dialog;
import dev.skew.incidents.IncidentJob;
import dev.skew.incidents.IncidentReport;
import dev.skew.incidents.IncidentRequest;
import dev.skew.incidents.Subject;
import dev.skew.incidents.TestIncidents;
import dev.skew.incidents.analysis.ActionItems.Outcome;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.incident.ImpactChange.Tally;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.TestScenarios;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionItemsIT {

  private static final Optional<Replayed> CAUSE = Optional.of(Replayed.CAUSE);

  @Test
  void itemsChangeAServiceOnMachines() {
    List<Outcome> all =
        compare(
            MACHINES,
            "pool web=50",
            "timeout web:stock=2s",
            "replicas web=6",
            "canary web",
            "timeout web=100us");

    assertThat(all)
        .extracting(Outcome::effect)
        .containsExactly("", "prevents", "no-effect", "reduces", "reduces", "worse");
    assertThat(all.get(1).summary()).isEqualTo("0 of 607 requests failed (0%); no page");
  }

  @Test
  void itemsChangeAServiceInPods() {
    assertThat(compare(PODS, "pool web=50", "replicas web=6", "probe web=/health", "canary web"))
        .extracting(Outcome::effect)
        .containsExactly("", "prevents", "reduces", "reduces", "reduces");
  }

  @Test
  void aCanaryIsOneExtraPodUntilTheRollback() {
    String failing = PODS.replace("--leak-connections 10%", "--fail 100%").replace("170s", "105s");
    List<Outcome> all = compare(failing, "canary web");

    // The release lasts for half of the counted time, and reaches one pod of three.
    assertThat(all.get(1).requests()).extracting(Tally::failedShare, DOUBLE).isBetween(0.12, 0.2);
    assertThat(compare(failing.replace("--fail 100%", ""), "canary web").get(1).summary())
        .contains("no bad release");
  }

  @Test
  void aPageThatAnItemCausesBeforeTheFaultIsReported() throws Exception {
    String rule =
        "alert: Errors, labels: { severity: page }, expr: 'sum(nginx_ingress_controller_requests{status=~\"5..\"}) > 0'";
    var replay = withRule(MACHINES.replace("at: 30s", "at: 100s"), rule);

    assertThat(compare(replay, List.of("timeout web=100us"), new Simulation()).get(1).summary())
        .matches(
            ".*no new page .already before the first fault, 3\\d\\d requests failed and Errors began to page.");
  }

  @Test
  void aTeamsOwnSeverityPages() throws Exception {
    String rule =
        "alert: New, labels: { severity: my-team }, expr: 'app_build_info{version=\"v2.2.0\"}'";
    var all =
        compare(
            withRule(MACHINES, rule),
            List.of("alert app_build_info{version=\"v2.2.0\"}"),
            new Simulation());

    assertThat(all.get(0).summary()).contains("New paged");
    assertThat(all.get(1).verdict()).isEqualTo("no effect");
  }

  @ParameterizedTest
  @CsvSource({
    "severity=critical, pages-sooner",
    "team=shop, pages-sooner",
    "team=other, not-tested"
  })
  void aNewAlertGetsTheLabelsThatTheRoutingPages(String matcher, String effect) throws Exception {
    ActionItems own = withRule(MACHINES, "alert: Down, labels: { team: shop }, expr: up == 0");
    Routing routing =
        Routing.read(
            "alertmanager.yml",
            """
            route: { receiver: chat, routes: [{ receiver: pager, matchers: ['%s'] }] }
            receivers: [{ name: chat }, { name: pager, pagerduty_configs: [{ routing_key: a }] }]
            """
                .formatted(matcher));
    var alerting =
        new AlertingConfig(own.alerting().rules(), List.of(), Optional.of(routing), Set.of());
    var replay =
        new ActionItems(
            MACHINES, own.request(), alerting, Optional.empty(), CAUSE, any -> Optional.empty());

    var all =
        compare(replay, List.of("alert app_build_info{version=\"v2.2.0\"}"), new Simulation());

    assertThat(all.get(1).effect()).as(all.get(1).summary()).isEqualTo(effect);
  }

  @Test
  void aLockTimeoutEndsALockQueue() {
    String scenario =
        """
        name: migration
        duration: 2m
        topology: { nodes: [{ role: service, service: web }, { role: postgres }, { role: client }] }
        services:
          graph: [{ name: web }]
          edges: [{ from: web, to: postgres, timeout: 2s }]
        workloads: [{ name: users, target: services, start: 10s, open: { rate: 4/s } }]
        timeline: [{ at: 30s, fault: chaos postgres lock-queue }]
        """;

    List<Outcome> all =
        compare(scenario, "postgres lock_timeout=5s", "postgres lock_time=5s", "postgres where=1");

    assertThat(all.get(1).verdict()).matches("reduces by 9\\d%");
    assertThat(all.get(2).summary()).contains("lock_timeout");
    assertThat(all.get(3).effect()).isEqualTo("not-tested");
    assertThat(compare(MACHINES, "postgres lock_timeout=5s").get(1).summary())
        .contains("no PostgreSQL");
  }

  @Test
  void aSingleItemAndItsCheckShareARun() {
    List<RunRequest> runs = new ArrayList<>();
    SimulationRunner counting =
        (request, listener) -> {
          runs.add(request);
          return new Simulation().run(request, listener);
        };
    Subject subject = TestIncidents.onScenario("- 2024-03-05 14:30 UTC Oh", Map.of(), MACHINES);
    var questions =
        new Questions(
            false, Optional.empty(), List.of("pool web=50"), true, false, Optional.empty());

    Work<IncidentReport> work =
        new IncidentJob(Dialog.NONE).prepare(new IncidentRequest(subject, questions, 1));
    Answers answers = work.run(counting).answers();

    assertThat(answers.outcomes()).hasSize(2);
    assertThat(runs)
        .as("the item, the replay without it, and the comparison with the timeline")
        .hasSize(3)
        .hasSize(work.runs());
    assertThat(answers.regressionCheck().orElseThrow()).contains("availability");
  }

  private static ActionItems withRule(String text, String rule) throws Exception {
    Scenario scenario = TestScenarios.read(text);
    String file = "groups: [{ name: a, interval: 15s, rules: [{ " + rule + " }] }]";
    var rules = RuleFile.read("rules.yml", file, scenario.monitoring().dialect()).groups();
    return new ActionItems(
        text,
        RunRequest.of(scenario, 1),
        AlertingConfig.of(rules),
        Optional.empty(),
        CAUSE,
        any -> Optional.empty());
  }

  @Test
  void anAlertIsJudgedByItsPage() {
    List<Outcome> all =
        compare(
            MACHINES,
            "alert app_build_info{version=\"v2.2.0\"}",
            "alert up == 0 for 2m",
            "alert app_build_info{version=\"v2.2.0\"} for 6h");

    assertThat(all)
        .extracting(Outcome::effect)
        .containsExactly("", "pages-sooner", "not-tested", "not-tested");
    assertThat(all.get(2).summary()).startsWith("not exercised");
    assertThat(all.get(3).summary()).contains("too short");
    assertThat(all.get(1).requests()).isEqualTo(all.get(0).requests());
  }

  @ParameterizedTest
  @CsvSource({
    "pool nobody=5, name one of the calls",
    "replicas nobody=5, no service nobody",
    "probe stock=/health, nothing probes stock",
    "canary stock, no bad release",
    "timeout web=5parsecs, 5parsecs",
    "chaos node crash --nodes web-0, not an operator action",
    "chaos service pool --edge web:stock --size 50 --duration 10s, cleared",
    "alert no_such_metric > 0, no_such_metric",
    "alert up == 1, active before the first fault",
    "chaos \177 a, unknown command",
    "postgres null=1, no PostgreSQL",
    "alert up ==, ''"
  })
  void anItemThatProvesNothingIsNotTested(String item, String reason) {
    Outcome outcome = compare(MACHINES.replace("3m", "50s").replace("170s", "45s"), item).get(1);

    assertThat(outcome.verdict()).isEqualTo("not tested");
    assertThat(outcome.summary()).contains(reason);
  }

  @Test
  void aSymptomReplayTestsNoChangeAndNoSilentAlert() {
    assertThat(
            compare(
                replay(MACHINES, true), List.of("pool web=50", "alert up == 0"), new Simulation()))
        .extracting(Outcome::effect)
        .containsExactly("", "not-tested", "not-tested");
  }

  @Test
  void aFailureOfTheSimulationIsNoVerdict() {
    SimulationRunner failing =
        (request, listener) -> {
          if (request.scenario().timeline().size() > 2) {
            throw new IllegalArgumentException("a defect");
          }
          return new Simulation().run(request, listener);
        };

    assertThatThrownBy(() -> compare(replay(MACHINES, false), List.of("pool web=50"), failing))
        .hasMessage("a defect");
  }

  @Test
  void anItemBeyondALimitIsNotTested() {
    ActionItems own = replay(MACHINES, false);
    Function<Scenario, Optional<String>> limit =
        it -> Optional.of("too many nodes").filter(any -> it.topology().nodes().size() > 9);
    var limited =
        new ActionItems(MACHINES, own.request(), own.alerting(), own.recorded(), CAUSE, limit);

    assertThat(compare(limited, List.of("replicas web=20"), new Simulation()).get(1))
        .extracting(Outcome::effect, Outcome::summary)
        .containsExactly("not-tested", "too many nodes");
  }

  @Test
  void suggestionsFitTheSystem() {
    assertThat(replay(MACHINES, false).suggestions())
        .contains("pool web=50", "probe web=/health", "canary web");
    assertThat(replay(PODS, false).suggestions()).contains("replicas web=4", "canary web");
    assertThatThrownBy(() -> Questions.ofItems(List.of("pool web"))).hasMessageContaining("=SIZE");
  }

  @ParameterizedTest
  @CsvSource({
    "100, 90, no effect",
    "100, 50, reduces by 50%",
    "100, 150, worse",
    "2, 0, not tested"
  })
  void aSmallDifferenceIsNoise(long before, long now, String verdict) {
    assertThat(
            new Tally(1000, now, 0, null, true)
                .verdict(new Tally(1000, before, 0, null, true))
                .text())
        .startsWith(verdict);
  }

  @Test
  void slowRequestsCountIfTheRecordGivesALatency() {
    String slow = MACHINES.replace("--leak-connections 10%", "--slow 200");
    List<Outcome> all =
        compare(
            replay(slow, false, Optional.of(Duration.ofMillis(400))),
            List.of("canary web"),
            new Simulation());

    assertThat(all.get(1).summary()).contains("were slow");
    assertThat(all.get(1).effect()).isEqualTo("reduces");
  }

  private static List<Outcome> compare(
      ActionItems replay, List<String> items, SimulationRunner runner) {
    return replay.compare(items, replay.run(List.of(), runner), each -> replay.run(each, runner));
  }

  private static List<Outcome> compare(String scenario, String... items) {
    return compare(replay(scenario, false), List.of(items), new Simulation());
  }

  private static ActionItems replay(String text, boolean isSymptom) {
    return replay(text, isSymptom, Optional.empty());
  }

  private static ActionItems replay(String text, boolean isSymptom, Optional<Duration> latency) {
    Scenario scenario = TestScenarios.read(text);
    var recorded =
        new RecordedImpact("web", 0, OptionalLong.empty(), OptionalDouble.empty(), latency);
    AlertingConfig rules = AlertingConfig.of(scenario.builtInRules());
    return new ActionItems(
        text,
        RunRequest.of(scenario, 1),
        rules,
        Optional.of(recorded),
        isSymptom ? Optional.of(Replayed.SYMPTOM) : CAUSE,
        any -> Optional.empty());
  }
}
