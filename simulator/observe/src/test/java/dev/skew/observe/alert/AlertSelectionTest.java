package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSelectionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Asked | up            | up == 0                  | job:x Asked
          Asked | up            | ALERTS{alertname="Down"} | job:x Asked Down
          Asked | up            | {job="a"}                | job:x Asked Down
          Asked | count(ALERTS) | job:x > 0                | job:x Asked Down
          Typo  | up            | up == 0                  | job:x Asked Down
          """)
  void anotherAlertIsLeftOutOnlyIfItCannotMatter(
      String asked, String recorded, String condition, String kept) throws BadFileException {
    String text =
        """
        groups:
          - name: a
            rules:
              - { record: 'job:x', expr: '%s' }
              - { alert: Asked, expr: '%s' }
              - { alert: Down, expr: up == 0 }
        """
            .formatted(recorded, condition);
    List<RuleGroup> groups = RuleFile.read("a.yml", text, RuleFile.Dialect.DEFAULT).groups();

    assertThat(AlertSelection.of(groups, Set.of(asked)))
        .flatMap(RuleGroup::rules)
        .map(Rule::name)
        .containsExactly(kept.split(" ", -1));
  }
}
