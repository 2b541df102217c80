package dev.skew.serve.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.promql.Mode;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProfileApiTest {

  @Test
  void queriesAndTargetsFollowTheMonitoringProfile() throws Exception {
    Scenario scenario =
        ScenarioReader.read(
            "profiled.yaml",
            """
                name: profiled
                duration: 1m
                topology: {nodes: [{role: etcd, count: 1}]}
                monitoring:
                  jobs: {etcd: {scrape_interval: 20s}}
                  relabel_configs: [{target_label: instance, replacement: renamed}]
                """);
    RunRequest request =
        RunRequest.of(scenario.withMonitoring(scenario.monitoring().withMode(Mode.V2)), 1);
    Monitoring monitoring = new Monitoring(request, List.of());
    new Simulation().run(request, monitoring);
    PrometheusApi api =
        new PrometheusApi(
            monitoring, ClockMap.absolute(), () -> monitoring.millisAt(0), QueryLimits.DEFAULT);

    assertThat(api.handle("GET", "targets", Map.of(), /* lintsRules= */ true).body())
        .asString(UTF_8)
        .contains("\"scrapeInterval\":\"20s\"", "http://etcd-0:2379/metrics", "renamed");
    // Prometheus 2 includes the start of a range.
    assertThat(
            api.handle(
                    "GET",
                    "query",
                    Map.of("query", List.of("count_over_time(vector(1)[1m:1m])")),
                    /* lintsRules= */ true)
                .body())
        .asString(UTF_8)
        .contains(",\"2\"]");
  }
}
