package dev.skew.system.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.ConsensusSettings.Release;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario.Machinery;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.system.postgres.server.PostgresSettings;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The versions of Patroni and of its store in each model. */
class ModelDefaultsTest {
  private static final String CLUSTER =
      """
      name: database
      duration: 1m
      topology: { nodes: [{ role: postgres, count: 3 }, { role: etcd, count: 3 }] }
      """;

  private static final String OTHER_SETTINGS =
      """
      consensus: { heartbeat: 200ms }
      postgres: { patroni: { ttl: 40s } }
      """;

  @ParameterizedTest
  @CsvSource({"V1, V3_4, false", "V3, V3_4, false", "V5, V3_4, false", "V6, V3_5, true"})
  void omittedSettingsHaveTheValuesOfTheModel(Model model, Release release, boolean checksOwner)
      throws ScenarioException {
    for (String sections : List.of("", OTHER_SETTINGS)) {
      Machinery machinery = read(model, sections);

      assertThat(machinery.consensus().release()).isEqualTo(release);
      assertThat(machinery.section(PostgresSettings.class).patroni().checksOwner())
          .isEqualTo(checksOwner);
    }
  }

  @ParameterizedTest
  @CsvSource({"V5, true, 3.0.2", "V6, true, 3.0.3", "V6, false, 3.0.2"})
  void theReportedVersionFollowsTheSettingExceptInFrozenModels(
      Model model, boolean checksOwner, String version) throws ScenarioException {
    Machinery machinery =
        read(model, "postgres: { patroni: { checksOwner: " + checksOwner + " } }");

    assertThat(machinery.section(PostgresSettings.class).patroni().version(model))
        .isEqualTo(version);
  }

  private static Machinery read(Model model, String sections) throws ScenarioException {
    return ScenarioReader.read("database.yaml", CLUSTER + sections, model).machinery();
  }
}
