package dev.skew.rehearse.incident.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.incident.impact.CauseChain;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.tune.Causes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cause chooses the drafted system, and the nodes and times of its commands. */
class CauseSystemTest {

  private static final String TEAM =
      """
    name: team
    duration: 1m
    topology:
      nodes: [{ role: service, service: shop, count: 2 }, { role: postgres }]
    services:
      graph: [{ name: shop, endpoints: [{ name: POST /, calls: [postgres] }] }]
    workloads: [{ name: users, target: services, open: { rate: 3/s } }]
    """;

  static Draft incident(String share, String length) throws Exception {
    return ImpactDraftIT.of("# 2025-03-04\n\n- 09:00 All shop requests fail")
        .withAnswers(Map.of(Topic.AFFECTED, "shop", Topic.SEVERITY, share, Topic.END, length));
  }

  static Draft because(Draft draft, String cause) {
    return draft.withAnswers(Map.of(Topic.CAUSE, cause));
  }

  private static Draft draft(String cause) throws Exception {
    return because(incident("30%", "6m"), cause);
  }

  @Test
  void theWholeCatalogIsOffered() throws Exception {
    // These only hide a series, or differ from an offered one in their status or their size.
    String omitted = ".*-(vanished|metrics-missing|\\d{3}|once|one-error)|uplink";
    // A draft has no Pekko nodes, so their faults need a scenario of the team.
    String ofOwnCode = "pekko-.*";

    assertThat(incident("30%", "6m").causes())
        .extracting(Draft.Proposal::name)
        .doesNotHaveDuplicates()
        .containsAll(
            Causes.kinds().stream()
                .filter(kind -> !kind.matches(omitted + "|" + ofOwnCode))
                .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "etcd-quorum-loss, 2/role:etcd",
    "host-disk-space, service:shop",
    "host-disk-space-shop, service:shop",
    "host-disk-space-postgres, postgres-0",
    "host-down-mysql, mysql-0",
    "app-database-down-mysql, role:mysql",
    "clock-step, shop-0",
    "app-dependency-unreachable-backend, backend-0",
    "pod-crash-loop + host-disk-space, postgres-0",
    "app-dependency-partition, backend-0",
    "app-dependency-errors & host-down, postgres-0",
    "zone-partition, region:zone-a"
  })
  void aCauseKeepsItsExtentWhenMachinesAreAdded(String cause, String nodes) throws Exception {
    assertThat(draft(cause).mechanism().orElseThrow().words().value("--nodes")).contains(nodes);
  }

  @Test
  void theSystemHasOnlyWhatItsCausesNeed() throws Exception {
    assertThat(draft("mysql-primary-down & etcd-quorum-loss").scenario().topology().nodes())
        .extracting(Topology.Node::roleName)
        .containsOnly("service", "client", "mysql", "etcd");
    assertThat(draft("mysql-primary-down").yaml())
        .contains("POST /items, share: 30%", "invariant: acknowledged-writes, verdict: open");
  }

