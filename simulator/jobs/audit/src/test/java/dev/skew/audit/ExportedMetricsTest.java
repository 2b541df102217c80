package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.scrape.KnownExporter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportedMetricsTest {
  private static final String POSTGRES = "prometheuscommunity/postgres-exporter:v0.17.1";

  /** The team on Compose, with another exporter in the place of node_exporter. */
  private static Team running(String service, String selector) {
    return Team.alertingOn(selector + " > 1")
        .replacing("prom/node-exporter", service)
        .replacing("9100", portOf(service));
  }

  private static String portOf(String service) {
    String program = service.replaceFirst("[^/]*/", "").replaceFirst("[:,\"].*", "");
    return KnownExporter.named(program)
        .map(KnownExporter::port)
        .filter(port -> !port.isEmpty())
        .orElse("8080");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prom/node-exporter                    | node_filesystem_available_bytes                 | node_filesystem_avail_bytes
          prom/node-exporter                    | node_network_receive_drop_count                 | node_network_receive_drop_total
          prometheuscommunity/postgres-exporter | pg_database_size_size_bytes                     | pg_database_size_bytes
          prometheuscommunity/postgres-exporter | pg_replication_lag                              | pg_replication_lag_seconds
          prom/mysqld-exporter                  | mysql_global_status_connection_errors_select    | mysql_global_status_connection_errors_total
          oliver006/redis_exporter              | redis_keyspace_hits                             | redis_keyspace_hits_total
          gcr.io/cadvisor/cadvisor              | container_memory_limit_bytes                    | container_spec_memory_limit_bytes
          prom/alertmanager                     | alertmanager_notifications_failed               | alertmanager_notifications_failed_total
          prom/prometheus                       | prometheus_rule_evaluation_failures             | prometheus_rule_evaluation_failures_total
          danielqsj/kafka-exporter              | kafka_topic_partition_under_replicated          | kafka_topic_partition_under_replicated_partition
          """)
  void aNameThatTheExporterLacksCannotFireAndGetsTheNearest(
      String image, String metric, String meant) {
    Team team = running(image, metric);

    assertThat(team.path("LoadHigh").scraped().answer()).isEqualTo(Answer.NO);
    assertThat(team.outcome().statements())
        .anyMatch(each -> each.startsWith("write " + meant + ","));
    assertThat(running(image, meant).path("LoadHigh").scraped().answer()).isEqualTo(Answer.YES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prom/node-exporter                            | node_reboot_required                  | YES
          prom/node-exporter                            | node_memory_Percpu_bytes              | YES
          prom/node-exporter                            | node_cpu_usage_percent                | NO
          prom/mysqld-exporter                          | mysql_global_status_wsrep_ready       | YES
          oliver006/redis_exporter                      | redis_cluster_slots_fail              | YES
          oliver006/redis_exporter                      | redis_cache_misses                    | UNKNOWN
          prometheuscommunity/postgres-exporter         | pg_settings_work_mem_bytes            | YES
          prometheuscommunity/postgres-exporter:v0.10.1 | pg_replication_lag_seconds            | NO
          prometheuscommunity/postgres-exporter:v0.15.0 | pg_replication_lag_seconds            | YES
          prometheuscommunity/postgres-exporter:v0.17.1 | pg_stat_user_tables_size_bytes        | YES
          prometheuscommunity/postgres-exporter:v0.19.0 | pg_stat_user_tables_size_bytes        | NO
          prometheuscommunity/postgres-exporter:v0.4.7  | pg_stat_activity_waiting              | YES
          prometheuscommunity/postgres-exporter:v9.0.0  | pg_stat_activity_waiting              | UNKNOWN
          example/postgres-exporter:v0.17.1             | pg_stat_activity_waiting              | UNKNOWN
          """)
  void theAnswerRespectsVersionsForksAndNamesOfTheWatchedSystem(
      String image, String metric, Answer scraped) {
    assertThat(running("\"" + image + "\"", metric).path("LoadHigh").scraped().answer())
        .isEqualTo(scraped);
  }

  @Test
  void aCustomQueryCanAddAMetric() {
    Team team =
        running(
            "\"" + POSTGRES + "\", environment: [PG_EXPORTER_EXTEND_QUERY_PATH=/q.yaml]",
            "pg_replication_lag");
    String queries =
        """
        pg_replication:
          query: SELECT 0 AS lag
          metrics:
            - lag: { usage: GAUGE }
        """;

    assertThat(team.findings()).isEqualTo("note not-exported");
    assertThat(team.adding("ops/queries.yaml", queries).findings()).isEmpty();

    Team ignoring = team.adding("ops/queries.yaml", queries).replacing("EXTEND_QUERY_PATH", "A");
    assertThat(ignoring.path("LoadHigh").isWired()).isEqualTo(Answer.NO);
    assertThat(ignoring.outcome().statements())
        .anyMatch(each -> each.contains("--extend.query-path"));
    assertThat(ignoring.replacing("environment:", "env_file: .env, environment:").findings())
        .isEmpty();
  }

  @Test
  void aTextfileCanAddAMetric() {
    Team team =
        running("prom/node-exporter, command: --collector.textfile.directory=/t", "node_disk_wear");

    assertThat(team.path("LoadHigh").isWired()).isEqualTo(Answer.UNKNOWN);
    assertThat(team.adding("ops/wear.sh", "echo \"node_disk_wear $1\" > /t/a.prom").findings())
        .isEmpty();
  }

  @Test
  void aRecordingRuleOrRelabelingCanAddAMetric() {
    Team team = Team.alertingOn("node_cpu_usage_percent > 90");
    String renaming =
        "job_name: machines, metric_relabel_configs: [{ source_labels: [a], target_label: __name__ }],";

    assertThat(team.findings()).isEqualTo("warning not-exported");
    assertThat(team.withRules("{ record: node_cpu_usage_percent, expr: node_load1 }").findings())
        .isEmpty();
    assertThat(team.replacing("job_name: machines,", renaming).findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prometheuscommunity/postgres-exporter | pg_postmaster_start_time_seconds | --collector.postmaster
          prom/mysqld-exporter                  | mysql_binlog_size_bytes          | --collect.binlog_size
          prom/node-exporter                    | node_processes_threads           | --collector.processes
          """)
  void anOptionalCollectorNeedsItsFlag(String image, String metric, String flag) {
    assertThat(running(image, metric).outcome().defects()).isEqualTo("warning dropped-metric");
    assertThat(running(image + ", command: " + flag, metric).outcome().defects()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all | node_exporter_enabled_collectors: [ntp]                  | NO
          all | node_exporter_enabled_collectors: []                     | NO
          all | node_exporter_disabled_collectors: [systemd]             | NO
          all | node_exporter_disabled_collectors: [ntp]                 | YES
          all | node_exporter_enabled_collectors: [systemd: { a: b }]    | YES
          all | node_exporter_enabled_collectors: "{{ collectors }}"     | YES
          db  | node_exporter_enabled_collectors: [ntp]                  | YES
          """)
  void theVariablesOfAnsibleChooseTheCollectors(String group, String variable, Answer scraped) {
    String server =
        """
        prometheus_scrape_configs: [{ job_name: node, static_configs: [{ targets: ["a.test:9100"] }] }]
        prometheus_alert_rules: [{ alert: Failed, expr: node_systemd_units > 1 }]
        """;
    Team team =
        new Team(
            Map.of("group_vars/monitor.yml", server, "group_vars/" + group + ".yml", variable));

    assertThat(team.path("Failed").scraped().answer()).isEqualTo(scraped);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name="worker"                                        | container_name: worker-0 | true
          name=~"worker.*"                                     | container_name: worker-0 | false
          name="worker-0"                                      | container_name: worker-0 | false
          name="worker"                                        | restart: always          | true
          name="shop-worker-1"                                 | restart: always          | false
          name="shop-worker-1"                                 | container_name: worker   | false
          name=~"worker.*"                                     | restart: always          | false
          name="elsewhere"                                     | container_name: worker-0 | false
          container_label_com_docker_compose_service="worker"  | container_name: worker-0 | false
          container_label_com_docker_compose_service="worker-0" | container_name: worker-0 | true
          """)
  void aRuleSelectsAContainerByTheNameThatComposeGivesIt(
      String matcher, String setting, boolean isReported) {
    Team team =
        running("gcr.io/cadvisor/cadvisor", "container_memory_usage_bytes{" + matcher + "}")
            .adding("compose.yaml", "  worker: { image: example/worker, " + setting + " }\n");

    assertThat(team.outcome().defects()).isEqualTo(isReported ? "warning misspelled-label" : "");
  }
}
