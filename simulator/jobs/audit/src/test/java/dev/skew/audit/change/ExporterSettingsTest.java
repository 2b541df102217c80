package dev.skew.audit.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Team;
import dev.skew.audit.finding.AuditFinding;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\", path: '{ .size }'\" | \"\"",
        "name: mail_queue_depth | name: mail_queue_depths"
      },
      quoteCharacter = '"')
  void anEntryWithoutAPathOrWithALongerNameDefinesNothing(String text, String edit) {
    assertThat(Exporter.JSON.teamWithCode().replacing(text, edit).findings())
        .contains("not-exported");
  }

  @ParameterizedTest
  @CsvSource({"sql-exporter, true", "orders_sql, true", "postgresql, false"})
  void theNameOfAHostOutsideTheFilesSuggestsItsExporter(String host, boolean isLost) {
    Team before = Exporter.SQL.team().replacing("custom:9000", host + ".example.com:9000");
    Team now = before.replacing(Exporter.SQL.settings, Exporter.SQL.renamed());

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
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
        "JSON   | ./ops/exporter.yml:/config.yml  | /srv/certs:/certs                                | regression",
        "SQL    | [mail*]                         | [orders]                                         | regression",
        "SQL    | [mail*]                         | []                                               | regression",
        "SQL    | { collectors: [mail*] }         | { data_source_name: db }                         | regression",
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

  @ParameterizedTest
  @CsvSource({"/etc/exporter, false", "/var/lib/data, true"})
  void aDirectoryOfTheHostCanHaveTheSettingsThatAFlagNames(String target, boolean isLost) {
    Team before = Exporter.STATSD.team();
    Team now =
        before
            .replacing("config=/config.yml", "config=/etc/exporter/config.yml")
            .replacing(MOUNT, "/srv/exporter:" + target);

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({"team, true", "__param_module, false"})
  void aFileOfTargetsRequestsAnotherModuleOnlyByItsLabel(String label, boolean isLost) {
    Team before =
        Exporter.JSON
            .team()
            .replacing(
                "static_configs: [{ targets: ['custom:9000'] }]",
                "file_sd_configs: [{ files: [rules/targets.json] }]")
            .adding(
                "ops/alerts/targets.json",
                "[{ \"targets\": [\"custom:9000\"], \"labels\": { \"zone\": \"queue\" } }]");
    Team now = before.replacing("default:", "queue:").replacing("zone", label);

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
  }

  @Test
  void theSettingsOfAnotherSqlExporterSelectNoCollector() {
    Team before = Exporter.SQL.team().adding("other.yml", "target: { collectors: [mails] }");

    assertThat(changes(before, before.replacing("[mail*]", "[orders]")))
        .containsExactly("regression");
  }

  @ParameterizedTest
  @CsvSource({"'*.collector.yml', false", "orders.collector.yml, true"})
  void aCollectorInItsOwnFileMustBeLoaded(String pattern, boolean isLost) {
    Team before = withCollectorFile();

    assertThat(changes(before, before.replacing("m*.yml", pattern)).contains("regression"))
        .isEqualTo(isLost);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "target:\n\tcollectors: [mails]", "jobs: []"})
  void noCollectorRunsIfTheMainSettingsAreUnusable(String settings) {
    Team before = withCollectorFile().replacing("--statsd.mapping-config", "-config.file");

    assertThat(changes(before, before.without(SETTINGS).adding(SETTINGS, settings)))
        .contains("regression");
  }

  @Test
  void aLostGeneralRuleMayTakeAMetricThatNothingElseExplains() {
    Team before = Exporter.JMX.team().replacing("Mail.$1_depth", "$1_depth");
    Team onLoad =
        Exporter.JMX
            .team()
            .replacing("Mail.$1_depth", "$1")
            .replacing("mail_queue_depth", "node_load5");

    assertThat(changes(before, before.replacing("$1_depth", "$1_length")))
        .containsExactly("not-compared");
    assertThat(changes(before, before.adding(SETTINGS, "\nssl: false"))).isEmpty();
    assertThat(changes(onLoad, onLoad.replacing("$1", "mail_$1"))).isEmpty();
  }

  @Test
  void statsdMayNotNeedAMappingThatKeepsTheName() {
    Team before = Exporter.STATSD.team().replacing("mail.size", "mail.queue.depth");
    Team removed = before.replacing("{ match: mail.queue.depth, name: mail_queue_depth }", "");

    assertThat(changes(before, removed)).containsExactly("not-compared");
    assertThat(changes(before, before.replacing("name: mail_queue_depth", "name: mails")))
        .containsExactly("regression");
  }

  @ParameterizedTest
  @CsvSource({
    "'observer_type: histogram', '', true",
    "'timer_type: histogram', '', true",
    "'help: Mails', 'defaults: { observer_type: histogram }', true",
    "'observer_type: summary', 'defaults: { observer_type: histogram }', false",
    "'help: Mails', '', false"
  })
  void statsdHasBucketsOnlyForAHistogram(String entry, String defaults, boolean hasBuckets) {
    Team before =
        Exporter.STATSD
            .team()
            .replacing("_depth > 100", "_depth_bucket > 100")
            .replacing("mail.size,", "mail.size, observer_type: histogram,");
    Team now =
        before.replacing("observer_type: histogram", entry).adding(SETTINGS, "\n" + defaults);

    assertThat(changes(before, now).contains("regression")).isNotEqualTo(hasBuckets);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "JSON   | name: mail_queue_depth        | labels: { queue: a }",
        "SQL    | metric_name: mail_queue_depth | key_labels: [queue]",
        "SQL    | metric_name: mail_queue_depth | value_label: queue",
        "STATSD | name: mail_queue_depth        | labels: { queue: a }",
        "JMX    | name: Mail.$1_depth           | labels: { queue: a }"
      })
  void aSelectedLabelMustRemainOrComeFromTheJob(Exporter exporter, String name, String label) {
    Team before =
        exporter
            .team()
            .replacing(name, name + ", " + label)
            .replacing(" > 100", "{queue=\"a\"} > 1");
    Team now = before.replacing(label, label.replace("queue", "kind"));
    String target = "targets: ['custom:9000']";

    assertThat(now.since(before).newDefects())
        .singleElement()
        .satisfies(finding -> assertThat(finding.message()).endsWith("the label queue"));
    assertThat(changes(before, now.replacing(target, target + ", labels: { queue: a }"))).isEmpty();
    assertThat(changes(before.replacing("=\"a", "!=\"a"), now.replacing("=\"a", "!=\"a")))
        .isEmpty();
  }

  @Test
  void anApplicationThatMayHaveTheRulesOfJmxLeavesTheirLossOpen() {
    Team before = Exporter.JMX.team();

    assertThat(changes(before, before.replacing(MOUNT, ""))).containsExactly("not-compared");
  }

  @Test
  void theNameOfABeanMayKeepItsCapitals() {
    Team before = Exporter.JMX.team().replacing("Mail.$1", "mail_$1");

    assertThat(changes(before, before.replacing("lowercaseOutputName: true", "")))
        .containsExactly("not-compared");
  }

  @ParameterizedTest
  @CsvSource({"/config.yml, false", "/other.yml, true"})
  void theAgentOfJmxReadsTheFileThatItsOptionNames(String path, boolean isLost) {
    Team before =
        Exporter.JMX
            .team()
            .replacing(" > 100", "{job=\"custom\"} > 100")
            .replacing(
                "image: bitnami/jmx-exporter",
                "image: mailer, environment: { OPTS: '-javaagent:/a.jar=9000:/config.yml' }");
    Team now = before.replacing("9000:/config.yml", "9001:" + path);

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'  mapping.yml:'                         | '  statsd.yml:'                                                       | true",
        "{ name: map, mountPath: /etc/statsd },   | ''                                                                    | true",
        "name: mail_queue_depth                   | name: mails                                                           | true",
        "mountPath: /etc/statsd                   | mountPath: /etc/statsd/mapping.yml, subPath: mapping.yml              | false",
        "configMap: { name: mapping }             | configMap: { name: created-elsewhere }                                | false"
      })
  void aPodMustMountTheEntryOfItsConfigMap(String text, String edit, boolean isLost) {
    Team before =
        Team.alertingOn("mail_queue_depth > 100")
            .adding("ops/prometheus.yml", JOB.replace("custom:9000", "mails.shop.svc:9000"))
            .adding(
                "deploy/mails.yaml",
                """
                apiVersion: v1
                kind: ConfigMap
                metadata: { name: mapping }
                data:
                  mapping.yml: |
                    mappings: [{ match: mail.size, name: mail_queue_depth }]
                ---
                apiVersion: v1
                kind: Service
                metadata: { name: mails }
                spec: { selector: { app: mails }, ports: [{ port: 9000 }] }
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: mails }
                spec:
                  template:
                    metadata: { labels: { app: mails } }
                    spec:
                      containers:
                        - { name: app, image: mailer, command: [sh, run.sh] }
                        - name: exporter
                          image: prom/statsd-exporter
                          args: [--statsd.mapping-config=/etc/statsd/mapping.yml]
                          volumeMounts: [{ name: map, mountPath: /etc/statsd }, { name: tmp, mountPath: /tmp }]
                      volumes: [{ name: map, configMap: { name: mapping } }, { name: tmp, emptyDir: {} }]
                """);

    assertThat(changes(before, before.replacing(text, edit)).contains("regression"))
        .isEqualTo(isLost);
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

  private static Team withCollectorFile() {
    return Exporter.SQL
        .team()
        .without(SETTINGS)
        .adding(SETTINGS, "target: { collectors: [mails] }\ncollector_files: ['m*.yml']")
        .adding(
            "ops/mails.yml", "collector_name: mails\nmetrics: [{ metric_name: mail_queue_depth }]")
        .replacing(MOUNT, MOUNT + ", ./ops/mails.yml:/mails.collector.yml");
  }

  private static List<String> changes(Team before, Team now) {
    return now.since(before).newFindings().stream().map(AuditFinding::check).toList();
  }
}
