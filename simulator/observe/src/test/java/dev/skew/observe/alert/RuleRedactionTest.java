package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleRedactionTest {
  private static final String RULES =
      "{groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kind: Secret\nstringData: {expr: hunter2}\n---\n%s",
        "route: {receiver: expr}\nreceivers: [{name: hunter2}]\n---\n%s",
        "kind: List\nitems:\n- {kind: Secret, data: {a: hunter2}}\n- {kind: VMRule, spec: %s}",
        "kind: ConfigMap\ndata:\n  am.yml: |\n    key: hunter2\n\n  rules.yml: |\n    %s",
        "kind: PrometheusRule\nmetadata: {annotations: "
            + "{kubectl.kubernetes.io/last-applied-configuration: hunter2}}\nspec: %s"
      })
  void removesCredentialsAndKeepsRulesAndLines(String layout) throws BadFileException {
    String text = layout.formatted(RULES);

    String redacted = RuleRedaction.apply(text);

    assertThat(redacted).doesNotContain("hunter2").hasLineCount((int) text.lines().count());
    assertThat(RulePack.alertNames(RuleFile.read("f", redacted, RuleFile.Dialect.DEFAULT).groups()))
        .containsExactly("Down");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        RULES,
        "# License\n---\n" + RULES,
        "kind: VMRule\nmetadata: {annotations: {owner: sre}}\nspec: " + RULES,
        "groups: [",
        "grops: 1",
        ""
      })
  void leavesPlainAndInvalidFilesUnchanged(String text) {
    assertThat(RuleRedaction.apply(text)).isEqualTo(text);
  }
}
