package dev.skew.serve.cli.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on the files of a team's repository. */
class RepositoryInputsTest {
  private static final String RULES =
      """
      groups:
      - name: web
        rules:
        - alert: WebDown
          expr: up{job="web"} == 0
          for: 5m
          labels: {severity: critical}
      """;
  private static final String COMPOSE =
      """
      services:
        web: {image: example/web}
        prometheus:
          image: prom/prometheus
          volumes: ["./%s:/etc/prometheus"]
      """;
  private static final String PROMETHEUS =
      """
      rule_files: [rules.yml]
      scrape_configs: [{job_name: web, static_configs: [{targets: ["web:8080"]}]}]
      """;

  private final Terminal terminal = Terminal.real();
  @TempDir private Path root = Path.of("");

  @Test
  void checkPassesOverTheFilesOfOtherPrograms() throws IOException {
    write("compose.yaml", COMPOSE.formatted("monitoring"));
    write("monitoring/rules.yml", RULES);
    write("monitoring/prometheus.yml", PROMETHEUS);
    write("collector.yaml", "receivers: {otlp: {}}");
    write("users.yml", "groups: [wheel, staff]");
    write("renovate.json", "{\"extends\": [\"config:base\"]}");
    write("tests/broken.yml", RULES + "]");

    Answer answer = terminal.type("check", root.toString());

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(answer.out()).contains("Checked 1 file");
    assertThat(answer.err()).contains("skipped as tests or examples: tests/broken.yml");
  }

  @Test
  void checkNamesTheCommandThatFailsForErrorsInTheWiring() throws IOException {
    write("compose.yaml", COMPOSE.formatted("monitoring"));
    write("monitoring/rules.yml", RULES);
    write("monitoring/prometheus.yml", PROMETHEUS);
    write("monitoring/alertmanager.yml", "route: {receiver: nobody}\nreceivers: [{name: nobody}]");

    Answer answer = terminal.type("check", root.toString());

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(answer.err()).contains("skew audit fails for them").doesNotContain("unknown type");
  }

  @Test
  void checkReportsRuleFilesThatNoServerCouldLoad() throws IOException {
    write("good.yml", RULES);
    write("misspelled.yml", RULES.replace("alert:", "alrt:"));
    Files.writeString(root.resolve("wide.yml"), RULES, StandardCharsets.UTF_16);

    Answer answer = terminal.type("check", root.toString());

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains("misspelled.yml:4:", "wide.yml: not UTF-8");
  }

  @Test
  void rulesForOtherRulersAndTemplatesDoNotFailTheCheck() throws IOException {
    String query = "up{job=\"web\"} == 0";
    write(
        "loki.yml",
        RULES.replace(query, "quantile_over_time(0.5, {app=\"a\"} | unwrap t [2m]) > 1"));
    write("values.yaml", "alerts:\n" + RULES.replace(query, "http.errors > 0").indent(2));

    Answer answer = terminal.type("check", root.toString());

    assertThat(answer.exitCode()).as(answer.err()).isZero();
    assertThat(answer.out()).contains("LogQL is not supported");
    assertThat(answer.err()).contains("values.yaml:6: skipped until the template is rendered");
  }

  @Test
  void aProjectUsesTheRulesAndTheRoutingOfAReleaseInPlace() throws IOException {
    write(
        "team/web.yaml",
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec: {template: {spec: {containers: [{name: web, image: example/web}]}}}
        """);
    write(
        "team/release.yaml",
        """
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: stack, namespace: monitoring}
        spec:
          chart: {spec: {chart: kube-prometheus-stack}}
          values:
            alertmanager:
              config:
                route: {receiver: pager, routes: []}
                receivers: [{name: pager, pagerduty_configs: [{routing_key: abc}]}]
            additionalPrometheusRulesMap:
              web:
        """
            + RULES.indent(8));
    Path project = root.resolve("project");

    terminal.type("init", project.toString(), "--from", root.resolve("team").toString());
    Answer checked = terminal.in(project).type("check", "--verbose");
    Answer planned = terminal.type("tune", "--dry-run");

    assertThat(project.resolve("skew-project.yaml"))
        .content()
        .contains("- '../team/release.yaml'", "routing: '../team/release.yaml'");
    assertThat(project.resolve("profile.yml")).content().contains("/metrics/cadvisor");
    assertThat(checked.out())
        .as(checked.err())
        .contains("release.yaml: ok", "WebDown", "0 of 1 alert would reach no one");
    assertThat(planned.exitCode()).as(planned.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"config", "monitoring"})
  void aMountFindsLinkedRulesUnderEitherName(String mounted) throws IOException {
    write("compose.yaml", COMPOSE.formatted(mounted));
    write("monitoring/rules.yml", RULES);
    write("monitoring/prometheus.yml", PROMETHEUS);
    Files.createSymbolicLink(root.resolve("config"), Path.of("monitoring"));

    Wiring wiring = Wiring.read(RepositoryFile.at(root));

    assertThat(wiring.units()).hasSize(1);
    assertThat(wiring.containers())
        .flatMap(each -> each.pathsOf(wiring.units().get(0).file().id()))
        .containsExactly("/etc/prometheus/rules.yml");
    assertThat(wiring.repository().exists(root.resolve(mounted).toString())).isTrue();
  }

  @Test
  void extractedRulesNeverReplaceTheirFile() throws IOException {
    String text =
        COMPOSE.formatted("monitoring") + "configs:\n  rules:\n    content: |\n" + RULES.indent(6);
    Path compose = write("compose.yaml", text);

    assertThat(terminal.type("check", compose.toString()).out()).contains("(extracted): ok");
    assertThat(terminal.type("tune", compose.toString(), "--write", compose.toString()).err())
        .contains("cannot be edited in place");
    assertThat(compose).hasContent(text);
  }

  @Test
  void tuneSaysWhatNamedRulesLeaveOutOfAProject() throws IOException {
    String rules = write("rules.yml", RULES).toString();
    String routing =
        write("alertmanager.yml", "route: {receiver: a}\nreceivers: [{name: a}]").toString();
    write("scenario.yaml", "name: shop");
    write("profile.yml", "scrape_interval: 30s");
    write("skew-project.yaml", "system: scenario.yaml");

    assertThat(terminal.in(root).type("tune", rules, "--dry-run").err())
        .contains("not using this project's", "scenario.yaml", "profile.yml", "alertmanager.yml");
    assertThat(terminal.type("tune", rules, "--dry-run", "--routing", routing).err())
        .containsPattern("not using this project's \\S*scenario.yaml, \\S*profile.yml\\R");

    write("skew-project.yaml", "system: [");
    assertThat(terminal.type("tune", rules, "--dry-run").exitCode()).isZero();
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }
}
