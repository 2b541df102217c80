package dev.skew.audit.trace;

import static dev.skew.audit.Team.alertingOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Clusters;
import dev.skew.audit.Outcome;
import dev.skew.audit.Team;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingSeriesTest {
  private static final String CONFIGURATION = "ops/prometheus.yml";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up{job="api"} == 0                   | the values of job are machines, storefront
          up{job="storefront-api"} == 0        | select job="storefront", if that is the intended target
          up{instance="hosts:9100"} == 0       | select instance="host:9100", if that is the intended target
          up{env="live"} == 0                  | gives no such target the label env
          redis_up == 0                        | scrape redis_exporter, or remove the alerts
          node_load1{job="storefront"} > 1     | the selected jobs are storefront
          (absent(up{job="api"})) == 1         | always fires: no target has job="api"
          up == 0 or absent(up{job="api"}) > 0 | always fires: no target has job="api"
          absent(rabbitmq_up)                  | may always fire: no job scrapes the program of the metrics rabbitmq_*
          """)
  void aFindingSaysWhatTheServerHasInstead(String expression, String statement) {
    assertThat(alertingOn(expression).outcome().statements()).contains(statement);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          job="checkout", namespace="sales" | warning not-scraped
          job="checkout", pod="checkout-1"  | ''
          job="checkout-service"            | warning not-scraped
          job="checkout-worker"             | note not-scraped
          job="front"                       | warning not-scraped
          """)
  void inAClusterOnlyAnEvidentSlipIsADefect(String matchers, String findings) {
    Outcome outcome = Clusters.WITH_OPERATOR.replacing("job=\"checkout\"", matchers).outcome();

    assertThat(outcome.findings()).isEqualTo(findings);
    assertThat(outcome.path("Down").isWired() == Answer.YES).isEqualTo(findings.isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store-front | note not-scraped
          Storefront  | warning not-scraped
          """)
  void discoveryFromFilesMayExplainASlipButNotAWrongCase(String job, String findings) {
    assertThat(
            alertingOn("up{job='" + job + "'} == 0")
                .adding(
                    CONFIGURATION,
                    "  - { job_name: more, file_sd_configs: [{ files: [rules/a.json] }] }")
                .findings())
        .isEqualTo(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up{job="batch"}      | honor_labels: true                          | pushgateway.test:80 | NO
          up{job="batch"}      | honor_labels: true, metrics_path: /federate | other.test:80       | UNKNOWN
          queue{job="batch"}   | honor_labels: true                          | host:9100           | NO
          redis_up             | scheme: http                                | otel.test:3000      | UNKNOWN
          redis_up             | scheme: http                                | web:9121            | UNKNOWN
          redis_up{job="more"} | scheme: http                                | other.test:3000     | YES
          rabbitmq_up          | scheme: http                                | otel.test:3000      | UNKNOWN
          job:queue:sum        | metrics_path: /federate                     | other.test:80       | UNKNOWN
          engine:queue         | scheme: http                                | engine.test:80      | YES
          engine:queue         | scheme: http                                | other.test:80       | UNKNOWN
          """)
  void aFurtherJobHasOnlyWhatItsProgramCanServe(
      String selector, String settings, String target, Answer scraped) {
    Team team =
        alertingOn(selector + " == 0")
            .adding(
                CONFIGURATION,
                "  - { job_name: more, %s, static_configs: [{ targets: ['%s'] }] }"
                    .formatted(settings, target));

    assertThat(team.path("LoadHigh").scraped().answer()).isEqualTo(scraped);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          job:queue:max1h | false | note not-recorded
          job:queue:max1m | false | warning not-recorded
          job:queue:max   | false | warning not-recorded
          job:other:max   | false | ''
          job:other       | true  | warning not-recorded
          """)
  void aRecordThatAnotherServerMayWriteMustResembleAnOwnOne(
      String metric, boolean isAlone, String findings) {
    Team team =
        alertingOn(metric + " > 1")
            .withRules("{ record: 'job:queue:max5m', expr: max(queue) }")
            .adding(CONFIGURATION, isAlone ? "" : "remote_read: [{ url: 'http://other.invalid' }]");

    assertThat(team.findings()).isEqualTo(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          16 | YES
          17 | UNKNOWN
          """)
  void aChainOfRecordingRulesIsFollowedUpToALimit(int length, Answer scraped) {
    String chain =
        IntStream.range(0, length)
            .mapToObj(i -> "{ record: r%d, expr: r%d }".formatted(i, i + 1))
            .collect(Collectors.joining(", "));

    assertThat(alertingOn("r0 > 1").withRules(chain).path("LoadHigh").scraped().answer())
        .isEqualTo(scraped);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queue            | ''                                | note dropped-metric
          storefront_queue | ''                                | warning dropped-metric
          queue            | scrape_config_files: [jobs/*.yml] | ''
          """)
  void aDroppedMetricIsAsCertainAsItsJob(String metric, String addition, String findings) {
    Team team =
        alertingOn(metric + " > 1")
            .adding(
                CONFIGURATION,
                "    metric_relabel_configs: [{ action: drop, source_labels: [__name__], regex: .*queue }]\n"
                    + addition);

    assertThat(team.findings()).isEqualTo(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node_systemd_units               | --no-collector.cpu                               | warning dropped-metric
          node_systemd_units               | $FLAGS                                           | ''
          node_cpu_scaling_frequency_hertz | --collector.disable-defaults --collector.cpufreq | ''
          """)
  void aMetricNeedsOnlyItsOwnCollector(String metric, String flags, String findings) {
    assertThat(
            alertingOn(metric + "{job='machines'} > 1")
                .replacing("prom/node-exporter", "prom/node-exporter, command: " + flags)
                .findings())
        .isEqualTo(findings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          host.docker.internal:8081 | note not-exported
          other.test:8081           | ''
          """)
  void onlyATargetThatRunsTheCodeIsComparedWithIt(String target, String findings) {
    assertThat(
            alertingOn("queue > 1")
                .replacing("web:8080", target)
                .adding("app.py", "import prometheus_client")
                .findings())
        .isEqualTo(findings);
  }

  @Test
  void aMismatchWithinAJobListsOnlyTheValuesOfThatJob() {
    Team team =
        alertingOn("up{job='storefront', instance='host:9100'} == 0")
            .adding(CONFIGURATION, "scrape_config_files: [jobs/*.yml]");

    assertThat(team.outcome().statements())
        .contains(
            "cannot fire: no target of the job has instance=\"host:9100\"",
            "the values of instance are web:8080");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up{job="billing"}    | job="billing"
          queue{job="billing"} | job="billing"
          redis_up             | the metrics redis_*
          """)
  void anUnknownAnswerNamesWhatIsSought(String selector, String sought) {
    Team team =
        alertingOn(selector + " == 0").adding(CONFIGURATION, "scrape_config_files: [jobs/*.yml]");

    assertThat(team.path("LoadHigh").scraped().evidence())
        .map(Fact::text)
        .containsExactly("no target is known to have " + sought);
  }

  @Test
  void anExporterThatRunsWithoutAJobIsPointedOut() {
    Team team = alertingOn("redis_up == 0");
    String evidence = "runs it beside this Prometheus";

    assertThat(team.outcome().statements()).doesNotContain(evidence);
    assertThat(
            team.adding("compose.yaml", "  cache: { image: redis_exporter }")
                .outcome()
                .statements())
        .contains(evidence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rabbitmq_up and on () queue{job="api"}   | cannot fire: no target has job="api"
          rabbitmq_up and on () node_systemd_units | cannot fire: the collector systemd of node_exporter is off
          rabbitmq_up and on () node_disk_io_noww  | may never fire: node_disk_io_noww seems to be a misspelling of an exporter's metric
          node_systemd_units or rabbitmq_up        | may never fire: no job scrapes the program of the metrics rabbitmq_*
          """)
  void theOperandThatDecidesIsReported(String expression, String message) {
    assertThat(alertingOn("(" + expression + ") > 0").audit().findings())
        .map(AuditFinding::message)
        .containsExactly(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queue{job="api"} or queue{job="storefront"} | YES
          queue{job="api"} or vector(0)               | UNKNOWN
          queue{job="storefront"} or vector(0)        | YES
          queue - scalar(quota{job="api"})            | UNKNOWN
          ALERTS{job="api"}                           | YES
          """)
  void aFallbackHidesMissingSeriesButDoesNotSupplyThem(String expression, Answer scraped) {
    assertThat(alertingOn("(" + expression + ") > 0").path("LoadHigh").scraped().answer())
        .isEqualTo(scraped);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queue                   | one of the scraped applications exports
          queue{job="storefront"} | the scraped programs export
          up{job="found"}         | service discovery finds
          """)
  void aScrapedSeriesStatesItsAssumption(String selector, String assumption) {
    Team team =
        alertingOn(selector + " == 0")
            .adding(
                CONFIGURATION, "  - { job_name: found, dns_sd_configs: [{ names: [shop.test] }] }");

    assertThat(team.path("LoadHigh").scraped().assumptions())
        .map(Fact::text)
        .singleElement()
        .asString()
        .startsWith(assumption);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queue{env="live"}  | note not-scraped
          queue{env="test"}  | ''
          queue{env!="test"} | ''
          """)
  void anApplicationMayExportAnExternalLabelItself(String selector, String findings) {
    assertThat(
            alertingOn(selector + " > 1")
                .replacing("15s", "15s, external_labels: { env: live }")
                .findings())
        .isEqualTo(findings);
  }
}
