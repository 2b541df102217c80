package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitoringProfileIT {
  private static Scenario scenario(String rest) throws ScenarioException {
    return ScenarioReader.read(
        "s.yaml", "name: s\nduration: 1m\ntopology: {nodes: [{role: etcd, count: 3}]}\n" + rest);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      kube-promethus | did you mean kube-prometheus
      jobs: {etdc: x} | jobs.etdc
      scrape_interval: 30 | a duration such as 30s
      scrape_interval: 1ms | from 1s to 1h
      scrape_timeout: 20s | must not exceed scrape_interval
      jobs: {etcd: {scrape_timeout: 20s}} | etcd: scrape_timeout
      labels: {pod: "${nod}"} | did you mean node
      {promql_mode: 2, labels: {a.b: c}} | invalid label name
      jobs: {etcd: "${node}"} | the only placeholder of a job name
      services: {web: {scrape_timeout: 20s}} | web: scrape_timeout
      metrics: [micrometre] | did you mean micrometer
      metrics: [grpc, {preset: grpc, services: [web]}] | metrics[1]: the preset grpc is listed twice
      metrics: [{name: a, signal: pool_activ}] | did you mean pool_active
      metrics: [{name: a.b, signal: pool_max}] | invalid metric name
      metrics: [{name: up, signal: pool_max}] | up is reserved
      metrics: [{name: a, signal: pool_max, type: counter}] | must be gauge for pool_max
      metrics: [{name: a, signal: pool_max, unit: milliseconds}] | has no unit
      metrics: [{name: a, signal: pool_timeouts, flag: zero}] | only a gauge
      metrics: [{name: a, signal: pool_max, labels: [pol]}] | expected one of pool, service, node
      metrics: [{name: a, signal: pool_max, labels: {le: x}}] | le is reserved
      metrics: [{name: a, signal: pool_max, labels: {p: $pool}}] | write an attribute as in
      metrics: [{name: a, signal: pool_max, where: {status: x}}] | has no attribute "status"
      metrics: [{name: a_count, signal: request_duration}] | adds the suffix itself; use a
      metrics: [{name: a_total, signal: request_duration, buckets: [1]}] | a counter has no buckets
      metrics: [{name: a, signal: request_duration, buckets: [2, 1]}] | ascending order
      metrics: [{name: a, signal: call_duration, labels: {b: {from: c, always: [d]}}}] | not in a histogram
      metrics: [{name: a, signal: pool_max}, {name: a, signal: pool_max}] | same signal twice
      metrics: [{name: a, signal: pool_max}, {name: a, signal: pool_idle, labels: [pool]}] | already bound
      metrics: [{name: http_server_request_duration_seconds_sum, signal: pool_max}] | already has the series
      metrics: [{name: a, signal: pool_max, labels: {p: ${pool}}}] | quote a value
      metrics: [{name: a, signal: request_duration, buckets: [1, +Inf]}] | without +Inf
      scrape_configs: [] | put each job under jobs
      relabel_configs: [{action: kep}] | did you mean keep
      relabel_configs: [{replacement: x}] | target_label is required
      relabel_configs: [{action: hashmod, target_label: x}] | modulus is required
      relabel_configs: [{action: labeldrop, source_labels: [x]}] | is not allowed
      relabel_configs: [{action: keep, sourceLabels: [x]}] | did you mean source_labels
      relabel_configs: [{action: keep, regex: "("}] | missing closing )
      relabel_configs: [{action: keep, regex: "((a{999}){999}){999}"}] | invalid repeat count
      """)
  void rejectsAnInvalidProfile(String text, String message) {
    assertThatThrownBy(() -> MonitoringProfile.read("p.yml", text))
        .hasMessageStartingWith("p.yml:1:")
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      relabel_configs: [{action: drop}] | drop every target
      relabel_configs: [{action: labelkeep, regex: job}] | removes __address__
      relabel_configs: [{source_labels: [__meta_ec2_ami], target_label: x}] | does not provide __meta_ec2_ami
      labels: {instance: same} | identical labels
      scrape_interval: 10m | lookback
      metric_relabel_configs: [{action: labelkeep, regex: job}] | scrapes can fail
      """)
  void warnsAboutLostTelemetry(String profile, String message) throws ScenarioException {
    assertThat(ProfileWarnings.of(scenario("monitoring: {" + profile + "}")))
        .filteredOn(each -> !each.contains("job kube-state-metrics"))
        .hasSize(2)
        .allMatch(each -> each.contains(message));
  }

  @Test
  void limitsTheGrowthOfLabels() throws ScenarioException {
    String steps = "{source_labels: [job, job], target_label: job},".repeat(40);

    assertThat(
            ProfileWarnings.of(scenario("monitoring: {relabel_configs: [" + steps + "]}")).get(0))
        .contains("4096 characters");
  }

  @Test
  void extendsABuiltInProfile() throws BadFileException {
    MonitoringProfile profile =
        MonitoringProfile.read(
            "p.yml",
            "{extends: kube-prometheus, labels: {cluster: prod}, jobs: {etcd: {scrape_interval: 5s, labels: {pod: ''}}}}");

    DiscoveredTarget.Resolved target =
        new DiscoveredTarget(ScrapeJob.named("etcd"), "etcd-0", "etcd", "eu", 2379)
            .resolve(profile)
            .orElseThrow();

    assertThat(target.labels().names())
        .containsExactly("cluster", "endpoint", "instance", "job", "namespace", "service");
    assertThat(target.labels().get("job")).isEqualTo("kube-etcd");
    assertThat(target.config().timeoutNanos()).isEqualTo(5 * SimTime.SECOND);
    assertThat(profile.dialect().intervalMillis()).isEqualTo(30_000);
  }

  @Test
  void readsBenignEntriesAndTheBaseline() throws ScenarioException {
    String entry =
        "timeline: [{at: 1s, fault: chaos node crash --nodes 1, perWeek: 3, benign: true}]";

    Scenario scenario = scenario("baseline: {deploy: 0.5}\n" + entry).withoutMeasuredExpectations();

    assertThat(scenario.baseline()).isEqualTo(Map.of("deploy", 0.5));
    assertThat(scenario.timeline().get(0).benign()).isTrue();
    assertThat(scenario.timeline().get(0).perWeek()).isEqualTo(3);
    assertThatThrownBy(() -> scenario(entry.replace("true", "false")))
        .hasMessageContaining("requires benign: true");
    assertThatThrownBy(() -> scenario("baseline: {deploys: 1}"))
        .hasMessageContaining("did you mean deploy");
  }
}
