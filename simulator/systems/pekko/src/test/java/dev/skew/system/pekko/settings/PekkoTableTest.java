package dev.skew.system.pekko.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.system.pekko.TestCode;
import dev.skew.system.pekko.process.NodeSpec;
import dev.skew.system.pekko.process.SettingValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PekkoTableTest {

  @Test
  void theSettingsOfANodeReplaceThoseOfAll() throws ScenarioException {
    PekkoSettings settings =
        read(
            """
            settings: { a.b: 1, c: '${HOME}' },
              nodes: { pekko-1: { a.b: [x] } }\
            """);

    NodeSpec spec = settings.specOf("pekko-1", List.of("pekko-0", "pekko-1"));

    assertThat(spec.settings())
        .isEqualTo(
            Map.of("a.b", SettingValue.listOf(List.of("x")), "c", SettingValue.of("${HOME}")));
    assertThat(settings.isBuiltIn()).isTrue();
  }

  @Test
  void aTeamsGuardianGetsNothingOfTheBuiltInApplication() throws ScenarioException {
    NodeSpec spec =
        read("guardian: example.nodes.Registers::inMemory").specOf("pekko-0", List.of());

    assertThat(spec.guardian().methods()).containsExactly("inMemory");
    assertThat(spec.adapter()).isEmpty();
    assertThat(spec.config()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "guardian: example.Missing | there is no class example.Missing; check the name, and list",
        "guardian: java.lang.Runtime::getRuntime | there is no class java.lang.Runtime",
        "guardian: ../Main | must be the name of a class",
        "guardian: example.nodes.Registers::a-b | must be a class, or a class and its method",
        "adapter: example.Missing | SKEW_PEKKO_CLASSPATH",
        "invariants: [example.Missing] | pekko.invariants[0]: there is no class",
        "config: missing.conf | there is no resource missing.conf",
        "config: ../secret.conf | must be the name of a resource",
        "config: /etc/secret.conf | must be the name of a resource",
        "systemName: a b | must have only letters",
        "settings: { a b: 1 } | must be the path of a setting",
        "settings: { a: { b: 1 } } | must be a single value",
        "nodes: { pekko-7: { a: 1 } } | unknown node"
      })
  void aMistakeIsReportedWithItsPlace(String section, String message) {
    assertThatThrownBy(() -> read(section))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContainingAll("test.yaml:4:", message);
  }

  private static PekkoSettings read(String section) throws ScenarioException {
    TestCode.install();
    String text =
        """
        name: test
        duration: 10s
        topology: { nodes: [{ role: pekko, count: 2 }] }
        pekko: { %s }
        """
            .formatted(section);
    return ScenarioReader.read("test.yaml", text).machinery().section(PekkoSettings.class);
  }
}
