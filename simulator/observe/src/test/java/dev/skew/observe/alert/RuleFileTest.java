package dev.skew.observe.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.RuleFile.Dialect;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.template.AlertTemplate;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleFileTest {

  @Test
  void readsGroupsWithAllTheirFields() throws BadFileException {
    RuleFile file =
        read(
            """
            groups:
            - name: lag
              interval: 15s
              query_offset: 1m
              limit: 20
              labels: {team: data, tier: 1}
              rules:
              - record: instance:lag:max
                expr: max by (instance) (lag_seconds)
              - alert: LagHigh
                expr: |
                  instance:lag:max
                    > 5
                for: 5m
                keep_firing_for: 90s
                labels: {severity: page, tier: "2"}
                annotations:
                  summary: "{{ $labels.instance }} lags {{ $value }} s"
            - name: empty
            """);

    assertThat(file.groups()).extracting(RuleGroup::name).containsExactly("lag", "empty");
    RuleGroup lag = file.groups().get(0);
    assertThat(lag.intervalMillis()).isEqualTo(15_000);
    assertThat(lag.queryOffsetMillis()).isEqualTo(60_000);
    assertThat(lag.limit()).isEqualTo(20);
    assertThat(file.groups().get(1).intervalMillis()).isEqualTo(60_000);
    Rule.Recording recording = (Rule.Recording) lag.rules().get(0);
    assertThat(recording.labels()).hasToString("{team=\"data\", tier=\"1\"}");
    Rule.Alerting alert = (Rule.Alerting) lag.rules().get(1);
    assertThat(PromqlEngine.format(alert.expression())).isEqualTo("instance:lag:max > 5");
    assertThat(alert.forMillis()).isEqualTo(300_000);
    assertThat(alert.keepFiringForMillis()).isEqualTo(90_000);
    assertThat(alert.labels().keySet()).containsExactly("severity", "team", "tier");
    assertThat(alert.labels())
        .extractingByKey("tier")
        .extracting(AlertTemplate::text)
        .isEqualTo("2");
  }

  @Test
  void reportsEveryProblemWithItsPosition() {
    assertThat(
            problems(
                """
                groups:
                - name: a
                  intervall: 15s
                  rules:
                  - alert: A
                    expr: up == 1 for 30s
                    for: 5 minutes
                    labels:
                      "": x
                      __name__: y
                    annotations:
                      summary: "at {{ $lables.job }}"
                  - record: a{b}
                    expr: up
                    for: 1m
                  - expr: up
                  - {alert: B, record: b, expr: up}
                  - alert: C
                - name: a
                  limit: many
                - rules: []
                """))
        .containsExactly(
            "rules.yml:3:3: groups[0].intervall: unknown key; did you mean interval?",
            "rules.yml:6:19: groups[0].rules[0].expr: invalid PromQL: unexpected"
                + " identifier \"for\"",
            "rules.yml:7:10: groups[0].rules[0].for: must be a duration such as 30s or 1h30m, got"
                + " 5 minutes",
            "rules.yml:9:7: groups[0].rules[0].labels.: invalid label name; use"
                + " letters, digits and _, with no leading digit",
            "rules.yml:10:7: groups[0].rules[0].labels.__name__: must not be set;"
                + " use record to name the metric",
            "rules.yml:12:23: groups[0].rules[0].annotations.summary: invalid"
                + " template: undefined variable \"$lables\"",
            "rules.yml:13:13: groups[0].rules[1].record: must be a metric name: letters, digits, _"
                + " and :, such as job:errors:rate5m; got a{b}",
            "rules.yml:15:10: groups[0].rules[1].for: is valid only in alerting"
                + " rules, not in recording rules",
            "rules.yml:16:5: groups[0].rules[2]: one of record or alert is required",
            "rules.yml:17:5: groups[0].rules[3]: only one of record and alert may"
                + " be set; split it into two rules",
            "rules.yml:18:5: groups[0].rules[4]: expr is required (a PromQL expression)",
            "rules.yml:19:9: groups[1].name: duplicate group name; names must be"
                + " unique within a file",
            "rules.yml:20:10: groups[1].limit: must be a non-negative integer (0"
                + " for no limit), got many",
            "rules.yml:21:3: groups[2]: name is required and must not be empty");
  }

  @Test
  void locatesErrorsInEveryScalarStyle() {
    assertThat(
            problems(
                """
                groups:
                - name: a
                  rules:
                  - alert: Literal
                    expr: |
                      sum(
                        up
                      ) >> 1
                  - alert: Folded
                    expr: >-
                      sum(up)
                      > > 1
                  - alert: Quoted
                    expr: 'up{job=''a''} > > 1'
                  - alert: Plain
                    expr: sum(up)
                      > > 1
                """))
        .extracting(problem -> problem.substring(0, problem.indexOf(": groups")))
        .containsExactly("rules.yml:8:10", "rules.yml:12:9", "rules.yml:14:28", "rules.yml:17:9");
  }

  @Test
  void supportsMergeKeys() throws BadFileException {
    RuleFile file =
        read(
            """
            groups:
            - name: a
              rules:
              - &warn {alert: A, expr: x > 1, for: 1m, labels: &team {team: data, severity: warn}}
              - {<<: *warn, expr: x > 2, labels: {<<: *team, severity: page}}
            """);

    Rule.Alerting page = (Rule.Alerting) file.groups().get(0).rules().get(1);
    assertThat(page.forMillis()).isEqualTo(60_000);
    assertThat(PromqlEngine.format(page.expression())).isEqualTo("x > 2");
    assertThat(page.labels().values())
        .extracting(AlertTemplate::text)
        .containsExactly("page", "data");
  }

  @Test
  void rejectsYamlThatIsNotARuleFile() {
    assertThat(problems("name: x\n"))
        .containsExactly("rules.yml:1:1: name: unknown key; expected one of groups");
    assertThat(problems("groups: 5\n"))
        .containsExactly("rules.yml:1:9: groups: must be a list, got 5");
  }

  private static RuleFile read(String text) throws BadFileException {
    return RuleFile.read("rules.yml", text, Dialect.DEFAULT);
  }

  private static List<String> problems(String text) {
    try {
      throw new AssertionError("has no problem: " + read(text));
    } catch (BadFileException e) {
      return e.problems().stream().map(Problem::toString).toList();
    }
  }
}