  @ParameterizedTest
  @CsvSource({"etcd-quorum-loss & prometheus-down", "prometheus-down & etcd-quorum-loss"})
  void monitoringFailsWithTheCauseAndOutlastsIt(String cause) throws Exception {
    Draft draft = draft(cause);

    assertThat(CauseChain.parse(cause).orElseThrow()).hasToString(cause);
    assertThat(draft.mechanism().orElseThrow().name()).isEqualTo("etcd-quorum-loss");
    assertThat(draft.scenario().timeline())
        .extracting(each -> each.window().from().toMinutes())
        .containsExactly(5L, 5L);
    assertThat(DraftIT.entries(draft.scenario()).get(1)).endsWith("--server prometheus");
    assertThat(TestScenarios.read(draft.drillYaml()).timeline()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "postgres-failover, 30s, failover, 2m30s",
    "postgres-failover, 30s, fix, 30s",
    "zone-partition, 6m, fix, 5m5s",
    "zone-partition, 1m, fix, 45s"
  })
  void aFaultCanEndBeforeOrAfterItsImpact(
      String cause, String length, String ending, String duration) throws Exception {
    Draft draft = because(incident("30%", length).withAnswers(Map.of(Topic.ENDING, ending)), cause);

    assertThat(DraftIT.entries(draft.scenario()).get(0)).endsWith("--duration " + duration);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcd-member-down + etcd-member-down | etcd-2 | etcd-1",
        "etcd-member-down + etcd-quorum-loss | etcd-2 | etcd-1",
        "etcd-member-down for=30s + etcd-quorum-loss | etcd-2 | etcd-2,etcd-1",
        "mysql-replica-down + mysql-replica-down | mysql-1 | mysql-2"
      })
  void aClusterLosesItsMembersOneByOne(String cause, String first, String second) throws Exception {
    assertThat(DraftIT.entries(draft(cause).scenario()))
        .map(each -> CommandWords.of(each).value("--nodes").orElseThrow())
        .containsExactly(first, second);
  }

  @ParameterizedTest
  @CsvSource({
    "mysql-primary-down + mysql-restarts-read-only, 1m30s",
    "postgres-address-cached & postgres-primary-isolated for=2m, 2m",
    "app-dependency-down for=20s + app-eager-retries, 20s"
  })
  void aWeaknessPrecedesItsTriggerAndIsRepairedAtTheEnd(String cause, String length)
      throws Exception {
    Draft draft = draft(cause);

    assertThat(CauseChain.parse(cause).orElseThrow()).hasToString(cause);
    assertThat(draft.scenario().timeline())
        .extracting(each -> each.window().from().toMinutes())
        .containsExactly(5L, 7L, 13L);
    assertThat(DraftIT.entries(draft.scenario()).get(1)).endsWith("--duration " + length);
    assertThat(TestScenarios.read(draft.drillYaml()).timeline()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "zone-link-lossy size=45%, --probability 45%",
    "etcd-leader-flapping size=20s, --duration 20s"
  })
  void lossAndRepeatingFaultsHaveASize(String cause, String flag) throws Exception {
    Mechanism fault = draft(cause).mechanism().orElseThrow();

    assertThat(fault.command()).contains(flag);
    assertThat(fault.description()).contains(fault.size().orElseThrow());
  }

  @Test
  void theSystemIsSizedForAWeaknessAndNotForItsTrigger() throws Exception {
    assertThat(draft("postgres-address-cached + postgres-zone-failover").yaml())
        .contains("POST /items, share: 30%");
  }

  @Test
  void theLastCauseSizesTheSystemEvenIfAnEarlierOneNeedsItsPart() {
    CauseSystem chain =
        CauseSystem.forCauses(
            "shop", List.of("mysql-primary-down", "etcd-member-down", "mysql-primary-down"), 0.3);

    assertThat(chain.causeWithoutRecovery()).contains("mysql-manual-failover");
  }

  @Test
  void aManualFailoverIsAnActionThatCanComeSooner() throws Exception {
    Scenario sooner = draft("mysql-manual-failover").shiftActions(Duration.ofMinutes(2)).scenario();

    assertThat(sooner.timeline())
        .extracting(each -> each.window().from().toMinutes())
        .containsExactly(5L, 9L);
    assertThat(DraftIT.entries(sooner).get(0)).endsWith("crash --nodes mysql-0");
  }

  @ParameterizedTest
  @CsvSource({
    "mysql-primary-down, nodes of role mysql",
    "postgres-failover-paused, Patroni",
    "postgres-read-only, nodes of role etcd",
    "postgres-failover, a second machine",
    "zone-lost, machines in several regions",
    "token-clock-skew, a service with tokens"
  })
  void aTeamIsToldWhatItsSystemLacks(String cause, String lack) throws Exception {
    Draft draft = incident("30%", "6m").on("team.yaml", TEAM);

    assertThat(draft.causes()).extracting(Draft.Proposal::name).doesNotContain(cause);
    assertThatThrownBy(() -> because(draft, cause)).hasMessageContaining("which lacks " + lack);
  }

  @ParameterizedTest
  @CsvSource({
    "etcd-qourum-loss, did you mean etcd-quorum-loss?",
    "etcd-split &, expected a fault",
    "etcd-split for=0s, between 1s and 7d",
    "etcd-leader-flapping size=90s, repeats every 1m",
    "pod-crash-loop & clock-behind, need different drafted systems"
  })
  void anImpossibleCauseIsRefused(String cause, String problem) {
    assertThatThrownBy(() -> draft(cause)).hasMessageContaining(problem);
  }
}
