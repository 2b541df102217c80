package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.RunCoverage;
import dev.skew.rehearse.monitor.ScrapedScenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnvoyMetricsTest {

  private static final String WEB = "instance=\"web-0:8080\"";

  /** Load stops at 70s, so every counter is stable by the last scrape. */
  private static ScrapedScenario run(String edge, String... faults) {
    return ScrapedScenario.of(
        """
        name: shop
        duration: 100s
        topology:
          nodes:
            - { role: service, service: web }
            - { role: service, service: api, count: 2 }
            - { role: client }
        services:
          cancellation: true
          graph: [{ name: web, work: 2ms }, { name: api, work: 30ms }]
          edges: [{ from: web, to: api, timeout: 200ms, %s }]
        workloads:
          - { name: users, target: services, open: { rate: 5/s }, mix: { read: 1 }, start: 5s, stop: 70s }
        timeline: [%s]
        """
            .formatted(edge, String.join(",", faults)));
  }

  private static String fault(String command) {
    return "{ at: 20s, fault: 'chaos %s' }".formatted(command);
  }

  private static double upstream(ScrapedScenario run, String name) {
    return run.sum("envoy_cluster_upstream_" + name, 100);
  }

  @Test
  void bothEndsOfAHealthyEdgeAgree() {
    ScrapedScenario run = run("");
    String api = "{instance=~\"api.*\"}";

    assertThat(upstream(run, "rq_total"))
        .isGreaterThan(200)
        .isEqualTo(upstream(run, "rq_xx{envoy_response_code_class=\"2\"}"))
        .isEqualTo(upstream(run, "rq_time_count"))
        .isEqualTo(run.sum("envoy_http_downstream_rq_total" + api, 100));
    assertThat(upstream(run, "cx_active"))
        .isEqualTo(2)
        .isEqualTo(run.sum("envoy_listener_downstream_cx_total" + api, 100));
    assertThat(upstream(run, "cx_tx_bytes_total"))
        .isEqualTo(run.sum("envoy_http_downstream_cx_rx_bytes_total" + api, 100));
    assertThat(upstream(run, "rq_time_sum") / upstream(run, "rq_time_count")).isBetween(30.0, 35.0);
    assertThat(upstream(run, "rq_time_bucket{le=\"25.0\"}")).isZero();
    assertThat(upstream(run, "rq_time_bucket{le=\"50.0\"}")).isEqualTo(upstream(run, "rq_total"));
    assertThat(run.series("envoy_cluster_upstream_rq_time_bucket", 100)).hasSize(20);
  }

  @Test
  void externalLoadIsCountedOnlyWhereItArrives() {
    ScrapedScenario run =
        run("", fault("service overload --service api --rate 10/s --duration 40s"));
    String api = "{instance=~\"api.*\"}";

    assertThat(run.sum("envoy_http_downstream_rq_total" + api, 100) - upstream(run, "rq_total"))
        .isBetween(300.0, 500.0);
    assertThat(run.sum("envoy_http_downstream_rq_active" + api, 100)).isZero();
  }

  @Test
  void retriedErrorsAreCountedApartFromFinalResponses() {
    ScrapedScenario run = run("", fault("service fail --service api"));
    double failed = upstream(run, "rq{envoy_response_code=\"500\"}");

    assertThat(run.sum("envoy_cluster_retry_upstream_rq_xx", 100)).isEqualTo(2 * failed);
    assertThat(upstream(run, "rq_completed") + 2 * failed).isEqualTo(upstream(run, "rq_total"));
    assertThat(
            run.sum(
                "envoy_http_downstream_rq_xx{envoy_response_code_class=\"5\",%s}".formatted(WEB),
                100))
        .isEqualTo(failed);
    List<Labels> anticipated = RunCoverage.series(run("").monitoring());
    assertThat(run.series("{__name__=~\"envoy_.*\"}", 100)).isSubsetOf(anticipated);
  }

  @Test
  void aTimeoutIsA504ThatTheLatencyHistogramOmits() {
    ScrapedScenario run = run("", fault("service slow --service api --factor 100"));
    double timeouts = upstream(run, "rq_timeout");

    assertThat(timeouts).isEqualTo(upstream(run, "rq{envoy_response_code=\"504\"}"));
    assertThat(upstream(run, "rq_per_try_timeout"))
        .isEqualTo(3 * timeouts)
        .isEqualTo(run.sum("envoy_http_downstream_rq_rx_reset", 100));
    assertThat(upstream(run, "rq_time_count")).isEqualTo(upstream(run, "rq_completed") - timeouts);
    assertThat(run.sum("envoy_http_downstream_rq_active", 100)).isZero();
  }

  @Test
  void aDeadInstanceRefusesConnectionsAndStaysHealthyWithoutOutlierDetection() {
    ScrapedScenario run = run("", fault("node crash --kind kill --nodes api-1"));

    assertThat(upstream(run, "cx_connect_fail")).isGreaterThan(100);
    assertThat(upstream(run, "cx_connect_timeout")).isZero();
    assertThat(upstream(run, "cx_active")).isEqualTo(1);
    assertThat(run.sum("envoy_cluster_membership_healthy", 60)).isEqualTo(2);
  }

  @Test
  void outlierDetectionEjectsADeadInstance() {
    ScrapedScenario run =
        run(
            "retry: { attempts: 0 }, outlierDetection: { enabled: true, ejection: 2m }",
            fault("node crash --kind kill --nodes api-1"));

    assertThat(run.sum("envoy_cluster_membership_healthy", 60)).isEqualTo(1);
    assertThat(run.sum("envoy_cluster_outlier_detection_ejections_active", 60)).isEqualTo(1);
    assertThat(upstream(run, "rq{envoy_response_code=\"503\"}")).isEqualTo(5);
  }

  @Test
  void dialsIntoAPartitionTimeOut() {
    ScrapedScenario run = run("", "{ at: 1s, fault: chaos network partition --nodes api-1 }");

    assertThat(upstream(run, "cx_connect_timeout"))
        .isBetween(2.0, 3.0)
        .isEqualTo(upstream(run, "cx_connect_fail"));
  }

  @Test
  void theConcurrencyLimitOpensEnvoysCircuitBreaker() {
    ScrapedScenario run =
        run(
            "concurrency: 1",
            fault("service timeout --to 1h"),
            fault("node pause --nodes api-0,api-1"));

    assertThat(run.sum("envoy_cluster_circuit_breakers_default_rq_open", 60)).isEqualTo(1);
    assertThat(upstream(run, "rq{envoy_response_code=\"503\"}"))
        .isEqualTo(upstream(run, "rq_pending_overflow"));
  }

  @Test
  void waitingRequestsHoldMemoryAndConnectionsHoldDescriptors() {
    ScrapedScenario run = run("", fault("service slow --service api --factor 300"));
    String memory = "process_resident_memory_bytes{instance=\"api-0:8080\"}";

    assertThat(run.sum(memory, 60)).isGreaterThan(run.sum(memory, 19) + (4 << 20));
    assertThat(run.sum("process_open_fds{%s}".formatted(WEB), 60))
        .isEqualTo(run.sum("process_open_fds{instance=\"api-0:8080\"}", 60) + 2);
  }

  @Test
  void aCordonIsUnhealthyAndARestartResetsUptime() {
    ScrapedScenario run =
        run("", fault("node cordon --nodes api-0"), fault("node restart --nodes web-0"));

    assertThat(run.sum("envoy_cluster_membership_healthy", 100)).isEqualTo(1);
    assertThat(run.sum("envoy_cluster_membership_total", 100)).isEqualTo(2);
    assertThat(run.sum("envoy_server_uptime{%s}".formatted(WEB), 100)).isBetween(60.0, 80.0);
  }
}
