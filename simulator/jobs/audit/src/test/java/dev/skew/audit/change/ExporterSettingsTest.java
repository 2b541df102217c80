package dev.skew.audit.change;

import static dev.skew.audit.change.ExporterTeams.JOB;
import static dev.skew.audit.change.ExporterTeams.MOUNT;
import static dev.skew.audit.change.ExporterTeams.SETTINGS;
import static dev.skew.audit.change.ExporterTeams.changes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Team;
import dev.skew.audit.change.ExporterTeams.Exporter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The metrics that a team defines in the settings of an exporter, and changes that lose them. */
class ExporterSettingsTest {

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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static_configs: [{ targets: ['host:9100'], labels: { queue: a } }]",
        "metric_relabel_configs: [{ target_label: queue, replacement: a }]"
      })
  void theLabelOfAnotherJobDoesNotExcuseALostLabel(String settings) {
    Team before =
        Exporter.STATSD
            .team()
            .replacing("mail.size,", "mail.size, labels: { queue: a },")
            .replacing(" > 100", "{queue=\"a\"} > 1")
            .adding("ops/prometheus.yml", "  - { job_name: other, " + settings + " }\n");

    assertThat(changes(before, before.replacing("size, labels: { queue", "size, labels: { kind")))
        .containsExactly("regression");
  }

  @Test
  void theNameOfABeanMayKeepItsCapitals() {
    Team before = Exporter.JMX.team().replacing("Mail.$1", "mail_$1");

    assertThat(changes(before, before.replacing("lowercaseOutputName: true", "")))
        .containsExactly("not-compared");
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
}
