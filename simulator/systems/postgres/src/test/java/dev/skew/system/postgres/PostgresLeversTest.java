package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.lever.Levers;
import dev.skew.rehearse.lever.TestLevers;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresLeversTest {
  private static final String SYSTEM =
      """
      topology: { regions: [a, b, c], nodes: [{ role: postgres, count: 3 }, { role: etcd, count: 3 }] }
      """;

  @Test
  void aLostQuorumReachesPatroni() {
    assertThat(TestLevers.of(SYSTEM, "chaos node crash --nodes etcd-0,etcd-1").choices())
        .contains("postgres.patroni.failsafeMode=true");
  }

  @Test
  void aSettingThatTheTimelineOverwritesIsNotLinked() {
    assertThat(
            TestLevers.of(
                    SYSTEM,
                    "chaos patroni edit-config --set failsafe_mode=false && chaos node crash --nodes etcd-0")
                .keys())
        .contains("postgres.patroni.ttl")
        .doesNotContain("postgres.patroni.failsafeMode");
  }

  @Test
  void aFailoverOffersTheOtherSynchronousModes() {
    assertThat(
            TestLevers.of(
                    SYSTEM + "postgres: {patroni: {synchronousMode: strict}}",
                    "chaos node crash --nodes postgres-0")
                .choices())
        .filteredOn(choice -> choice.contains("synchronousMode"))
        .containsExactly(
            "postgres.patroni.synchronousMode=off", "postgres.patroni.synchronousMode=on");
  }

  @Test
  void withoutPatroniItsSettingsAreNotLinked() {
    assertThat(
            TestLevers.of(
                    SYSTEM + "postgres: {patroni: {enabled: false}}",
                    "chaos node crash --nodes postgres-0")
                .keys())
        .containsExactly("postgres.patroni.enabled");
  }

  @ParameterizedTest
  @CsvSource({"checksOwner: false, 1", "checksOwner: true, 0", "enabled: false, 0"})
  void lostWritesHaveACaveatOnlyIfAFormerLeaderCanTakeTheKeyBack(String setting, int caveats) {
    Scenario scenario =
        TestScenarios.read(
            SYSTEM + "name: a\nduration: 1m\npostgres: {patroni: {" + setting + "}}");

    assertThat(Levers.caveatsOnLostWrites(scenario)).hasSize(caveats);
  }

  @Test
  void aStricterLimitIsNotLoosened() {
    assertThat(
            TestLevers.of(
                    SYSTEM + "postgres: {parameters: {lock_timeout: 500ms}}",
                    "chaos postgres lock-queue")
                .choices())
        .startsWith("postgres.parameters.statement_timeout=5s");
  }
}
