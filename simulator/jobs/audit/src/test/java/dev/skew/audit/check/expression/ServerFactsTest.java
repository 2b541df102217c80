package dev.skew.audit.check.expression;

import static dev.skew.audit.Team.alertingOn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Clusters;
import dev.skew.audit.Team;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the linter learns from the configuration of a server. */
class ServerFactsTest {
  private static final String CONFIGURATION = "ops/prometheus.yml";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rate(x_total{job="storefront"}[10s]) > 1 | true
          rate(x_total{code="500"}[10s]) > 1       | false
          rate(x_total{job="other"}[10s]) > 1      | false
          """)
  void withUnknownJobsAWindowIsJudgedOnlyByTheJobThatItNames(String expression, boolean isShort) {
    assertThat(
            alertingOn(expression)
                .adding(CONFIGURATION, "scrape_config_files: [jobs/*.yml]")
                .findings()
                .contains("short-window"))
        .isEqualTo(isShort);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''            | ''
          interval: 0s, | ''
          interval: 1m, | error short-window
          interval: 5m, | error short-window
          """)
  void aRecordedSeriesHasTheIntervalOfItsGroup(String interval, String defects) {
    Team team =
        alertingOn("delta(job:queue:max[10s]) > 1")
            .adding(
                "ops/alerts/more.yml",
                "groups: [{ name: a, "
                    + interval
                    + " rules: [{ record: 'job:queue:max', expr: max(queue) }] }]");

    assertThat(team.outcome().defects()).isEqualTo(defects);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          metrics_path: /federate | note no-such-value
          metric_relabel_configs: [{ target_label: team, replacement: a }] | error no-such-value
          """)
  void onlySomeJobsCanKeepIntegerBounds(String setting, String findings) {
    assertThat(
            alertingOn("rate(x_bucket{le='1'}[5m]) < 1")
                .adding(CONFIGURATION, "    " + setting)
                .findings())
        .isEqualTo(findings);
  }

  @Test
  void aDuplicateCountsOnlyIfOneServerLoadsBoth() {
    String rule = "{ alert: Twice, expr: up == 0 }";
    Team team = Team.ON_COMPOSE.withRules(rule + ", " + rule);

    assertThat(team.findings()).contains("duplicate-alert");
    assertThat(team.without(CONFIGURATION).findings()).doesNotContain("duplicate-alert");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prom/node-exporter         | error removed-metric
          prom/node-exporter:v0.15.0 | ''
          """)
  void theExporterInTheClusterOfAServerShowsWhetherAMetricIsRemoved(String image, String defects) {
    Team team =
        Clusters.WITH_OPERATOR
            .replacing("image: shop", "image: " + image)
            .replacing("up{", "node_memory_MemFree{");

    assertThat(team.outcome().defects()).isEqualTo(defects);
  }

  @Test
  void aTemplatedIntervalMakesNoWindowTooShort() {
    Team team =
        alertingOn("delta(job:queue:max[10s]) > 1")
            .adding(
                "ops/alerts/more.yml.tmpl",
                "groups: [{ name: a, interval: '${EVERY}', rules: [{ record: 'job:queue:max', expr: max(queue) }] }]");

    assertThat(team.findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          more.yml      | ''                    | false
          more.yml      | interval: 1m,         | true
          more.yml.tmpl | interval: "${EVERY}", | false
          """)
  void onlyAStatedIntervalRoundsUpADuration(String file, String interval, boolean isRounded) {
    String rules =
        "groups: [{ name: a, %s rules: [{ alert: Slow, expr: node_load1 > 9, for: 90s }] }]";
    Team team = Team.ON_COMPOSE.adding("ops/alerts/" + file, rules.formatted(interval));

    assertThat(team.findings().contains("rounded-for")).isEqualTo(isRounded);
  }
}
