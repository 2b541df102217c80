package example.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScenarioSchema;
import dev.skew.rehearse.scene.NodeShape;
import dev.skew.rehearse.scene.Scene;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class LockSystemIT {

  private static final Path SCENARIO = Path.of("stuck-locks.yaml");

  @Test
  void theScenarioMeetsItsExpectationsAndIsDeterministic() throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read(SCENARIO), 1);

    Report report = new Simulation().run(request, RunListener.NONE);

    assertThat(report.expectations()).hasSize(6).allMatch(Report.ExpectationResult::met);
    assertThat(new Simulation().run(request, RunListener.NONE)).isEqualTo(report);
  }

  @Test
  void withoutTheFaultItsSymptomsAreMissing() throws Exception {
    Scenario healthy = ScenarioReader.read(SCENARIO).withTimeline(List.of());

    Report report = new Simulation().run(RunRequest.of(healthy, 1), RunListener.NONE);

    assertThat(report.expectations())
        .extracting(Report.ExpectationResult::met)
        .containsExactly(true, false, false, true, false, false);
  }

  @Test
  void theShellListsTheLocksUntilTheFaultIsCleared() throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read(SCENARIO), 1);
    try (SingleUserShell desk =
        new SingleUserShell(request, 100 * SimTime.SECOND, List.of(), RunListener.NONE)) {
      assertThat(desk.type("ssh lock-0 lockctl").out().lines()).hasSizeGreaterThan(15);
      assertThat(desk.type("curl lock-0:7400/metrics").out()).contains("lock_leases ");
      assertThat(desk.type("kubectl get statefulsets").out()).containsPattern("lock +1/1");
      assertThat(desk.type("help").out()).contains("lockctl");

      desk.type("chaos clear && sleep 5");

      assertThat(desk.type("ssh lock-0 lockctl").out().lines()).hasSizeLessThan(10);
    }
  }

  @Test
  void aServiceCanCallIt() throws Exception {
    String scenario =
        """
        name: caller
        duration: 10s
        topology:
          nodes: [{ role: service, service: web }, { role: lock }, { role: client }]
        services:
          graph: [{ name: web }]
          edges: [{ from: web, to: lock }]
        workloads:
          - { name: users, target: services, open: { rate: 2/s }, mix: { write: 1 }, start: 2s }
        """;

    Report report =
        new Simulation()
            .run(RunRequest.of(ScenarioReader.read("caller.yaml", scenario), 1), RunListener.NONE);

    assertThat(report.measures().getOrDefault("request-success", 0).doubleValue())
        .isGreaterThan(0.5);
  }

  @Test
  void sharedFaultsApplyToItsNodes() throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read(SCENARIO), 1);
    try (SingleUserShell desk =
        new SingleUserShell(request, 10 * SimTime.SECOND, List.of(), RunListener.NONE)) {
      desk.type("chaos node crash --kind kill --nodes role:lock && sleep 30");

      assertThat(desk.type("ssh lock-0 lockctl").err()).contains("does not respond");
      assertThat(desk.type("promql 'up{job=\"lock\"}'").out()).contains("=> 0");
    }
  }

  @Test
  void aDrillHidesTheFaultUnderItsOwnClass() throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read(SCENARIO), 1);
    DrillMonitor watch = new DrillMonitor(request);

    new Simulation().run(request, watch);

    assertThat(watch.faults())
        .extracting(fault -> fault.what().label(), HiddenFault::nodes)
        .containsExactly(Tuple.tuple("stuck-locks", List.of("lock-0")));
  }

  @Test
  void theRecoveryCheckNamesTheServerWhileLeasesAreOverdue() throws Exception {
    List<RecoveryCheck> checks = new ArrayList<>();
    Map<Long, List<String>> problems = new HashMap<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            cluster.deployments().stream()
                .filter(LockDeployment.class::isInstance)
                .forEach(each -> checks.add(each.recoveryCheck()));
            return List.of();
          }

          @Override
          public boolean endsRun(long atNanos) {
            problems.put(
                atNanos / SimTime.SECOND,
                checks.get(0).problems(atNanos).stream().map(RecoveryProblem::text).toList());
            return false;
          }
        };

    new Simulation().run(RunRequest.of(ScenarioReader.read(SCENARIO), 1), listener);

    assertThat(problems)
        .containsEntry(50L, List.of())
        .containsEntry(100L, List.of("lock-0 holds locks past their lease"))
        .containsEntry(130L, List.of());
  }

  @Test
  void theSceneDrawsItsNodesAsDiamonds() throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read(SCENARIO), 1);
    SiteRecorder site = new SiteRecorder(request.scenario());

    new Simulation().run(request, site);

    assertThat(Scene.of(site.premises()).nodes())
        .extracting(node -> node.source().nodeShape(), node -> node.source().roleLabel())
        .containsExactly(Tuple.tuple(NodeShape.DIAMOND, "lock server"));
  }

  @Test
  void helpSchemaAndReferenceDeriveFromTheDeclarations() {
    assertThat(FaultGrammar.help("lock")).contains("chaos lock stall-expiry");
    assertThat(ScenarioSchema.json()).contains("\"locks\"", "\"lock\"", "\"overdue-leases\"");
    assertThat(ScenarioSchema.reference())
        .contains("`chaos lock stall-expiry`", "`lease`", "`lease-expired`");
  }

  @Test
  void rulesOnItsMetricCanBeExercised() throws Exception {
    String text =
        "groups: [{name: g, rules: [{alert: A, expr: 'lock_leases{job=\"lock\"} > 15'}]}]";
    List<RuleGroup> groups = RuleFile.read("r.yml", text, RuleFile.Dialect.DEFAULT).groups();

    SelectorCoverage coverage = ReferenceSeries.coverage(groups, MonitoringProfile.DEFAULT);

    assertThat(coverage.of((Rule.Alerting) groups.get(0).rules().get(0)).isTestable()).isTrue();
  }

  @Test
  void itsAlertFiresAndLeadsToItsRunbook() throws Exception {
    RunRequest request = RunRequest.of(ScenarioReader.read(SCENARIO), 1);
    try (SingleUserShell desk =
        new SingleUserShell(
            request, 115 * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE)) {
      assertThat(desk.type("promql ALERTS").out()).contains("LocksPilingUp");
      assertThat(desk.type("runbook stuck-locks").out()).contains("List the held locks");
    }
    assertThat(Model.V2.ruleFiles()).extracting(RuleSource::name).doesNotContain("lock.yml");
  }

  @Test
  void itsRulesAndRunbooksJoinThoseOfFrozenModel3() throws Exception {
    String text =
        Files.readString(SCENARIO)
            + "remedies: [{ alert: LocksPilingUp, fault: chaos node restart --nodes lock-0 }]";
    RunRequest request = RunRequest.of(ScenarioReader.read("remedy.yaml", text, Model.V3), 1);

    // The hash of release 2e5eb61f, in which the alert restarts the server at 108 s.
    assertThat(new Simulation().run(request, RunListener.NONE).traceHash())
        .isEqualTo("e5d807281069d0ce");
    assertThat(RunbookPack.of(Model.V3)).anyMatch(each -> each.name().equals("stuck-locks"));
  }

  @Test
  void errorsAreReportedWithTheirPosition() throws Exception {
    String text =
        Files.readString(SCENARIO)
            .replace("lease: 2s", "leese: 2s")
            .replace("--nodes lock-0", "--nodes client-0");

    assertThatThrownBy(() -> ScenarioReader.read("x.yaml", text))
        .hasMessageContainingAll(
            "x.yaml:8:", "did you mean lease?", "x.yaml:12:", "client-0 has role client");
  }

  @Test
  void theGuideQuotesTheExample() throws Exception {
    Matcher block =
        Pattern.compile("(?s)\\]\\(\\.\\./extending/([^)]+)\\):\n\n```\\w+\n(.*?)```")
            .matcher(Files.readString(Path.of("../development/extending.md")));
    List<MatchResult> quotes = block.results().toList();

    assertThat(quotes).hasSizeGreaterThan(4);
    for (MatchResult quote : quotes) {
      assertThat(Path.of(quote.group(1)))
          .content()
          .containsIgnoringWhitespaces(quote.group(2).split("\n\n"));
    }
  }
}
