package dev.skew.observe.ruletest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleTestFileTest {

  private static final String RULES =
      """
      groups:
      - name: g
        interval: 5m
        rules:
        - {alert: A, expr: x > 1, for: 1m, annotations: {a: "{{ $externalLabels.region }}"}}
      """;

  @Test
  void evaluatesAllGroupsAtTheIntervalOfTheFile() throws BadFileException {
    RuleTestReport report =
        run(
            """
            evaluation_interval: 30s
            tests:
            - input_series: [{series: 'x{i="1"}', values: '0 2x9'}]
              external_labels: {region: eu}
              alert_rule_test:
              - {eval_time: 89s, alertname: A}
              - eval_time: 100s
                alertname: A
                exp_alerts: [{exp_labels: {i: "1"}, exp_annotations: {a: eu}}]
              promql_expr_test:
              - expr: ALERTS
                eval_time: 89s
                exp_samples:
                - {labels: 'ALERTS{alertname="A",alertstate="pending",i="1"}', value: 1}
            """);

    assertThat(report.failures()).isEmpty();
    assertThat(report.checks()).isEqualTo(3);
  }

  @Test
  void seriesMayBeEmptyOrMuchLongerThanTheTest() throws BadFileException {
    RuleTestReport report =
        run(
            """
            tests:
            - input_series: [{series: a, values: null}, {series: b}, {series: c, values: 0+1x10000000}]
              promql_expr_test: [{expr: (a or b or c) + 0, eval_time: 9m, exp_samples: [{value: 9}]}]
            """);

    assertThat(report.failures()).isEmpty();
    assertThat(report.checks()).isEqualTo(1);
  }

  @Test
  void reportsUnexpectedResults() throws BadFileException {
    RuleTestReport report =
        run(
            """
            tests:
            - name: high
              input_series: [{series: x, values: 2x9}]
              alert_rule_test: [{eval_time: 1m, alertname: A, exp_alerts: []}]
              promql_expr_test: [{expr: x + 1, eval_time: 1m, exp_samples: [{value: 4}]}]
            """);

    assertThat(report.failures())
        .extracting(Problem::toString)
        .containsExactly(
            "t.yml:4:21: tests[0].alert_rule_test[0]: high: A at 1m: expected [], got"
                + " [{alertname=\"A\"} {a=}]",
            "t.yml:5:22: tests[0].promql_expr_test[0]: high: x + 1 at 1m: expected {{}=4.0}, got"
                + " {{}=3.0}");
  }

  @Test
  void endsATestWhenARuleFails() throws BadFileException {
    String rules = RULES.replace("x > 1", "x * on () x");
    RuleTestFile tests =
        RuleTestFile.read(
            "t.yml",
            """
            tests:
            - input_series: [{series: x, values: 1x9}, {series: 'x{i="1"}', values: _ 1x9}]
              promql_expr_test: [{expr: y, eval_time: 1h}]
            """,
            Mode.V3);

    RuleTestReport report =
        tests.run(RuleFile.read("r.yml", rules, RuleFile.Dialect.DEFAULT).groups(), List.of());

    assertThat(report.failures())
        .singleElement()
        .asString()
        .startsWith("t.yml:2:3: tests[0]: A at 1m: ");
  }

  @Test
  void reportsEveryProblemWithItsPosition() {
    String text =
        """
        tests:
        - intervall: 1m
          input_series:
          - {series: 'x{', values: 1x5}
          - {series: x, values: 1 to 5}
          alert_rule_test: [{eval_time: soon}]
          promql_expr_test: [{expr: 'x +'}]
        """;

    assertThatThrownBy(() -> RuleTestFile.read("t.yml", text, Mode.V3))
        .hasMessageContaining("t.yml:2:3: tests[0].intervall: unknown key; did you mean interval?")
        .hasMessageContaining("t.yml:4:17: tests[0].input_series[0].series: invalid series")
        .hasMessageContaining(
            "t.yml:5:25: tests[0].input_series[1].values: 'to' is not a valid sample value")
        .hasMessageContaining("t.yml:6:21: tests[0].alert_rule_test[0]: alertname is required")
        .hasMessageContaining("t.yml:6:33: tests[0].alert_rule_test[0].eval_time: must be a")
        .hasMessageContaining("t.yml:7:29: tests[0].promql_expr_test[0].expr: invalid PromQL");
  }

  private static RuleTestReport run(String tests) throws BadFileException {
    List<RuleGroup> groups = RuleFile.read("r.yml", RULES, RuleFile.Dialect.DEFAULT).groups();
    return RuleTestFile.read("t.yml", tests, Mode.V3).run(groups, List.of());
  }
}
