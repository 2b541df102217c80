package dev.skew.rehearse.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioSectionsIT {

  private static final String TEXT =
      """
      name: a
      duration: 1m
      expect:
        - { measure: write-availability, comparator: at-least, value: 90% } # the objective
        # With a window.
        - measure: write-availability
          comparator: at-least
          value: 50%
          end: 1m
      topology:
        # A quorum 🛒
        nodes: [{ role: etcd, count: 3 }, { role: client }]
      workloads:
      - { name: users, target: consensus, open: { rate: 5/s }, mix: { write: 1 }, stop: 1m }
      """;

  static Stream<String> spellings() {
    return Stream.of(
        TEXT,
        TEXT.strip(),
        TEXT.indent(2),
        TEXT.replace("\n", "\r\n"),
        "\uFEFF" + TEXT,
        "%YAML 1.2\n---\n" + TEXT + "...\n",
        TEXT.replace("1m", "*end").replace("duration: *end", "duration: &end 1m"),
        YamlText.flow(YamlData.parse(TEXT)),
        YamlText.json(YamlData.parse(TEXT)));
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void everySpellingGivesTheSameScenario(String text) throws Exception {
    Scenario original = ScenarioReader.read("a", text);
    ScenarioSections sections = new ScenarioSections("a", text, original);
    YamlWriter draft = new YamlWriter().put("name", "a").put("duration", "1m");
    sections.writeTo(draft);

    for (YamlWriter yaml : List.of(draft, sections.begin("a", 60))) {
      ScenarioSections.writeList(
          yaml, "expect", List.of(sections.item("expect", 0), sections.item("expect", 1)));
      assertThat(ScenarioReader.read("a", yaml.toString())).isEqualTo(original);
    }
  }

  @Test
  void onlyADraftKeepsFullLineComments() throws Exception {
    YamlWriter draft = new YamlWriter();
    split(TEXT).writeTo(draft);

    assertThat(draft.toString()).contains("topology:\n  # A quorum");
    assertThat(split(TEXT).begin("b", 60).toString()).contains("topology:\n  nodes: [{ role");
    assertThat(split(TEXT).item("expect", 0)).endsWith("} # the objective");
  }

  @Test
  void aBlockScalarKeepsLinesThatLookLikeComments() throws Exception {
    String data = "data:\n  script: |\n    #!/bin/sh\n\n    true\n  priority: -1\n  unset:\n";

    String copy = split(data).begin("b", 60).toString();

    assertThat(YamlData.parse(copy.substring(copy.indexOf("data:"))))
        .isEqualTo(YamlData.parse(data));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "expect: [{ invariant: x }, { invariant: z }]\nduration: 1m\n",
        "a: &z { invariant: z }\nexpect:\n- { invariant: x }\n- *z\n"
      })
  void splitsAListInFlowStyleOrWithAnAlias(String text) throws Exception {
    assertThat(split(text).item("expect", 0)).isEqualTo("{ invariant: x }");
    assertThat(split(text).item("expect", 1)).isEqualTo("{ invariant: z }");
  }

  private static ScenarioSections split(String text) throws Exception {
    return new ScenarioSections("a", text, ScenarioReader.read("a", TEXT));
  }
}
