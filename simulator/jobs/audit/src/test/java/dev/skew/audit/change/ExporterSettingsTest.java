package dev.skew.audit.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Team;
import dev.skew.audit.finding.AuditFinding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The metrics that a team defines in the settings of an exporter, and changes that lose them. */
class ExporterSettingsTest {
  private static final String SETTINGS = "ops/exporter.yml";
  private static final String MOUNT = "./ops/exporter.yml:/config.yml";
  private static final String JOB =
      "  - { job_name: custom, static_configs: [{ targets: ['custom:9000'] }] }\n";

  /** Each defines {@code mail_queue_depth}. */
  private enum Exporter {
    JSON(
        "prometheuscommunity/json-exporter",
        "modules: { default: { metrics: [{ name: mail_queue_depth, path: '{ .size }' }] } }"),
    JSON_OBJECT(
        "prometheuscommunity/json-exporter",
        "metrics: [{ name: mail_queue, type: object, path: '{ .all }', values: { depth: 1 } }]"),
    SQL(
        "burningalchemist/sql_exporter",
        """
        target: { collectors: [mail*] }
        collectors: [{ collector_name: mails, metrics: [{ metric_name: mail_queue_depth }] }]
        """),
    STATSD("prom/statsd-exporter", "mappings: [{ match: mail.size, name: mail_queue_depth }]"),
    JMX(
        "bitnami/jmx-exporter",
        "lowercaseOutputName: true\nrules: [{ pattern: 'mail<name=(.+)>', name: Mail.$1_depth }]");

    private final String image;
    private final String settings;

    Exporter(String image, String settings) {
      this.image = image;
      this.settings = settings;
    }

    Team team() {
      return Team.alertingOn("mail_queue_depth > 100")
          .adding(
              "compose.yaml",
              "  custom: { image: %s, command: [--statsd.mapping-config=/config.yml], volumes: [%s] }\n"
                  .formatted(image, MOUNT))
          .adding("ops/prometheus.yml", JOB)
          .adding(SETTINGS, settings);
    }

    /** Skew compares metrics with source code only if the team has some. */
    Team teamWithCode() {
      return team().adding("app.py", "from prometheus_client import Gauge\n");
    }

    String renamed() {
      return settings.replace("depth", "length");
    }
  }

  @ParameterizedTest
  @EnumSource
  void settingsDefineAMetricThatTheCodeLacks(Exporter exporter) {
    Team team = exporter.teamWithCode();

    assertThat(team.findings()).doesNotContain("not-exported");
    assertThat(team.replacing(exporter.settings, exporter.renamed()).findings())
        .contains("not-exported");
  }

  @ParameterizedTest
  @EnumSource(names = {"JSON", "SQL", "STATSD"})
  void settingsDefineNoMetricUnlessAScrapedExporterHasThem(Exporter exporter) {
    Team team = exporter.teamWithCode();

    assertThat(team.replacing(JOB, "").findings()).contains("not-exported");
    assertThat(team.replacing(MOUNT, "").findings()).contains("not-exported");
  }

  @Test
  void theRulesOfJmxDefineAMetricOfTheApplicationItself() {
    Team team = Exporter.JMX.teamWithCode().replacing(JOB, "");

    assertThat(team.findings()).doesNotContain("not-exported");
  }

  @ParameterizedTest
  @EnumSource
  void aRenamedMetricIsARegressionAtItsDefinition(Exporter exporter) {
    Team before = exporter.team();
    Team now = before.replacing(exporter.settings, exporter.renamed());

    assertThat(now.since(before).newDefects())
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.place().source()).isEqualTo(SETTINGS);
              assertThat(finding.message()).contains("takes mail_queue_depth");
            });
  }

  @Test
  void aNewJobDoesNotExcuseARenamedMetric() {
    Exporter exporter = Exporter.SQL;
    Team before = exporter.teamWithCode();
    Team now =
        before
            .replacing(exporter.settings, exporter.renamed())
            .adding(
                "ops/prometheus.yml",
                JOB.replace("custom:9000", "host:9100").replace("custom", "new"));

    assertThat(changes(before, now)).contains("regression");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "JSON   | default:                        | queue:                                           | regression",
        "JSON   | job_name: custom,               | job_name: custom, params: { module: [queue] },   | regression",
        "JSON   | job_name: custom,               | job_name: custom, params: { module: [default] }, |",
        "JSON   | ./ops/exporter.yml:             | /srv/exporter.yml:                               |",
        "SQL    | [mail*]                         | [orders]                                         | regression",
        "SQL    | [mail*]                         | [orders, mails]                                  |",
        "SQL    | target: { collectors: [mail*] } | jobs: [{ collectors: [orders] }]                 | regression",
        "STATSD | --statsd.mapping-config=        | --web.config.file=                               | regression",
        "STATSD | match: mail.size,               | match: mail.size, action: drop,                  | regression",
        "JMX    | Mail.$1_depth                   | mail_$1                                          |",
        "JMX    | Mail.$1_depth                   | $1_$2                                            | not-compared",
        "JMX    | lowercaseOutputName: true       | lowercaseOutputName: false                       | regression"
      })
  void anEditLosesTheMetricOrKeepsIt(Exporter exporter, String text, String edit, String check) {
    Team before = exporter.team();

    assertThat(changes(before, before.replacing(text, edit)))
        .isEqualTo(check == null ? List.of() : List.of(check));
  }

  @ParameterizedTest
  @CsvSource({"STATSD, true", "JMX, true", "SQL, false", "JSON, false"})
  void someExportersAddTheSuffixesOfAHistogram(Exporter exporter, boolean isDefined) {
    Team team = exporter.teamWithCode().replacing("_depth > 100", "_depth_sum > 100");

    assertThat(team.findings().contains("not-exported")).isNotEqualTo(isDefined);
  }

  @Test
  void settingsCanMoveIntoTheComposeFile() {
    Team before = Exporter.STATSD.team();
    Team now =
        before
            .without(SETTINGS)
            .replacing(
                "volumes: [" + MOUNT + "]", "configs: [{ source: map, target: /config.yml }]")
            .adding(
                "compose.yaml",
                "configs:\n  map:\n    content: |\n      " + Exporter.STATSD.settings + "\n");

    assertThat(changes(before, now)).isEmpty();
    assertThat(changes(now, now.replacing("name: mail_queue_depth", "name: mails")))
        .containsExactly("regression");
  }

  @Test
  void aMetricCanMoveIntoTheCode() {
    Team before = Exporter.JSON.teamWithCode();
    Team now = before.without(SETTINGS).adding("app.py", "Gauge('mail_queue_depth', '')\n");

    assertThat(changes(before, now)).isEmpty();
  }

  @Test
  void aTemplateMayTakeOverTheSettings() {
    Team before = Exporter.JSON.team();
    Team removed = before.without(SETTINGS);

    assertThat(changes(before, removed.adding(SETTINGS + ".j2", Exporter.JSON.settings)))
        .containsExactly("not-compared");
    assertThat(changes(before, removed)).containsExactly("regression");
  }

  private static List<String> changes(Team before, Team now) {
    return now.since(before).newFindings().stream().map(AuditFinding::check).toList();
  }
}
