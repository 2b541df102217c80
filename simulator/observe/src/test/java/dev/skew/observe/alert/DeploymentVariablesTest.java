package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentVariablesTest {
  private static RuleFile read(String fields) throws BadFileException {
    return RuleFile.read(
        "rules.yml",
        "groups: [{ name: a, rules: [{ alert: Kept, expr: up == 0 }, { alert: Other, "
            + fields
            + " }] }]",
        RuleFile.Dialect.DEFAULT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "expr: 'up > ${LIMIT}'",
        "expr: 'up > $LIMIT'",
        "expr: 'rate(a[${LIMIT}]) > 1'",
        "expr: up, for: '${LIMIT:-5m}'"
      })
  void aVariableSkipsOnlyItsRule(String fields) throws BadFileException {
    RuleFile file = read(fields);

    assertThat(file.groups().get(0).rules()).extracting(Rule::name).containsExactly("Kept");
    assertThat(file.skipped()).singleElement().asString().contains("Other", "LIMIT");
  }

  @Test
  void aVariableInALabelValueExcusesNoOtherError() {
    assertThatThrownBy(() -> read("expr: 'up{job=\"${JOB}\"} >>> 1'"))
        .hasMessageContaining("invalid PromQL");
  }
}
