package dev.skew.observe.lint;

import static dev.skew.observe.lint.Linted.alert;
import static dev.skew.observe.lint.Linted.summary;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks that rest on what exporters and names say about a metric. */
class ExporterFactsTest {

  private static String expanded(String text) {
    return text.replace("$last", "kube_cronjob_status_last_successful_time")
        .replace("$expiry", "probe_ssl_earliest_cert_expiry")
        .replace("$used", "container_memory_working_set_bytes")
        .replace("$limit", "container_spec_memory_limit_bytes")
        .replace("$hpa", "kube_horizontalpodautoscaler")
        .replace("$bucket", "http_server_request_duration_seconds_bucket")
        .replace('\'', '"');
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          $last > 172800 | timestamp-as-age ALWAYS_FIRES | time() - $last > 172800
          max by (cronjob) ($last) / 3600 > 48 | timestamp-as-age ALWAYS_FIRES | (time() - max by (cronjob) ($last)) / 3600 > 48
          $last > 3600 and on () x > 1 | timestamp-as-age NONE | time() - $last > 3600 and on () x > 1
          node_boot_time_seconds < 600 | timestamp-as-age CANNOT_FIRE | time() - node_boot_time_seconds < 600
          $expiry < 86400 * 7 | timestamp-as-age CANNOT_FIRE | $expiry - time() < 86400 * 7
          time() - $expiry < 86400 | timestamp-as-age ALWAYS_FIRES | $expiry - time() < 86400
          sync_timestamp_seconds > 600 | timestamp-as-age ALWAYS_FIRES | time() - sync_timestamp_seconds > 600
          sync_timestamp > 600 | timestamp-as-age note | time() - sync_timestamp > 600
          time() - sync_timestamp_ms > 600 | timestamp-as-age CANNOT_FIRE | time() - sync_timestamp_ms / 1000 > 600
          sync_timestamp_ms > time() - 600 | timestamp-as-age ALWAYS_FIRES | sync_timestamp_ms / 1000 > time() - 600
          kube_hpa_status_current_replicas >= kube_hpa_spec_max_replicas | removed-metric CANNOT_FIRE | $hpa_status_current_replicas >= $hpa_spec_max_replicas
          kube_node_status_capacity_pods{node='a'} < 9 | removed-metric CANNOT_FIRE | kube_node_status_capacity{node='a', resource='pods'} < 9
          absent(node_cpu) | removed-metric ALWAYS_FIRES | absent(node_cpu_seconds_total)
          node_memory_MemFree < 9 or x > 1 | removed-metric NONE | node_memory_MemFree_bytes < 9 or x > 1
          rate(node_disk_io_time_ms[5m]) > 900 | removed-metric CANNOT_FIRE | use node_disk_io_time_seconds_total; it is in seconds, not milliseconds
          mysql_exporter_last_scrape_error == 1 | removed-metric note | there is no direct replacement; see mysql_up and mysql_exporter_collector_success
          $used{pod_name='a'} > 9 | removed-metric CANNOT_FIRE | use pod
          sum by (pod_name) ($used) > 9 | removed-metric NONE | use pod
          $used{container_name='a'} > 9 | removed-metric note | use container
          $used{container!=''} / $limit{container!=''} > 0.85 | zero-divisor NONE | $used{container!=''} / ($limit{container!=''} > 0) > 0.85
          sum by (name) ($used) / sum by (name) ($limit) * 100 > 80 | zero-divisor NONE | sum by (name) ($used) / sum by (name) ($limit > 0) * 100 > 80
          $used > 0.9 * $limit | zero-divisor NONE | $used > 0.9 * ($limit > 0)
          $used{container='db'} / $limit > 0.9 | zero-divisor note | $used{container='db'} / ($limit > 0) > 0.9
          avg_over_time(haproxy_backend_max_sessions[2m]) * 100 / haproxy_backend_limit_sessions > 80 | high-water-mark NOISY | avg_over_time(haproxy_backend_current_sessions[2m]) * 100 / haproxy_backend_limit_sessions > 80
          kube_node_status_condition{condition='Ready', status='false'} == 1 | unknown-state MISSES | `kube_node_status_condition{condition='Ready', status=~'false|unknown'} == 1`
          haproxy_server_max_total_time_seconds > 1 | high-water-mark NOISY | read a metric of the current value
          kube_job_status_active{pod=~'backup-.*'} > 1 | no-such-label CANNOT_FIRE | select by one of its labels: job_name, namespace
          kube_statefulset_replicas{container='db'} < 1 | no-such-label CANNOT_FIRE | select by one of its labels: namespace, statefulset
          kube_pod_status_ready == 0 | always-true ALWAYS_FIRES | select one value of condition
          x > 1 and on (pod) kube_pod_status_ready < 1 | always-true NONE | select one value of condition
          prober_probe_total{result='failed'} > 5 | counter-without-rate NOISY | increase(prober_probe_total{result='failed'}[5m]) > 5
          label_replace(prober_probe_total > 5, 'a', 'b', 'c', '') > 9 | counter-without-rate NOISY | label_replace(increase(prober_probe_total[5m]) > 5, 'a', 'b', 'c', '') > 9
          label_replace(prober_probe_total, 'a', 'b', 'c', '') > 9 | counter-without-rate NOISY | label_replace(increase(prober_probe_total[5m]), 'a', 'b', 'c', '') > 9
          """)
  void reportsTheProblemWithASuggestion(String expression, String expected, String suggestion) {
    List<Finding> findings = Linted.of(expanded(expression));

    assertThat(summary(findings)).isEqualTo(expected);
    assertThat(findings.get(0).suggestion()).isEqualTo(expanded(suggestion));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube_statefulset_replicas{container='kube-rbac-proxy-main'} < 1",
        "kube_statefulset_replicas{pod=~'.+', container!='a'} < 1",
        "$last > 0",
        "$last > 1700000000",
        "$last < time() - 3600",
        "count($last) > 10",
        "changes(node_boot_time_seconds[1h]) > 2",
        "time() - kube_cronjob_next_schedule_time > 3600",
        "($expiry - time()) / 86400 < 7",
        "time() * 1000 - sync_timestamp_ms > 600000",
        "seconds_since_sync_timestamp_seconds > 600",
        "(node_memory_MemFree or node_memory_MemFree_bytes) < 9",
        "kube_node_status_capacity_pods < 9 or kube_node_status_capacity{resource='pods'} < 9",
        "$used{pod_name='a'} > 9 or $used{pod='a'} > 9",
        "own_bytes{pod_name='a'} > 9",
        "$used / ($limit != 0) > 0.9",
        "$used / $limit > 0.9 and $limit > 0",
        "$used / $limit > 0.9 unless $limit == 0",
        "$used / $limit > 0.9 < +Inf",
        "$used / $limit != +Inf > 0.9",
        "$used / $limit < 0.1",
        "sum by (namespace) ($used) / sum by (namespace) ($limit) > 0.9",
        "1 - node_memory_SwapFree_bytes / node_memory_SwapTotal_bytes > 0.8",
        "delta(haproxy_backend_max_sessions[5m]) > 100",
        "kube_pod_status_ready{condition='true'} == 0",
        "kube_node_status_condition{condition='PIDPressure', status='true'} == 1",
        "kube_node_status_condition{condition='Ready', status!='true'} == 1",
        "kube_node_status_condition{condition='Ready', status='false'} == 0",
        "kube_node_status_condition{status='false'} == 1 or kube_node_spec_taint == 1",
        "kube_deployment_metadata_generation > kube_deployment_status_observed_generation",
      })
  void acceptsCorrectExpressions(String expression) {
    assertThat(Linted.of(expanded(expression))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ServerErrors5xx | `` | sum(rate(r{code=~'4..'}[5m])) / sum(rate(r[5m])) > 0.1 | MISSES
          High4XXRate | `` | rate(r{status='503'}[5m]) > 1 | MISSES
          Errors | Many responses are 5xx | rate(r{code='4xx'}[5m]) > 1 | note
          Errors | Server errors, 4xx excluded | rate(r{code='5xx'}[5m]) > 1 | ``
          Non4xxErrors | `` | rate(r{code='5xx'}[5m]) > 1 | ``
          SharedMemoryFull | `` | node_filesystem_avail_bytes < 9 | note
          DiskCacheThrashing | `` | node_memory_Dirty_bytes > 9 | note
          Many4xx | Many responses are 5xx | rate(r{code='4xx'}[5m]) > 1 | note
          CPUPressure | `` | rate(node_pressure_memory_waiting_seconds_total[5m]) > 0.5 | MISSES
          DiskReadRate | `` | rate(node_disk_written_bytes_total[5m]) > 9 | MISSES
          ReceiveErrors | `` | rate(node_network_transmit_errs_total[5m]) > 9 | MISSES
          HighCpu | `` | shop_heap_bytes > 9 | note
          Many5xx | `` | rate(r{code=~'[45]..'}[5m]) > 1 | ``
          Many5xx | `` | sum(rate(r{code=~'5..'}[5m])) > sum(rate(r{code=~'4..'}[5m])) | ``
          Many5xx | `` | sum(rate(r{code!='200'}[5m])) - sum(rate(r{code=~'4..'}[5m])) > 1 | ``
          ClientErrors | `` | rate(r{code=~'5..'}[5m]) > 1 | ``
          SlowDisk | `` | rate(node_cpu_seconds_total{mode='iowait'}[5m]) > 0.5 | ``
          HighCpu | `` | node_load1 > 9 | ``
          ReadOnlyDisk | `` | rate(node_disk_written_bytes_total[5m]) == 0 | ``
          """)
  void nameMustNotContradictTheSelector(String name, String text, String expression, String kind) {
    String rule =
        "{alert: %s, expr: '%s', annotations: {summary: '%s'}}"
            .formatted(name, expanded(expression), text);

    assertThat(summary(Linted.rules(rule).findings()))
        .isEqualTo(kind.isEmpty() ? "" : "name-contradicts-selector " + kind);
  }

