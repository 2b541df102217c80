package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The past keeps rare events, and the relations between counters. */
class HistoryConsistencyIT {

  private static final String QUIET =
      """
      name: quiet
      duration: 1m
      history: 2h
      monitoring: { metrics: [prometheus, micrometer] }
      topology: { nodes: [{ role: service, service: app }, { role: client }] }
      services:
        graph:
          - name: app
            work: { percentiles: { p50: 50ms, p99: 400ms } }
            endpoints: [{ name: GET /, statuses: { 404: 2% } }, { name: POST /signup, share: 2% }]
      workloads:
        - { name: users, target: services, open: { rate: 0.5/s, daily: { peak: "12:00", trough: 10% } } }
      """;

  private static final String RULE = "record: one, expr: 'vector(1)'";
  private static final HistoryFixture RUN = HistoryFixture.run(QUIET, RULE);

  @Test
  void aQuietServiceKeepsItsRareEndpointsAndStatuses() {
    assertThat(RUN.at(0, "sum(increase(http_requests_total{code=\"404\"}[2h]))")).isPositive();
    assertThat(RUN.at(0, "sum(increase(http_requests_total{handler=\"/signup\"}[2h]))"))
        .isPositive();
  }

  @Test
  void twoBindingsOfOneSignalAgree() {
    String difference = "sum(http_requests_total) - sum(http_request_duration_seconds_count)";

    assertThat(RUN.over(-3600, 60, difference)).containsOnly(0.0);
  }

  @Test
  void itSaysWhenItCannotSimulateEnoughRequests() {
    assertThat(Calibration.warningsOf(HistoryFixture.request(QUIET))).isEmpty();
    assertThat(Calibration.scarcity(0.01, 4_320, 8_640).orElseThrow())
        .contains("only about 432 simulated requests", "raise the rate");
  }

  @Test
  void theCountersOfAQueueDoNotDriftApart() {
    HistoryFixture run =
        HistoryFixture.run(
            """
            name: pipe
            duration: 1m
            history: 30d
            topology:
              nodes:
                - { role: service, service: api }
                - { role: service, service: orders }
                - { role: service, service: billing }
                - { role: client }
            services:
              graph:
                - { name: api, endpoints: [{ name: POST /orders, calls: [orders] }] }
                - { name: orders, messageQueue: { consumer: billing, partitions: 16 } }
                - { name: billing, work: 100ms }
            workloads: [{ name: users, target: services, open: { rate: 30/s } }]
            """,
            RULE);
    String offset =
        "sum(queue_messages_published_total) - sum(queue_messages_acknowledged_total) - sum(queue_messages)";

    assertThat(run.at(0, "max_over_time(abs(" + offset + ")[29d:1h])")).isLessThan(20);
    assertThat(run.at(60, offset)).isBetween(-2.0, 2.0);
  }

  @Test
  void aSumGrowsOnlyWithItsCount() {
    String mean =
        "irate(%1$s_sum[1m]) / irate(%1$s_count[1m])".formatted("http_server_requests_seconds");

    assertThat(RUN.over(-3600, 60, mean + " > 0")).isNotEmpty().allMatch(Double::isFinite);
  }
}
