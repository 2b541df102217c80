package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.rehearse.monitor.ScrapedScenario;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data stores behind a sample of the traffic show what they do in a full simulation. */
class WeightedStoresIT {

  private static final String FULL = "rate: 100/s";
  private static final String SAMPLED = "rate: 100/s, sample: 10/s";
  private static final String STATUS = "mysql_global_status_";

  private static ScrapedScenario run(String store, String edge, String open, String... faults) {
    String timeline =
        IntStream.range(0, faults.length)
            .mapToObj(i -> "{ at: %ds, fault: chaos %s }".formatted(10 + 20 * i, faults[i]))
            .collect(Collectors.joining(", "));
    return ScrapedScenario.of(
        """
        name: weights
        duration: 61s
        topology:
          nodes:
            - { role: service, service: web, count: 2 }
            - { role: %1$s, count: 3 }
            - { role: client }
        monitoring: { scrape_interval: 2s, scrape_timeout: 1s }
        services:
          graph: [{ name: web }]
          edges: [{ from: web, to: %1$s, retry: { attempts: 0 }, %2$s }]
        workloads:
          - { name: users, target: services, start: 5s, open: { %3$s }, mix: { read: 1, write: 1 }, requests: { timeout: 10s } }
        timeline: [%4$s]
        """
            .formatted(store, edge, open, timeline));
  }

  private static double mean(ScrapedScenario run, String gauge) {
    return run.sum("avg_over_time(" + gauge + "[46s])", 60);
  }

  private static double rate(ScrapedScenario run, String counter) {
    return run.sum("rate(" + counter + "[46s])", 60);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          timeout: 1m, pool: { size: 8, wait: 1s }  | mysql long-transaction --nodes mysql-0
          timeout: 2s, pool: { size: 8, wait: 1s }  | mysql long-transaction --nodes mysql-0
          timeout: 1m, pool: { size: 8 }            | mysql long-transaction --nodes mysql-0 --duration 20s
          timeout: 1m, pool: { size: 8 }            | mysql long-transaction --nodes mysql-0
          timeout: 1m, pool: { size: 8, wait: 1s }  | mysql metadata-lock --nodes mysql-0
          timeout: 2s, pool: { size: 60, wait: 1s } | service release --service web --version v1.1.0 --leak-connections 5%
          timeout: 2s, pool: { size: 8, wait: 1s }  | workload --factor 3
          """)
  void sessionsAndStatementsOfMysqlAgree(String edge, String fault) {
    ScrapedScenario full = run("mysql", edge, FULL, fault);

    assertAgreement(full, run("mysql", edge, SAMPLED, fault));
    assertAgreement(full, run("mysql", edge, SAMPLED + ", fullUpTo: 1/s", fault));
  }

  private static void assertAgreement(ScrapedScenario full, ScrapedScenario sampled) {

    for (String name :
        "threads_connected threads_running innodb_row_lock_current_waits".split(" ", -1)) {
      String gauge = STATUS + name + "{instance='mysql-0:9104'}";
      assertThat(mean(sampled, gauge)).as(name).isCloseTo(mean(full, gauge), withinPercentage(20));
    }
    double statements = rate(full, STATUS + "questions");
    assertThat(rate(sampled, STATUS + "questions"))
        .isCloseTo(statements, within(Math.max(1, 0.2 * statements)));
  }

  @Test
  void blockedSessionsFillThePoolsAndEndWithTheLock() {
    ScrapedScenario run =
        run(
            "mysql",
            "timeout: 1m, pool: { size: 8, wait: 1s }",
            SAMPLED,
            "mysql long-transaction --nodes mysql-0 --duration 30s");

    String waiters = STATUS + "innodb_row_lock_current_waits";
    assertThat(run.sum("max_over_time(" + waiters + "[1m])", 60)).isEqualTo(2 * 8);
    assertThat(run.sum(waiters, 50)).isZero();
  }

  @Test
  void killingTheApplicationEndsEachOfItsBlockedSessions() {
    ScrapedScenario run =
        run(
            "mysql",
            "timeout: 1m, pool: { size: 8, wait: 1s }",
            SAMPLED,
            "mysql long-transaction --nodes mysql-0",
            "mysql kill --user app --nodes mysql-0");

    assertThat(run.sum(STATUS + "aborted_clients", 40)).isEqualTo(2 * 8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mysql | mysql_global_status_innodb_row_ops_total mysql_global_status_bytes_received mysql_global_status_handlers_total
          etcd  | grpc_server_handled_total grpc_server_handling_seconds_count etcd_mvcc_put_total etcd_mvcc_range_total process_cpu_seconds_total{job="etcd"}
          store | cassandra_clientrequest_latency_seconds_count quorum_writes_total
          """)
  void requestRatesAgree(String store, String counters) {
    ScrapedScenario full =
        run(store, "timeout: 2s, pool: { size: 8, wait: 1s }", FULL, "workload --factor 2");
    ScrapedScenario sampled =
        run(store, "timeout: 2s, pool: { size: 8, wait: 1s }", SAMPLED, "workload --factor 2");

    for (String counter : counters.split(" ", -1)) {
      assertThat(rate(full, counter)).as(counter).isPositive();
      assertThat(rate(sampled, counter))
          .as(counter)
          .isCloseTo(rate(full, counter), withinPercentage(20));
    }
  }
}
