package dev.skew.monitoring.rules;

import static dev.skew.monitoring.Summaries.list;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.Sample;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.repository.Subject;
import dev.skew.observe.alert.Rule;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuleUnitsTest {
  private static final String GROUPS =
      "[{name: a, rules: [{alert: Down, expr: up == 0}, {record: total, expr: sum(up)}]}]";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups: GROUPS                                 | FILE     | false
          {kind: PrometheusRule, spec: {groups: GROUPS}} | RESOURCE | false
          {kind: VMRule, spec: {groups: GROUPS}}         | FOREIGN  | false
          shop: {own: [{labels: {}, groups: GROUPS}]}    | VALUES   | false
          [{shop: GROUPS}]                               | VALUES   | false
          shop: [{alert: Down, expr: up}]                | VALUES   | false
          shop: [{alert: Down, expr: up, above: 1}]      | ''       | true
          shop: [{name: a, rules: [{alert: Down}]}]      | ''       | false
          """)
  void thePlaceOfRulesShowsHowTheyReachAServer(String text, String form, boolean isUnread) {
    Wiring wiring = Sample.of("a.yml", text.replace("GROUPS", GROUPS)).wiring();

    assertThat(list(wiring.units(), RuleUnit::form)).isEqualTo(form);
    assertThat(wiring.units()).flatMap(RuleUnit::problems).isEmpty();
    assertThat(wiring.firstUnread(Subject.RULES).isPresent()).isEqualTo(isUnread);
    assertThat(wiring.firstUnread(Subject.ROUTING)).isEmpty();
  }

  @Test
  void aProblemNamesItsPlace() {
    RuleUnit unit =
        Sample.of("a.yml", "groups:\n " + GROUPS.replace("Down", "Down, for: soon"))
            .wiring()
            .units()
            .get(0);

    assertThat(list(unit.problems(), Fact::toString))
        .startsWith("a.yml:2: groups[0].rules[0].for: ");
  }

  @Test
  void rulesCanBeLeftOutByName() {
    RuleUnit unit = Sample.of("a.yml", "groups: " + GROUPS).wiring().units().get(0);

    assertThat(list(unit.without(Set.of("Down")).allRules(), Rule::name)).isEqualTo("total");
  }
}
