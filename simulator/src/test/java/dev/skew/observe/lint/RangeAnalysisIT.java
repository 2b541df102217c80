package dev.skew.observe.lint;

import static dev.skew.observe.lint.Linted.alert;
import static dev.skew.observe.lint.Linted.summary;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RangeAnalysisIT {

  private static final String SLOW =
      "histogram_quantile(0.9, sum by (le) (rate(%s_bucket[5m]))) > %s";

  /** Expands the abbreviations of the tables. */
  private static String expanded(String expression) {
    return expression
        .replace("$bad", "sum(rate(r{job='a', code=~'5..'}[5m]))")
        .replace("$good", "sum(rate(r{job='a', code!~'5..'}[5m]))")
        .replace("$all", "sum(rate(r{job='a'}[5m]))")
        .replace("$cpu", "node_cpu_seconds_total")
        .replace("$restarts", "kube_pod_container_status_restarts_total");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          $bad / $all > 5; between 0 and 1
          $bad / $all > 1; a part by its whole
          100 * $bad / $all > 100; between 0 and 100
          ($bad or vector(0)) / ($all > 0) * 100 > 500; between 0 and 100
          1 - $good / $all > 14.4 * 0.1; between 0 and 1
          ($all - $good) / $all > 2; between 0 and 1
          $bad / ($bad + $good) > 2; between 0 and 1
          sum by (a, b) (rate(r[5m])) / on (a) group_left sum by (a) (rate(r[5m])) > 2; between 0 and 1
          sum(rate(h_bucket{le='1'}[5m])) / sum(rate(h_count[5m])) > 99; between 0 and 1
          count(up == 0) / count(up) > 50; between 0 and 1
          sum(up) / count(up) > 50; between 0 and 1
          1 - node_filesystem_avail_bytes / node_filesystem_size_bytes > 90; between 0 and 1
          node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0; between 0 and 1
          1 < max(up); up is 0 or 1
          probe_success == 2; probe_success is 0 or 1
          abs(node_timex_offset_seconds) > 2; between 0 and 0.5
          1 - avg(rate($cpu{mode='idle'}[5m])) > 80; grows by at most 1 per second
          sum without (mode) (rate($cpu{mode!='idle'}[5m])) > 80; between 0 and 1
          100 * avg by (instance) (rate($cpu{mode=~'user|system'}[5m])) > 80; 2 values of mode
          increase($restarts[5m]) > 10; at most 5 restarts in 5m
          rate($restarts[15m]) > 1; at most 11 restarts in 15m
          rate(r[5m]) < 0; rate is never negative
          count(up == 1) < 1; no series instead of 0
          absent(x) == 0; absent returns 1
          sum(x == 0) > 0; always 0
          x > 1 and on () hour() > 23; between 0 and 23
          kube_cronjob_status_last_successful_time - time() > 3600; a time in the past
          x - x > 0; both operands are the same
          x{a='1'} and y{a='2'}; cannot pair a="1" with a="2"
          x > x; both operands are the same
          x > 5 and x <= 5; no value satisfies both conditions
          x > 5 unless x > 3; unless removes every series
          x > 5 unless on () vector(1); unless removes every series
          x{a='1', a=~'2|3'} > 1; no value satisfies both a="1" and a=~"2|3"
          x{a=~'5..', a!~'5..'} > 1; no value satisfies both
          kube_pod_status_phase{phase='CrashLoopBackOff'} > 0; never has phase="CrashLoopBackOff"
          kube_horizontalpodautoscaler_status_condition{condition='false', status='AbleToScale'} == 1; never has condition="false"
          kube_pod_container_status_waiting_reason{reason='OOMKilled'} > 0; never has reason="OOMKilled"
          rate(nginx_ingress_controller_requests{status='5xx'}[5m]) > 0; --report-status-classes
          (sum(rate(nginx_ingress_controller_requests{status=~'5'}[5m])) or vector(0)) / sum(rate(nginx_ingress_controller_requests[5m])) > 0.1; never has status=~"5"
          rate($cpu{mode='busy'}[5m]) > 0.5; never has mode="busy"
          rate(grpc_server_handled_total{grpc_code=~'5..'}[5m]) > 0; never has grpc_code=~"5.."
          rate(nginx_ingress_controller_requests{code='500'}[5m]) > 0; has no label code
          kube_pod_status_ready{namepsace='a'} == 0; has no label namepsace
          """)
  void provesThatAnAlertCannotFire(String expression, String reason) {
    assertThat(Linted.of(expanded(expression)))
        .singleElement()
        .satisfies(each -> assertThat(each.effect()).isEqualTo(Finding.Effect.CANNOT_FIRE))
        .asString()
        .contains(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          $bad / $all > 5 or up == 0; unreachable-threshold NONE
          absent(kube_pod_status_phase{phase='running'}); no-such-value ALWAYS_FIRES
          rate($cpu{mode!='Idle'}[5m]) > 0.9; no-such-value NONE
          $bad / $all < 0.05; wrong-direction MISSES
          100 * $good / $all > 99 and $all > 1; wrong-direction MISSES
          1 - $bad / $all > 0.99; wrong-direction MISSES
          $good / $all < 99.9; always-true ALWAYS_FIRES
          $good / $all < 99.9 and $all > 1; always-true NONE
          $all / $bad > 0.05; always-true ALWAYS_FIRES
          $bad >= 0; always-true ALWAYS_FIRES
          sum by (pod) (increase($restarts[15m])) > 10; back-off MISSES
          """)
  void statesOtherEffects(String expression, String expected) {
    assertThat(summary(Linted.of(expanded(expression)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$bad / $all > 0.05",
        "$bad / $all >= 1",
        "$good / $all < 0.99",
        "$bad / $good > 5",
        "$bad / $all > 0.01 < 0.05",
        "x > 1 and on () $bad / $all < 0.01",
        "$bad / $all >= 0 and x > on () group_left $all",
        "$bad / sum(rate(r{job='a'}[1h])) > 5",
        "$bad / sum(rate(r{job='a'}[5m] offset 1h)) > 5",
        "$bad / sum(rate(r{job='b'}[5m])) > 5",
        "$bad / avg(rate(r{job='a'}[5m])) > 5",
        "sum(balance{a='1'}) / sum(balance) > 5",
        "sum(up) > 1",
        "count(x{state='bad'}) > 0",
        "sum(rate($cpu{mode!='idle'}[5m])) > 4",
        "avg by (mode) (rate($cpu{mode!='idle'}[5m])) > 0.8",
        "avg(sum without (mode) (rate($cpu{mode!='idle'}[5m]))) > 0.8",
        "rate($cpu{mode='interrupt', node='a', team='b'}[5m]) > 0.5",
        "sum(increase($restarts[5m])) > 50",
        "rate(grpc_server_handled_total{grpc_code='INTERNAL'}[5m]) > 0",
        "kube_pod_status_ready{condition='true', status='a'} == 0 and on () up{status='a'}",
        "abs(node_timex_offset_seconds) >= 0.5",
        "x > 5 unless x > 10",
        "x > 5 and on (job) x < 3",
        "x != x",
      })
  void concludesNothingWithoutProof(String expression) {
    assertThat(Linted.of(expanded(expression))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "rate($restarts[5m]) > 0; 15m; back-off MISSES",
        "rate($restarts[5m]) * 60 * 5 > 0; 1h; back-off MISSES",
        "increase($restarts[10m]) > 3; 15m; back-off MISSES",
        "rate($restarts[5m]) > 0; 5m; ''",
        "rate($restarts[10m]) > 0; 1h; ''",
        "increase($restarts[1h]) > 5; 1h; ''",
        "rate($restarts[5m]) > 0 or x > 1; 15m; ''",
        "sum(rate($restarts[5m])) > 0; 15m; back-off MISSES",
        "sum by (namespace) (increase($restarts[5m])) > 3; 5m; back-off MISSES",
        "sum(increase($restarts[5m])) > 3; 5m; back-off note",
        "sum by (namespace) (increase($restarts[5m])) > 20; 5m; ''",
        "sum by (namespace) (increase($restarts[1h])) > 3; 5m; ''",
        "sum by (namespace, pod) (increase($restarts[10m])) > 1; 5m; ''",
        "count(increase($restarts[5m]) > 3) > 5; 15m; ''",
        "sum(rate($restarts[5m])) / count(kube_pod_info) > 0.01; 15m; ''",
        "max_over_time(rate($restarts[5m])[10m:]) > 0; 15m; ''",
      })
  void restartWindowMustOutlastTheBackOff(String expression, String duration, String expected) {
    String rule = "{alert: A, expr: '%s', for: %s}".formatted(expanded(expression), duration);

    assertThat(summary(Linted.rules(rule).findings())).isEqualTo(expected);
  }

  @Test
  void topBucketIsKnownOnlyForExportersAndDeclaredBindings() {
    String own = alert(SLOW.formatted("shop_seconds", 20));
    String binding = "metrics: [{name: shop_seconds, signal: request_duration, buckets: [1, 5]%s}]";

    assertThat(Linted.rules(own).findings()).isEmpty();
    assertThat(Linted.under(binding.formatted(", assumed: true"), own).findings()).isEmpty();
    assertThat(Linted.under(binding.formatted(""), own).findings())
        .singleElement()
        .asString()
        .contains("cannot fire: the top bucket is 5");
  }

  @Test
  void teamsBucketsReplaceTheDefault() {
    String slow = alert(SLOW.formatted("grpc_server_handling_seconds", 10));
    String selecting = "{record: r, expr: 'grpc_server_handling_seconds_bucket{le=\"60\"}'}";

    assertThat(summary(Linted.rules(slow).findings()))
        .isEqualTo("unreachable-threshold CANNOT_FIRE");
    assertThat(Linted.rules(slow, selecting).findings()).isEmpty();
    assertThat(Linted.under("metrics: [{preset: grpc, buckets: [1, 60]}]", slow).findings())
        .isEmpty();
  }

  @Test
  void rangesFollowRecordingRules() {
    Linted linted =
        Linted.rules(
            record("a:bad", "$bad"),
            record("a:all", "$all"),
            record("a:ratio", "a:bad / a:all"),
            alert("a:ratio > 5"));

    assertThat(linted.findings()).extracting(Finding::suggestion).containsExactly("a:ratio > 0.05");
  }

  @Test
  void effectOfARecordingRuleDependsOnHowTheAlertReadsIt() {
    String empty = record("a:busy", "rate($cpu{mode='busy'}[5m])");
    String paired = record("a:ratio", "rate(r{code='500'}[5m]) / rate(r[5m])");

    assertThat(summary(Linted.rules(empty, alert("a:busy > 0.5")).affectingLast()))
        .isEqualTo("no-such-value CANNOT_FIRE");
    assertThat(summary(Linted.rules(empty, alert("a:busy > 0.5 or x > 1")).affectingLast()))
        .isEqualTo("no-such-value NONE");
    assertThat(summary(Linted.rules(empty, paired, alert("a:ratio > 0.1")).affectingLast()))
        .isEqualTo("own-partner NOISY");
  }

  @Test
  void longAndCyclicChainsOfRulesAreLeftUndecided() {
    int length = 1_000;
    Stream<String> chain =
        IntStream.range(0, length)
            .mapToObj(i -> record("a:r" + i, "a:r%1$d + a:r%1$d".formatted((i + 1) % length)));

    Linted linted =
        Linted.rules(Stream.concat(chain, Stream.of(alert("a:r0 < 0"))).toArray(String[]::new));

    assertThat(linted.affectingLast()).isEmpty();
  }

  @Test
  void simulatedSeriesAgreeWithTheFactsAboutRealExporters() throws BadFileException {
    KnownMetrics metrics = new KnownMetrics(List.of());
    MonitoringProfile profile =
        MonitoringProfile.read("p.yml", "metrics: [micrometer, grpc, haproxy]");
    Map<String, Double> tops = new TreeMap<>();
    Set<String> disagreements = new TreeSet<>();
    for (Labels series : ReferenceSeries.of(profile)) {
      KnownMetric known = metrics.of(series.metric());
      known
          .labels()
          .forEach(
              (name, label) -> {
                String value = series.get(name);
                boolean isPossible =
                    value.isEmpty()
                        ? label.isOptional()
                        : !label.impossible().contains(value)
                            && (label.possible().isEmpty() || label.possible().contains(value));
                if (!isPossible) {
                  disagreements.add(series.metric() + " " + name + "=" + value);
                }
              });
      if (known.topBucket().isPresent() && !series.get("le").equals("+Inf")) {
        tops.merge(series.metric(), Double.parseDouble(series.get("le")), Math::max);
      }
    }

    assertThat(disagreements).isEmpty();
    assertThat(tops)
        .isNotEmpty()
        .allSatisfy(
            (metric, top) -> assertThat(metrics.of(metric).topBucket()).as(metric).contains(top));
  }

  private static String record(String name, String expression) {
    return "{record: '%s', expr: \"%s\"}".formatted(name, expanded(expression));
  }
}
