package dev.skew.observe.lint;

import static dev.skew.observe.lint.Linted.alert;
import static dev.skew.observe.lint.Linted.summary;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleLintTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          up; always-fires ALWAYS_FIRES; add a comparison with a threshold
          x > 1 or y; always-fires ALWAYS_FIRES; add a comparison with a threshold
          x > bool 1; always-fires ALWAYS_FIRES; x > 1
          link_info{state='down'}; always-fires note; add a comparison, unless these series exist only during a problem
          up[5m]; no-result CANNOT_FIRE; last_over_time(up[5m])
          rate(a[5m]) / rate(b[5m]) != 1; nan-fires NOISY; rate(a[5m]) / (rate(b[5m]) > 0) != 1
          timestamp(x > 1) < time() - 600; unreachable-threshold CANNOT_FIRE; remove the comparison, and wait with for instead
          time() - timestamp(last_over_time(x[1d])) > 600; unreachable-threshold CANNOT_FIRE; correct the threshold or the expression
          sum by (p) (x{a='1'} / x) < 0.2; own-partner CANNOT_FIRE; sum by (p) (x{a="1"}) / sum by (p) (x) < 0.2
          min by (p) (x{a='1'} / x) < 0.2; own-partner CANNOT_FIRE; min by (p) (sum without (a) (x{a="1"}) / sum without (a) (x)) < 0.2
          count(x) < 1 or absent(x); unreachable-threshold note; `remove this comparison; the call of absent already detects that case`
          y > 1 or absent(x{code='5..'}); literal-regex ALWAYS_FIRES; y > 1 or absent(x{code=~"5.."})
          max(disk_ratio) > 90; unreachable-threshold note; max(disk_ratio) > 0.9
          a - b / a > 1; precedence NONE; (a - b) / a > 1
          x{a='1'} / x > 0.1; own-partner NOISY; sum(x{a="1"}) / sum(x) > 0.1
          100 * rate(x{a='1'}[1m]) / rate(x[1m]) < 99; own-partner CANNOT_FIRE; sum(100 * rate(x{a="1"}[1m])) / sum(rate(x[1m])) < 99
          sum by (a) (x{a='1'}) / sum by (a) (x) > 0.1; own-partner NOISY; aggregate both operands so that they drop a
          x{a='1'} / y{a='2'} > 2; no-partner CANNOT_FIRE; x{a="1"} / ignoring (a) y{a="2"} > 2
          x{a='1'} / (x{a='1'} + x{a='2'}) > 0.5; no-partner CANNOT_FIRE; select the same values, or match on other labels
          x{a='1'} / x > 0.1 and y > 1; own-partner NOISY; aggregate both operands so that they drop a
          x / sum(x) > 0.5; no-partner CANNOT_FIRE; aggregate both operands by the same labels, or match on the labels that they share
          x > 1 and hour() > 8; no-partner CANNOT_FIRE; aggregate both operands by the same labels, or match on the labels that they share
          sum by (a) (x{a!=''}) / sum(y) > 1; no-partner CANNOT_FIRE; aggregate both operands by the same labels, or match on the labels that they share
          sum by (a) (x) / sum(y) > 1; no-partner note; aggregate both operands by the same labels, or match on the labels that they share
          mysql_global_status_slow_queries offset 2m > 5 or node_vmstat_oom_kill > 5; counter-without-rate NOISY; mysql_global_status_slow_queries offset 2m > 5 or increase(node_vmstat_oom_kill[5m]) > 5
          node_vmstat_oom_kill > 0; counter-without-rate note; increase(node_vmstat_oom_kill[5m]) > 0
          max(prober_probe_total) / (sum(prober_probe_total) + 1) > 0.9; counter-without-rate MISSES; max(increase(prober_probe_total[5m])) / (sum(increase(prober_probe_total[5m])) + 1) > 0.9
          x_errors_total > 5; counter-without-rate note; increase(x_errors_total[5m]) > 5
          sum(r_total{code='500'}) / sum(r_total) > 0.1; counter-without-rate MISSES; sum(rate(r_total{code="500"}[5m])) / sum(rate(r_total[5m])) > 0.1
          histogram_quantile(0.9, sum by (le) (grpc_server_handling_seconds_bucket)) > 1; counter-without-rate MISSES; histogram_quantile(0.9, sum by (le) (rate(grpc_server_handling_seconds_bucket[5m]))) > 1
          node_load1 > 1 and node_systemd_unit_state == 1; no-partner CANNOT_FIRE; aggregate both operands by the same labels, or match on the labels that they share
          rate(node_load1[5m]) > 1; rate-of-gauge NONE; deriv(node_load1[5m]) > 1
          increase(jobs_pending[5m]) > 1; rate-of-gauge note; delta(jobs_pending[5m]) > 1
          rate(sum by (a) (x_total)[5m:]) > 1; rate-of-sum NONE; sum by (a) (rate(x_total[5m])) > 1
          rate(x_total[15s] offset 2m) > 1; short-window NONE; rate(x_total[1m] offset 2m) > 1
          rate(x_total[30s]) > 1; short-window note; rate(x_total[1m]) > 1
          x{code='500'} - x{code='500'} offset 5m > 0; blind-start note; x{code="500"} - (x{code="500"} offset 5m or x{code="500"} * 0) > 0
          histogram_quantile(0.9, sum by (job) (rate(x_bucket[5m]))) > 1; no-buckets CANNOT_FIRE; histogram_quantile(0.9, sum by (job, le) (rate(x_bucket[5m]))) > 1
          histogram_quantile(0.9, rate(grpc_server_handling_seconds_sum[5m])) > 1; no-buckets CANNOT_FIRE; read the series that end in _bucket
          histogram_quantile(99, rate(x_bucket[5m])) > 1; quantile-above-one NOISY; histogram_quantile(0.99, rate(x_bucket[5m])) > 1
          count by (shard) (up == 0) > 1; no-such-label note; group by a target label, or use a metric that the process itself exports
          x{code='5..'} > 1; literal-regex CANNOT_FIRE; x{code=~"5.."} > 1
          x{pod!='web-.*'} > 1; literal-regex NONE; x{pod!~"web-.*"} > 1
          x{job='a|b'} > 1; literal-regex note; x{job=~"a|b"} > 1
          avg(up) < 80; always-true ALWAYS_FIRES; avg(up) < 0.8
          """)
  void reportsTheProblemWithASuggestion(String expression, String expected, String suggestion) {
    List<Finding> findings = Linted.of(expression);

    assertThat(summary(findings)).isEqualTo(expected);
    assertThat(findings.get(0).suggestion()).isEqualTo(suggestion);
  }

  @ParameterizedTest
  @CsvSource({
    "a - b / a * 100 > 90, (a - b) / a * 100 > 90",
    "100 * a - b / a > 90, 100 * ((a - b) / a) > 90",
    "8 * a - b / (8 * a) > 1, (8 * a - b) / (8 * a) > 1"
  })
  void aFactorDoesNotHideAWrongPrecedence(String expression, String suggestion) {
    List<Finding> findings = Linted.of(expression);

    assertThat(summary(findings)).isEqualTo("precedence NONE");
    assertThat(findings.get(0).suggestion()).isEqualTo(suggestion);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up == 0",
        "absent(up) == 1",
        "vector(1)",
        "spool_files_total > 200",
        "slots_used / slots_total > 0.9",
        "rate(x_total[5m]) > 1 and x_total > 100",
        "x_total - x_total offset 5m > 1",
        "x{code='500'} - (x{code='500'} offset 2m or x{code='500'} * 0) > 0",
        "sum(x) / sum(x offset 1d) > 2",
        "count(x_errors_total) > 1",
        "sum(x_errors_total > bool 0) > 10",
        "rate(cloud_calls_sum[5m]) > 1 or cloud_calls_sum > 5",
        "rate(wal_position_bytes[5m]) > 1",
        "rate(etcd_server_proposals_committed_total[5m]) > 5 or etcd_debugging_mvcc_keys_total > 5",
        "a / b != 1",
        "histogram_quantile(0.9, sum(rate(native_latency[5m]))) > 1",
        "histogram_quantile(0.9, sum without (job) (rate(x_bucket[5m]))) > 1",
        "sum by (cluster, job) (x) / sum by (job) (y) > 1",
        "sum by (instance) (x) / on () group_left sum(y) > 1",
        "job:x:sum / sum by (job) (y) > 1",
        "x{a='1'} / on (b) x > 1",
        "rate(x{a='1'}[5m]) / rate(x[1h]) > 2",
        "x{a='1'} > avg_over_time(x[1h])",
        "label_replace(x{a='1'}, 'a', '2', '', '') / x{a='2'} > 1",
        "ALERTS{alertstate='firing'}",
        "kube_pod_container_status_waiting_reason{reason='CrashLoopBackOff'}",
        "sum by (job) (x > 1)",
        "x unless y",
        "node_load1 > 1 and ignoring (name, state, type) node_systemd_unit_state == 1",
        "(a - b) / a > 1",
        "100 - b / a * 100 > 90",
        "a - (b / a) * 100 > 90",
        "x{path='/.*'} > 1",
        "sum by (site) (up{site!=''}) == 0",
        "sum by (shard) (up) < sum by (shard) (members)",
        "timestamp(x) < time() - 120",
        "time() - max_over_time(timestamp(x > 1)[1d:1m]) > 600",
      })
  void acceptsCorrectExpressions(String expression) {
    assertThat(Linted.of(expression)).isEmpty();
  }

  @Test
  void reportsEachDroppedLabelOnceUnlessTheTemplateTestsForIt() {
    List<Finding> findings =
        Linted.rules(
                "{alert: A, expr: 'max by (job) (x) > 1', annotations: {a: '{{ $labels.job }} {{"
                    + " $labels.instance }}', b: '{{ $labels.instance }} $labels.text {{ if"
                    + " $labels.pod }}{{ $labels.pod }}{{ end }}'}}")
            .findings();

    assertThat(findings)
        .extracting(each -> each.problem().toString())
        .containsExactly(
            "rules.yml:4:85: groups[0].rules[0].annotations.a: a word of the a and the b will be blank:"
                + " the expression drops instance");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "{{ or $labels.pod `none` }}; ''",
        "{{ $labels.pod | or `none` }}; ''",
        "{{ $labels.pod | toUpper }}; lost-label NONE"
      })
  void aDroppedLabelWithAFallbackLeavesNoBlank(String template, String expected) {
    String rule = "{alert: A, expr: 'max by (job) (x) > 1', annotations: {a: '%s'}}";

    assertThat(summary(Linted.rules(rule.formatted(template)).findings())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "x > 1; {{ $value }}; value-in-label NONE",
        "x == 0; {{ $value }}; ''",
        "x > 1; {{ if gt $value 9.0 }}page{{ end }}; ''"
      })
  void reportsAChangingValueInALabel(String expression, String template, String expected) {
    String rule = "{alert: A, expr: %s, labels: {a: '%s'}}".formatted(expression, template);

    assertThat(summary(Linted.rules(rule).findings())).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x / sum(x) > 0.5",
        "rate(x_total[15s]) > 1",
        "histogram_quantile(0.9, sum by (vmrange) (rate(x_bucket[5m]))) > 1"
      })
  void acceptsWhatWorksOnlyInMetricsQl(String expression) {
    Linted rules = Linted.rules(alert(expression));
    ServerFacts victoria =
        new ServerFacts() {
          @Override
          public long scrapeMillis() {
            return 15_000;
          }

          @Override
          public boolean isVictoriaMetrics() {
            return true;
          }
        };

    assertThat(rules.findings()).isNotEmpty();
    assertThat(RuleLint.findings(rules.file(), new LintContext(victoria, rules.file().groups())))
        .isEmpty();
  }

  @Test
  void notesTheEffectiveForDuration() {
    List<Finding> findings = Linted.rules("{alert: A, expr: x > 1, for: 70s}").findings();

    assertThat(summary(findings)).isEqualTo("rounded-for note");
    assertThat(findings.get(0).toString()).startsWith("note: ").endsWith("for: 2m");
  }

  @Test
  void duplicateHasTheNameLabelsAndSeriesOfAnEarlierAlert() {
    List<Finding> findings =
        Linted.rules(
                alert("x{job='a'} > 1"),
                alert("x{job='b'} > 1"),
                "{alert: A, expr: 'x{job=\"a\"} > 1', labels: {team: other}}",
                alert("x{job='a', pod='p'} > 1"))
            .findings();

    assertThat(findings)
        .singleElement()
        .asString()
        .contains("rules.yml:7:", "duplicates A at line 4");
  }
}
