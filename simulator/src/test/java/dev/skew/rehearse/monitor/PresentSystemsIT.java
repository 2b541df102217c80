package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.catalog.CatalogSource;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.ApplicableFaults;
import dev.skew.serve.cli.Terminal;
import dev.skew.world.plugin.Plugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a scenario lists agrees with the series of its run. */
class PresentSystemsIT {

  private static final String STORE =
      "name: s\nduration: 50s\ntopology: { nodes: [{ role: store, count: 3 }] }\n";

  static Stream<Scenario> systems() {
    String workload =
        "workloads: [{ name: w, target: %s, open: { rate: 2/s }, mix: { write: 1 } }]";
    String application =
        """
        topology: { nodes: [%s] }
        services: { graph: [{ name: web }] }
        workloads: [{ name: w, target: services, open: { rate: 2/s } }]
        """;
    String pods = "kubernetes: { objects: [{ kind: Deployment, metadata: { name: web } }] }";
    String nodes = "topology: { nodes: [{ role: %s, count: %d }] }\n";
    return Stream.of(
            nodes.formatted("store", 3) + workload.formatted("store"),
            nodes.formatted("etcd", 3) + workload.formatted("consensus"),
            nodes.formatted("mysql", 2) + workload.formatted("replicas"),
            nodes.formatted("postgres", 1) + workload.formatted("postgres"),
            nodes.formatted("kubernetes", 1) + pods,
            application.formatted("{ role: service, service: web }"),
            application.formatted("{ role: kubernetes }") + pods)
        .map(text -> TestScenarios.read("name: s\nduration: 70s\n" + text));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("systems")
  void noAlertThatARunCanTestIsLeftOut(Scenario system) {
    Monitoring run = ScrapedScenario.of(system, system.builtInRules()).monitoring();
    AlertingConfig all = AlertingConfig.of(run.ruleGroups());
    AlertAudit audit = new AlertAudit(run, all, new RuleErrors(run), system.duration().toNanos());

    List<Rule.Alerting> unlisted =
        all.alerts().stream().filter(rule -> !run.isListed(rule)).toList();

    assertThat(unlisted).isNotEmpty().doesNotContainAnyElementsOf(audit.alerts());
    assertThat(unlisted)
        .filteredOn(rule -> audit.missingData(rule).isEmpty())
        .extracting(Rule::name)
        .isEmpty();
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("systems")
  void exactlyTheScrapedJobsCanBeDropped(Scenario system) {
    List<Labels> scraped = ScrapedScenario.of(system, List.of()).series("up", 60);

    assertThat(
            ScrapeJob.all().stream()
                .map(ScrapeJob::label)
                .filter(job -> new LostTelemetry(job, "", false).hasTargetsIn(system)))
        .hasSameElementsAs(scraped.stream().map(labels -> labels.get("job")).toList());
  }

  @Test
  void aStoreListsNothingOfOtherSystems() {
    Scenario store = TestScenarios.read(STORE);

    assertThat(RulePack.alertNames(new PresentSystems(store).rules()))
        .contains("StoreReplicaDown", "WriteQuorumFailures", "HostDiskFull", "ClockSkewHigh")
        .doesNotContain(
            "PostgresDown", "MemberWithoutLeader", "ReplicationStopped", "QuotaExhausted");
    assertThat(ApplicableFaults.of(store).faults())
        .extracting(ApplicableFault::name)
        .filteredOn(name -> name.endsWith("-vanished"))
        .containsExactlyInAnyOrder(
            "store-targets-vanished", "hosts-vanished", "kube-state-metrics-vanished");
  }

  @Test
  void rulesThatTheUserChoseAreAllListed() {
    List<RuleGroup> chosen =
        Model.DEFAULT.rules().stream()
            .filter(group -> group.file().equals("postgres.yml"))
            .toList();

    assertThat(chosen).isNotEmpty();
    assertThat(new PresentSystems(TestScenarios.read(STORE)).absentAlerts(chosen)).isEmpty();
  }

  @Test
  void everySharedAlertExists() {
    assertThat(Plugins.of(CatalogSource.class))
        .flatMap(CatalogSource::sharedAlerts)
        .isNotEmpty()
        .isSubsetOf(RulePack.alertNames(Model.DEFAULT.rules()));
  }

  @ParameterizedTest
  @CsvSource({"4, done", "5, no such scrape target"})
  void theShellListsTheRunbooksOfTheStoreAndOnlyFrozenModelsDropAbsentJobs(
      int model, String answer, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("s.yaml"), STORE + "model: " + model);

    Terminal.Answer shell =
        Terminal.real()
            .type(
                "shell",
                "--scenario",
                file.toString(),
                "--at=1s",
                "-c",
                "runbook; chaos scrape drop --job mysql 2>&1");

    assertThat(shell.out())
        .contains("compaction", "disk-full", "network-path", answer)
        .doesNotContain("postgres-locks", "member-down", "shop-triage");
  }

  @Test
  void aTimelineCannotDropTheJobOfAnAbsentSystem() {
    String text = STORE + "timeline: [{ at: 1s, fault: chaos scrape drop --job mysql }]";

    assertThatThrownBy(() -> ScenarioReader.read("s.yaml", text))
        .hasMessageContainingAll("s.yaml:4", "job", "mysql");
  }
}
