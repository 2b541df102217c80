package dev.skew.audit.change;

import dev.skew.audit.Team;
import dev.skew.audit.finding.AuditFinding;
import java.util.List;

/** Teams that define a metric in the settings of an exporter. */
final class ExporterTeams {
  static final String SETTINGS = "ops/exporter.yml";
  static final String MOUNT = "./ops/exporter.yml:/config.yml";
  static final String JOB =
      "  - { job_name: custom, static_configs: [{ targets: ['custom:9000'] }] }\n";

  /** Each defines {@code mail_queue_depth}. */
  enum Exporter {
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
    final String settings;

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

  private ExporterTeams() {}

  static List<String> changes(Team before, Team now) {
    return now.since(before).newFindings().stream().map(AuditFinding::check).toList();
  }
}
