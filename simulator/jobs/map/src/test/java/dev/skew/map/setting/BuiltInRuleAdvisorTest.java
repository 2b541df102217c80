package dev.skew.map.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.trial.NamedFault;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuiltInRuleAdvisorTest {
  private static RuleSet team(String expression) {
    return AlertCases.ruleSet(
        "{alert: A, labels: {severity: warning}, expr: '" + expression + "'}");
  }

  @ParameterizedTest
  @CsvSource({
    "kube_pod_info, DeploymentDown, WorkloadMissing",
    "kube_pod_info, CronJobNotSucceeding, CronJobSuspended",
    "patroni_postgres_timeline + pg_up + pg_replication_slots_active, PostgresSlotInactive, PatroniFailover",
    "mysql_up, MysqlRowLockWaits, VersionSkew",
    "etcd_server_has_leader, EtcdFsyncSlow, ByzantineNode"
  })
  void onlyRulesThatATeamWouldKeepAreSuggested(String own, String kept, String dropped) {
    assertThat(
            AlertingConfig.of(BuiltInRuleAdvisor.suggestible(Model.DEFAULT.rules(), team(own)))
                .alerts())
        .extracting(Rule::name)
        .contains(kept)
        .doesNotContain(dropped);
  }

  private record OwnRule(Rule.Alerting rule, AlertFacts facts, Verdict verdict)
      implements TeamRule {}

  @Test
  void theMostSpecificOfTheFastRulesIsSuggestedWithAForThatOutlastsTheNoise() {
    List<Addition> additions =
        suggested(
            new ScriptedRule("expr: etcd_broad > 100, for: 1m")
                .fault("crash", 900)
                .fault("other", 900),
            new ScriptedRule("expr: etcd_slow > 100, for: 5m").fault("crash", 900),
            new ScriptedRule("expr: etcd_specific > 100").deploy(9000, 60).fault("crash", 9000));

    assertThat(additions).hasSize(1);
    assertThat(PromqlEngine.format(additions.get(0).rule().expression()))
        .startsWith("etcd_specific");
    assertThat(additions.get(0).of(ScriptedRule.named("crash")).medianSeconds()).isEqualTo(120);
    assertThat(additions.get(0).target()).isEqualTo("rules.yml");
  }

  @Test
  void noRuleIsSuggestedThatIsNoisyUnconfirmedOrOnTheMetricOfASilentRule() {
    assertThat(
            suggested(
                new ScriptedRule("expr: etcd_noisy > 100").deploy(9000, 5000).fault("crash", 9000),
                new ScriptedRule("expr: etcd_lucky > 100").fault("crash", 900, 6),
                new ScriptedRule("expr: etcd_own > 100").fault("crash", 900)))
        .isEmpty();
  }

  private static List<Addition> suggested(ScriptedRule... builtIn) {
    RuleSet own = AlertCases.ruleSet("{alert: Own, expr: etcd_own > 5000}");
    JudgedRule silent = new ScriptedRule("expr: etcd_own > 5000").judged(Behavior.MISSES_INCIDENT);
    List<OwnRule> team =
        List.of(new OwnRule(own.alerts().get(0), silent.facts(), silent.verdict()));
    List<NamedFault> missed =
        BuiltInRuleAdvisor.needingRule(
            List.of(ScriptedRule.named("crash")), team, Optional.empty());
    return new BuiltInRuleAdvisor(
            builtIn[0].evaluator().ruleSet(),
            Stream.of(builtIn).map(ScriptedRule::runs).toList(),
            own,
            List.of())
        .additionsFor(missed, team);
  }

  @Test
  void aFaultThatOnlyShowsAGapNeedsNoRuleUnlessItIsNamed() {
    RuleSet rules = team("kube_job_status_failed > 0");
    TuningPlan plan =
        TuningPlan.of(
            rules, Optional.empty(), MonitoringProfile.DEFAULT, Model.DEFAULT, /* adopts= */ true);
    Set<String> aimed =
        plan.aimedAt(rules.alerts().get(0)).stream()
            .map(PlannedFault::name)
            .collect(Collectors.toSet());

    assertThat(plan.faults().filter(each -> !BuiltInRuleAdvisor.concerns(each, aimed, List.of())))
        .extracting(PlannedFault::name)
        .containsExactly("deployment-down");
    assertThat(plan.faults())
        .allMatch(each -> BuiltInRuleAdvisor.concerns(each, aimed, List.of("deployment-down")))
        .extracting(PlannedFault::name)
        .contains("job-failing", "job-suspended");
  }
}
