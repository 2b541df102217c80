package dev.skew.observe.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleFile.Dialect;
import dev.skew.observe.promql.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleLintTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "up|always-fires|up > THRESHOLD",
        "a_ratio / b_ratio|always-fires|(a_ratio / b_ratio) > THRESHOLD",
        "x > 1 or y|always-fires|(x > 1 or y) > THRESHOLD",
        "up[5m]|no-result|last_over_time(...), or another range function",
        "a / b != 1|nan-fires|a / b != 1 and a / b == a / b",
        "x{a='1'} / x > 2|own-partner|sum(x{a=\"1\"}) / sum(x)",
        "rate(x{a='1'}[1m]) / rate(x[1m]) > 2|own-partner|sum(rate(x{a=\"1\"}[1m])) /"
            + " sum(rate(x[1m]))",
        "x{a='1'} / x{a='2'} > 2|no-partner|x{a=\"1\"} / ignoring (a) x{a=\"2\"}",
        "x / sum(x) > 1|no-partner|aggregate both operands by the same labels, or match with on (...)",
        "errors_total{a='1'} > 0|counter-without-rate|rate(errors_total{a=\"1\"}[5m])",
        "x_errors_total / y > 1|counter-without-rate|rate(x_errors_total[5m])",
        "1 < max(up)|unreachable-threshold|compare with 0 or 1, or sum over the targets",
        "up < -1|unreachable-threshold|compare with 0 or 1, or sum over the targets",
        "a - b / a > 1|precedence|(a - b) / a",
        "rate(t_seconds[5m]) > 1|rate-of-gauge|deriv(t_seconds[5m])",
        "rate(sum(x_total)[5m:]) > 1|rate-of-sum|sum(rate(x_total[...]))",
        "x_total > 100|counter-without-rate|rate(x_total[5m])",
        "rate(x_total[30s]) > 1|short-window|rate(x_total[1m])",
        "histogram_quantile(0.9, sum by (job) (rate(x_bucket[5m]))) > 1|no-buckets"
            + "|histogram_quantile(0.9, sum by (le) (...))",
        "sum(x) / sum(x offset 5m) > 2|blind-start|... or sum(x) > THRESHOLD",
        "count by (shard) (up == 0) > 1|no-such-label|count by (job) (up == 0), or a metric that"
            + " the process itself exports",
      })
  void reportsTheProblemWithASuggestion(String expression, String check, String suggestion) {
    List<Finding> findings = lint("{alert: A, expr: \"" + expression + "\"}");

    assertThat(findings)
        .extracting(Finding::check, Finding::suggestion)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(check, suggestion));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up == 0",
        "absent(up)",
        "vector(1)",
        "envoy_cluster_membership_total > 50",
        "workers_total < 2",
        "slots_used / slots_total > 0.9",
        "rate(x_total[5m]) > 1 and x_total > 100",
        "histogram_quantile(0.9, sum(rate(native_latency[5m]))) > 1",
        "sum by (cluster, job) (x) / sum by (job) (y) > 1",
        "sum by (instance) (x) / on () group_left sum(y) > 1",
        "job:x:sum / sum by (job) (y) > 1",
        "sum(up) > 1",
        "abs(node_timex_offset_seconds) >= 0.5",
        "node_timex_offset_seconds * 1000 > 60",
        "ALERTS{alertstate='firing'}",
        "sum by (job) (x > 1)",
        "x unless y",
        "x > 1 or y < 2",
        "x{a='1'} / on (b) x > 1",
        "sum(x{a='1'}) / sum(x) > 1",
        "x{a='1'} - x{a='1'} offset 5m > 1 or x > 5",
        "(a - b) / a > 1",
        "rate(x_total[1m]) > 1",
        "x_total - x_total offset 5m > 1 and x > 1",
        "count(x_total) > 1",
        "etcd_server_proposals_committed_total < 5",
        "histogram_quantile(0.9, sum without (job) (rate(x_bucket[5m]))) > 1",
        "count by (job, instance) (up == 0) > 1",
      })
  void acceptsCorrectExpressions(String expression) {
    assertThat(lint("{alert: A, expr: \"" + expression + "\"}"))
        .filteredOn(finding -> !finding.check().equals("blind-start"))
        .isEmpty();
  }

  @Test
  void reportsTemplatesThatUseADroppedLabel() {
    List<Finding> findings =
        lint(
            "{alert: A, expr: 'max by (job) (x) > 1', annotations: {a: '{{ $labels.job }} {{"
                + " $labels.instance }}'}}");

    assertThat(findings)
        .extracting(Finding::toString)
        .containsExactly(
            "rules.yml:4:85: groups[0].rules[0].annotations.a: is always empty:"
                + " the expression drops the label instance (lost-label)\n   "
                + " suggestion: ... by (instance) (...) in the expression");
  }

  @Test
  void reportsTheValueInALabel() {
    assertThat(lint("{alert: A, expr: x > 1, labels: {a: '{{ $value }}'}}"))
        .extracting(Finding::check)
        .containsExactly("value-in-label");
  }

  @Test
  void reportsTheEffectiveForDuration() {
    assertThat(lint("{alert: A, expr: x > 1, for: 70s}"))
        .extracting(Finding::suggestion)
        .containsExactly("for: 2m");
    assertThat(lint("{alert: A, expr: x > 1, for: 10s}"))
        .extracting(Finding::check)
        .containsExactly("rounded-for", "one-sample-for");
    assertThat(lint("{alert: A, expr: x > 1, for: 2m}")).isEmpty();
  }

  private static List<Finding> lint(String rule) {
    String text = "groups:\n- name: g\n  rules:\n  - " + rule + "\n";
    try {
      return RuleLint.findings(
          RuleFile.read("rules.yml", text, new Dialect(Mode.V3, 60_000)), 15_000);
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }
}
