package dev.skew.audit.change;

import static dev.skew.audit.change.ExporterTeams.JOB;
import static dev.skew.audit.change.ExporterTeams.MOUNT;
import static dev.skew.audit.change.ExporterTeams.SETTINGS;
import static dev.skew.audit.change.ExporterTeams.changes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.Team;
import dev.skew.audit.change.ExporterTeams.Exporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes after which an exporter no longer uses a definition that the repository still has. */
class LoadedSettingsTest {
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
  @CsvSource({"team, queue, true", "__param_module, queue, false", "__param_module, queues, true"})
  void aFileOfTargetsRequestsAnotherModuleOnlyByItsLabel(
      String label, String value, boolean isLost) {
    Team before =
        Exporter.JSON
            .team()
            .replacing(
                "static_configs: [{ targets: ['custom:9000'] }]",
                "file_sd_configs: [{ files: [rules/targets.json] }]")
            .adding(
                "ops/alerts/targets.json",
                "[{ \"targets\": [\"custom:9000\"], \"labels\": { \"zone\": \"west\" } }]");
    Team now =
        before.replacing("default:", "queue:").replacing("zone", label).replacing("west", value);

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({"queue, false", "queues, true", "'${MODULE}', false"})
  void relabelingCanRequestAnotherModule(String module, boolean isLost) {
    Team before = Exporter.JSON.team();
    String step = "{ target_label: __param_module, replacement: '%s' }".formatted(module);
    Team now =
        before
            .replacing("default:", "queue:")
            .replacing("job_name: custom,", "job_name: custom, relabel_configs: [" + step + "],");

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

  @ParameterizedTest
  @CsvSource({"/sql_exporter.yml, true", "/unread.yml, false"})
  void theSqlExporterHasADefaultPathForItsMainSettings(String path, boolean isLost) {
    Team before = withCollectorFile().replacing(MOUNT, "./ops/exporter.yml:" + path);

    assertThat(changes(before, before.replacing("target: {", "target {")).contains("regression"))
        .isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({"'target: { collectors: [mails] }', false", "'target: [', true"})
  void theMainSettingsCanHaveAnyFileName(String target, boolean isLost) {
    Team before = withCollectorFile().replacing("--statsd.mapping-config", "-config.file");
    Team now =
        before
            .without(SETTINGS)
            .adding("ops/exporter.yml.prod", target + "\ncollector_files: ['*']")
            .replacing("./ops/exporter.yml", "./ops/exporter.yml.prod");

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({"'target: [', true", "'${SETTINGS}', false", "'target: { collectors: [m*] }', false"})
  void noCollectorRunsIfTheConfigMapHasUnusableMainSettings(String edit, boolean isLost) {
    String files = "\n    collector_files: [mails.yml]";
    String settings = "target: { collectors: [mails] }" + files;
    Team before =
        withPod()
            .replacing("prom/statsd-exporter", "burningalchemist/sql_exporter")
            .replacing("--statsd.mapping-config", "-config.file")
            .replacing(
                Exporter.STATSD.settings,
                """
                %s
                  mails.yml: |
                    collector_name: mails
                    metrics: [{ metric_name: mail_queue_depth }]\
                """
                    .formatted(settings));
    Team now = before.replacing(settings, edit.startsWith("target") ? edit + files : edit);

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({"--log.level=debug, regression", "'', not-compared"})
  void aPrivateImageOfStatsdMayHaveTheFlagUnlessArgumentsReplaceIt(String arguments, String check) {
    Team before = Exporter.STATSD.team().replacing("prom/statsd", "images.internal/statsd");
    Team now = before.replacing("--statsd.mapping-config=/config.yml", arguments);

    assertThat(changes(before, now)).containsExactly(check);
  }

  @Test
  void anApplicationThatMayHaveTheRulesOfJmxLeavesTheirLossOpen() {
    Team before = Exporter.JMX.team();

    assertThat(changes(before, before.replacing(MOUNT, ""))).containsExactly("not-compared");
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
    Team before = withPod();

    assertThat(changes(before, before.replacing(text, edit)).contains("regression"))
        .isEqualTo(isLost);
  }

  @ParameterizedTest
  @CsvSource({
    "mails, true",
    "mails.shop, true",
    "mails.shop.svc.cluster.local, true",
    "mails.billing.svc, false",
    "mails.example.com, false"
  })
  void anAddressLeadsToAPodOnlyInsideItsNamespace(String host, boolean isLost) {
    Team before = withPod().replacing("mails.shop.svc", host);
    Team now = before.replacing("name: mail_queue_depth", "name: mails");

    assertThat(changes(before, now).contains("regression")).isEqualTo(isLost);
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

  private static Team withPod() {
    return Team.alertingOn("mail_queue_depth > 100")
        .adding("ops/prometheus.yml", JOB.replace("custom:9000", "mails.shop.svc:9000"))
        .adding(
            "deploy/mails.yaml",
            """
                apiVersion: v1
                kind: ConfigMap
                metadata: { name: mapping, namespace: shop }
                data:
                  mapping.yml: |
                    mappings: [{ match: mail.size, name: mail_queue_depth }]
                ---
                apiVersion: v1
                kind: Service
                metadata: { name: mails, namespace: shop }
                spec: { selector: { app: mails }, ports: [{ port: 9000 }] }
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: mails, namespace: shop }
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
}