  @ParameterizedTest
  @CsvSource({
    "path, le, ''",
    "job, 'le, handler', ''",
    "http_route, le, unreachable-threshold CANNOT_FIRE",
    "service_name, 'le, pod', unreachable-threshold CANNOT_FIRE"
  })
  void histogramWithAForeignLabelHasUnknownBuckets(String label, String by, String expected) {
    String slow = "histogram_quantile(0.9, sum by (%s) (rate($bucket{%s='a'}[5m]))) > 20";

    assertThat(summary(Linted.of(expanded(slow.formatted(by, label))))).isEqualTo(expected);
  }

  @Test
  void anotherRuleCanCoverALostNode() {
    String notReady = "{alert: A, expr: 'kube_node_status_condition{status=\"false\"} == 1'}";
    String lost = "{alert: B, expr: 'kube_node_status_condition{status=\"unknown\"} == 1'}";

    String drained = "{alert: C, expr: 'kube_node_spec_taint{key=\"drained\"} == 1'}";

    assertThat(Linted.rules(notReady, lost).findings()).isEmpty();
    assertThat(summary(Linted.rules(notReady, drained).findings()))
        .isEqualTo("unknown-state MISSES");
  }

  @Test
  void removalNamesTheVersion() {
    assertThat(Linted.of("kube_hpa_spec_max_replicas > 9").get(0).reason())
        .isEqualTo("kube-state-metrics 2.0 removed kube_hpa_spec_max_replicas");
  }

