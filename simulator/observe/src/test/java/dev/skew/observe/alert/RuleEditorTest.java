package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RuleEditorTest {
  private static final String ANCHORS =
      """
      groups:
      - name: g
        rules:
        - &warning
          alert: Warning
          expr: lag > 5
          for: &hold 1m
        - <<: *warning
          alert: Critical
        - {alert: Other, expr: up, for: *hold}
      """;

  @ParameterizedTest
  @MethodSource("dev.skew.observe.alert.RuleFormatsTest#forms")
  void onlyTheThresholdChanges(String text) throws Exception {
    assertThat(edit(text, 0, 0).source().text()).isEqualTo(text.replace("> 5", "> 7"));
  }

  @ParameterizedTest
  @MethodSource("dev.skew.observe.alert.RuleFormatsTest#forms")
  void addingKeepsAllOtherText(String text) throws Exception {
    RuleEditor editor = edit(text, 0, 30_000);

    assertThat(editor.append(editor.groups().get(0), "Added.")).isTrue();

    String edited = editor.source().text();
    assertThat(editor.groups()).extracting(RuleGroup::name).containsExactly("g", "g_2");
    assertThat(editor.alerts()).allMatch(alert -> alert.forMillis() == 30_000);
    assertThat(edited.toCharArray()).containsSubsequence(text.replace("> 5", "> 7").toCharArray());
    if (text.contains("\r")) {
      assertThat(edited).doesNotContainPattern("[^\r]\n");
    }
    if (text.startsWith("{")) {
      assertThat(new ObjectMapper().readTree(edited).path("groups")).hasSize(2);
    }
  }

  @Test
  void multiwindowAlertKeepsItsLayout() throws Exception {
    String text = RuleFormatsTest.PLAIN.replace("lag", "| # 5\n      a > 5 # long\n        and b");

    assertThat(edit(text, 0, 0).source().text()).isEqualTo(text.replace("> 5", "> 7"));
  }

  @Test
  void changingAnAnchorLeavesItsAliasesUnchanged() throws Exception {
    RuleEditor editor = edit(ANCHORS, 0, 30_000);

    assertThat(editor.alerts())
        .extracting(alert -> PromqlEngine.format(alert.expression()) + " " + alert.forMillis())
        .containsExactly("lag > 7 30000", "lag > 5 60000", "up 60000");
  }

  @Test
  void changingAMergedRuleOverridesItsKeys() throws Exception {
    assertThat(edit(ANCHORS, 1, 30_000).source().text())
        .isEqualTo(ANCHORS.replace("Critical\n", "Critical\n    for: 30s\n    expr: lag > 7\n"));
  }

  @Test
  void editThatWouldChangeAnotherSettingIsRefused() {
    assertThatThrownBy(() -> edit(ANCHORS + "  interval: *hold\n", 0, 30_000))
        .hasMessageContaining("groups[0].interval: shares a YAML anchor");
  }

  @Test
  void grafanaThresholdIsChangedWhereItIsWritten() throws Exception {
    for (String model :
        List.of(
            GrafanaRulesTest.threshold("gt", "5"),
            "type: math, expression: '$B * 5 > 5'",
            GrafanaRulesTest.classic("avg", "gt", "5"))) {
      String text = GrafanaRulesTest.rule("mean", model);

      assertThat(edit(text, 0, 30_000).source().text())
          .isEqualTo(text.replace("> 5", "> 7").replace("[5]", "[7]").replace(" 0s", " 30s"));
    }
  }

  /** Raises the threshold of one alert from 5 to 7. */
  private static RuleEditor edit(String text, int index, long forMillis) throws BadFileException {
    RuleEditor editor = new RuleEditor(new RuleSource("r.yml", text), RuleFile.Dialect.DEFAULT);
    List<Rule.Alerting> wanted = new ArrayList<>(editor.alerts());
    String query = PromqlEngine.format(wanted.get(index).expression()).replace("> 5", "> 7");
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));
    wanted.set(
        index,
        new Rule.Alerting("", engine.parse(query), forMillis, 0, Map.of(), Map.of(), Map.of()));
    editor.change(wanted);
    return editor;
  }
}
