package dev.skew.system.postgres.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.map.plan.TuningPlan;
import dev.skew.observe.pager.Routing;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.testkit.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each alert fires under a fault of the automatic plan, and none fires before the fault. */
@Tag("soak")
class PostgresAlertsIT {
  private static final String POSTGRES = "postgres-mixins/postgres-exporter-alerts.yaml";

  /** The other alerts of the mixin are explained in docs/systems/postgres.md. */
  private static final List<String> POSTGRES_MIXIN =
      List.of(
          "postgres-standby-down PostgreSQLDown PostgresHasExporterErrors",
          "postgres-read-only PostgresReplicationRoleChanged",
          "postgres-connection-leak PostgreSQLMaxConnectionsReached PostgreSQLHighConnections",
          "postgres-bulk-load PostgreSQLQPS PostgresTooManyCheckpointsRequested",
          "postgres-slow-query PostgreSQLCacheHitRatio",
          "postgres-all-rollbacks PostgresHasTooManyRollbacks",
          "postgres-deadlocks PostgresHasHighDeadLocks",
          "postgres-slot-abandoned PostgresHasReplicationSlotUsed");

  private static final List<String> BUILT_IN =
      List.of(
          "postgres-standby-down PostgresDown PatroniDown PgbouncerDown",
          "postgres-read-only PostgresNoPrimary PatroniNoLeader",
          "postgres-etcd-unreachable PatroniCannotReachEtcd",
          "postgres-two-primaries PostgresTwoPrimaries PatroniFailover",
          "postgres-failsafe PatroniFailsafeActive",
          "postgres-failover-paused PatroniPaused",
          "postgres-connection-leak PostgresConnectionsNearLimit PostgresConnectionsExhausted",
          "postgres-lock-queue PostgresLockWaits PostgresTableLocked PgbouncerClientsWaiting PgbouncerClientsNearLimit",
          "postgres-vacuum-blocked PostgresIdleInTransaction PostgresDeadTuples",
          "postgres-slow-query PostgresLongQuery PostgresTableScans",
          "postgres-some-rollbacks PostgresRollbacks",
          "postgres-deadlocks PostgresDeadlocks",
          "postgres-synchronous-standbys-lost PostgresCommitsWaitForStandby",
          "postgres-standby-lag PostgresReplicaLag",
          "postgres-standby-cut PostgresStandbyNotStreaming PostgresSlotInactive PostgresSlotRetainsWal",
          "postgres-archive-failing PostgresArchiveFailing",
          "postgres-xid-age-high PostgresTransactionIdAge");

  @Test
  void atLeastSeventyPercentOfThePostgresMixinFire() throws Exception {
    RuleSet rules = publicRules(POSTGRES);

    assertThat(fire(rules, POSTGRES_MIXIN).size() / (double) rules.alerts().size())
        .isGreaterThanOrEqualTo(0.7);
  }

  @Test
  void allOfThePgbouncerMixinFireWhenThePoolIsFull() throws Exception {
    RuleSet rules = publicRules("postgres-mixins/pgbouncer-alerts.yaml");

    assertThat(fired(rules, "postgres-lock-queue")).hasSize(4).containsAll(rules.names());
  }

  @Test
  void theBuiltInAlertsFire() throws Exception {
    Path file = Checkout.path("scenarios/rules/postgres.yml");
    RuleSet rules = AlertCases.read(Files.readString(file), Routing.usual());
    List<String> fired = new ArrayList<>(fire(rules, BUILT_IN));
    String edit = "chaos patroni edit-config --set postgresql.parameters.max_connections=200";
    String scenario =
        "{ name: a, duration: 12m, topology: { nodes: [{ role: postgres }, { role: etcd }] }, timeline: [{ at: 10s, fault: %s }] }";
    ScrapedScenario.of(TestScenarios.read(scenario.formatted(edit)), rules.groups())
        .monitoring()
        .episodes()
        .forEach(each -> fired.add(each.alertName()));

    assertThat(fired).containsAll(rules.names());
  }

  /** Takes rows of a fault and its alerts, and returns all these alerts. */
  private static List<String> fire(RuleSet rules, List<String> rows) {
    List<String> all = new ArrayList<>();
    for (String row : rows) {
      List<String> words = List.of(row.split(" ", -1));
      List<String> alerts = words.subList(1, words.size());
      assertThat(fired(rules, words.get(0))).as(words.get(0)).containsAll(alerts);
      all.addAll(alerts);
    }
    return all;
  }

  private static Set<String> fired(RuleSet rules, String fault) {
    PlannedScenario planned =
        TuningPlan.of(rules, Optional.empty(), MonitoringProfile.DEFAULT, Model.DEFAULT, false)
            .only(List.of(fault))
            .scenarios()
            .get(0);
    Monitoring run = ScrapedScenario.of(planned.read(), rules.groups()).monitoring();
    long startMillis = run.millisAt(0) + planned.timing().warmUpMillis();
    Set<String> alerts = new TreeSet<>();
    run.episodes()
        .forEach(
            each ->
                each.firedAtMillis()
                    .ifPresent(
                        millis -> {
                          assertThat(millis).as(each.alertName()).isGreaterThan(startMillis);
                          alerts.add(each.alertName());
                        }));
    return alerts;
  }

  private static RuleSet publicRules(String name) throws Exception {
    return AlertCases.read(Files.readString(PublicRules.require(name)), Routing.usual());
  }
}