  @Test
  void teamCanRestoreARemovedName() {
    String old = alert("node_memory_MemFree < 9");
    String relabeling =
        "metric_relabel_configs: [{source_labels: [__name__], regex: (node_memory_.*)_bytes,"
            + " target_label: __name__}]";
    String recording = "{record: node_memory_MemFree, expr: node_memory_MemFree_bytes}";

    assertThat(Linted.under(relabeling, old).findings()).isEmpty();
    assertThat(Linted.rules(recording, old).findings()).isEmpty();
  }

  @Test
  void timestampIsFollowedThroughARecordingRule() {
    String recording = expanded("{record: backup:last, expr: max($last)}");

    assertThat(summary(Linted.rules(recording, alert("backup:last > 3600")).affectingLast()))
        .isEqualTo("timestamp-as-age ALWAYS_FIRES");
  }

  @Test
  void alertThatIsNamedAfterAPeakMayKeepFiring() {
    String rule = "{alert: SessionPeak, expr: haproxy_backend_max_sessions > 900}";

    assertThat(summary(Linted.rules(rule).findings())).isEqualTo("high-water-mark note");
  }

  @Test
  void noSimulatedMetricIsRemovedOrMissingFromACompleteList() {
    List<String> metrics =
        ReferenceSeries.of(MonitoringProfile.DEFAULT).stream()
            .map(Labels::metric)
            .distinct()
            .toList();

    assertThat(metrics.stream().filter(each -> KnownMetrics.builtIn(each).has(Trait.Removal.class)))
        .filteredOn(
            each ->
                !KnownMetrics.builtIn(each).trait(Trait.Removal.class).orElseThrow().isUncertain())
        .isEmpty();
    assertThat(metrics.stream().filter(each -> KnownMetrics.ownerOf(each).isPresent()))
        .isNotEmpty()
        .filteredOn(each -> !KnownMetrics.isReal(each))
        .isEmpty();
  }
}
