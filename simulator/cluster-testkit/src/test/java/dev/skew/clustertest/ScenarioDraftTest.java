package dev.skew.clustertest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.runs.input.ScenarioFile;
import dev.skew.system.pekko.process.SettingValue;
import dev.skew.system.pekko.settings.PekkoSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScenarioDraftTest {

  private static final PekkoCluster CLUSTER = PekkoCluster.of(String.class);

  @Test
  void aSettingStaysText() {
    String text = "a: [b, c] # ${d} 'e'";
    String scenario =
        CLUSTER
            .withSetting("app.\"odd: key\"", text)
            .withSetting("app.timeout", Duration.ofSeconds(2))
            .withSetting("pekko-1", "app.list", List.of(text, 2))
            .scenario()
            .replace("  guardian: java.lang.String\n", "");

    PekkoSettings read =
        ScenarioFile.parse("test", scenario, null).machinery().section(PekkoSettings.class);

    assertThat(read.settings())
        .containsEntry("app.\"odd: key\"", SettingValue.of(text))
        .containsEntry("app.timeout", SettingValue.of("2000000000ns"));
    assertThat(read.nodes())
        .containsEntry("pekko-1", Map.of("app.list", SettingValue.listOf(List.of(text, "2"))));
  }

  @Test
  void aChangeLeavesTheOriginalAlone() {
    assertThat(CLUSTER.withNodes(3).scenario()).contains("count: 3");
    assertThat(CLUSTER.scenario()).contains("count: 5");
  }

  @Test
  void aRunMustLeaveTimeForTheWorkload() {
    assertThatThrownBy(() -> CLUSTER.withDuration(Duration.ofSeconds(20)).scenario())
        .hasMessageContaining("must exceed the 20s");
  }

  @Test
  void aSettingOfAnotherTypeIsRefused() {
    assertThatThrownBy(() -> CLUSTER.withSetting("app.map", Map.of()).scenario())
        .hasMessageContaining("must be a string");
  }
}
