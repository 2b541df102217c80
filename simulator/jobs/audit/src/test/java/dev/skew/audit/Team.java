package dev.skew.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.change.Revision;
import dev.skew.audit.change.WorkTree;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.testkit.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The files of a team. Tests start from a correct set, and change one thing. */
public record Team(Map<String, String> files) {
  public static final String COMPOSE =
      """
      services:
        web: { build: ., ports: ["8081:8080"] }
        host: { image: prom/node-exporter }
        alertmanager:
          image: prom/alertmanager
          volumes: ["./ops/alertmanager.yml:/etc/alertmanager/alertmanager.yml"]
        prometheus:
          image: prom/prometheus:v3.5.0
          volumes:
            - ./ops/prometheus.yml:/etc/prometheus/prometheus.yml:ro
            - ./ops/alerts:/etc/prometheus/rules
      """;
  public static final String PROMETHEUS =
      """
      global: { scrape_interval: 15s }
      rule_files: [rules/*.yml]
      alerting: { alertmanagers: [{ static_configs: [{ targets: ["alertmanager:9093"] }] }] }
      scrape_configs:
        - { job_name: machines, static_configs: [{ targets: ["host:9100"] }] }
        - job_name: storefront
          static_configs: [{ targets: ["web:8080"] }]
      """;
  public static final String RULES =
      """
      groups:
        - name: shop
          rules:
            - alert: WebDown
              expr: up{job="storefront"} == 0
              labels: { severity: critical }
            - alert: LoadHigh
              expr: node_load5 > 8
              labels: { severity: warning }
            - alert: Heartbeat
              expr: vector(1)
      """;
  public static final String ROUTING =
      """
      route:
        receiver: chat
        routes:
          - { receiver: pager, matchers: [severity=critical] }
          - { receiver: outside, matchers: [alertname=Heartbeat] }
      receivers:
        - { name: chat, slack_configs: [{ api_url: "https://chat.test/hunter2" }] }
        - { name: pager, pagerduty_configs: [{ routing_key: hunter2 }] }
        - { name: outside, webhook_configs: [{ url: "https://outside.test/" }] }
      """;

  /** Values of kube-prometheus-stack without the monitors that take most of its time to read. */
  public static final String WITHOUT_CONTROL_PLANE =
      """
      coreDns: { enabled: false }
      kubeApiServer: { enabled: false }
      kubeControllerManager: { enabled: false }
      kubeEtcd: { enabled: false }
      kubeProxy: { enabled: false }
      kubeScheduler: { enabled: false }
      """;

  public static final Team ON_COMPOSE =
      new Team(
          Map.of(
              "compose.yaml",
              COMPOSE,
              "ops/prometheus.yml",
              PROMETHEUS,
              "ops/alerts/shop.yml",
              RULES,
              "ops/alertmanager.yml",
              ROUTING));

  /** The files of a directory in {@code audit-cases}. */
  public static Team ofCase(String directory) {
    Map<String, String> files = new TreeMap<>();
    RepositoryFile.at(
            Checkout.path("simulator/jobs/audit/src/test/resources/audit-cases/" + directory))
        .forEach(each -> files.put(each.path(), each.content().get()));
    return new Team(files);
  }

  /** The team on Compose, with another expression for the alert LoadHigh. */
  public static Team alertingOn(String expression) {
    return ON_COMPOSE.replacing("node_load5 > 8", expression);
  }

  /** Replaces a text that exactly one file has. */
  public Team replacing(String text, String replacement) {
    assertThat(files.values())
        .as("files with %s", text)
        .filteredOn(each -> each.contains(text))
        .hasSize(1);
    Map<String, String> changed = new TreeMap<>(files);
    changed.replaceAll((name, content) -> content.replace(text, replacement));
    return new Team(changed);
  }

  /** Adds a file, or appends to it. */
  public Team adding(String name, String text) {
    Map<String, String> changed = new TreeMap<>(files);
    changed.merge(name, text, String::concat);
    return new Team(changed);
  }

  /** Adds an alert on each selector, with the selector as its name. */
  public Team withAlertsOn(List<String> selectors) {
    String rules =
        selectors.stream()
            .map("{ alert: \"%1$s\", expr: \"changes(%1$s[5m]) > 1\" }"::formatted)
            .collect(Collectors.joining(",\n  "));
    return withRules(rules);
  }

  /** Adds a rule file that the team on Compose loads. The rules are maps, separated by commas. */
  public Team withRules(String rules) {
    return adding("ops/alerts/added.yml", "groups: [{ name: added, rules: [" + rules + "] }]");
  }

  public Team without(String name) {
    Map<String, String> changed = new TreeMap<>(files);
    assertThat(changed.remove(name)).isNotNull();
    return new Team(changed);
  }

  public Audit audit() {
    return AuditJob.run(new AuditRequest(uploads(), SourceCode.among(texts()), Optional.empty()));
  }

  /** Audits the change that leads from other files to these. */
  public Audit since(Team before) {
    return ChangeAudit.run("main", "abc", before.revision(), revision());
  }

  private Revision revision() {
    return new Revision(
        uploads(), SourceCode.among(texts()), new WorkTree(Path.of("").toAbsolutePath()));
  }

  public Wiring wiring() {
    return Wiring.read(uploads());
  }

  private List<RepositoryFile> uploads() {
    return RepositoryFile.uploaded(texts());
  }

  private List<SourceText> texts() {
    return files.entrySet().stream()
        .map(each -> new SourceText(each.getKey(), each.getValue()))
        .toList();
  }

  public Outcome outcome() {
    return new Outcome(audit());
  }

  public String findings() {
    return outcome().findings();
  }

  public AlertPath path(String alert) {
    return outcome().path(alert);
  }
}
