package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.audit.AlertPath;
import dev.skew.audit.Team;
import dev.skew.kernel.text.BundledText;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.serve.http.Webhook;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives each template a receiver, and compares the audit with what a real Alertmanager sends. */
class AuditTemplatesIT {
  private static final String PROGRAM = "prometheus-alertmanager";

  private final List<String> templates =
      BundledText.lines(AuditTemplatesIT.class, "receiver-templates.txt");

  @Test
  void anAlertIsDeliveredExactlyIfItsNotificationLeaves(@TempDir Path directory) throws Exception {
    RealTools.require(PROGRAM, "amtool");
    try (Webhook pager = new Webhook()) {
      String routing = routing(pager.address());
      Files.writeString(directory.resolve("alertmanager.yml"), routing);
      fireAll(directory, pager);
      List<AlertPath> paths = team(routing).audit().alerts();

      assertThat(paths).hasSameSizeAs(templates);
      SoftAssertions softly = new SoftAssertions();
      for (int i = 0; i < templates.size(); i++) {
        softly
            .assertThat(paths.get(i).delivered())
            .as(templates.get(i))
            .isEqualTo(Answer.of(hasArrived(i, pager)));
      }
      softly.assertAll();
    }
  }

  @Test
  void aTemplateFileIsAnErrorExactlyIfAmtoolRefusesIt(@TempDir Path directory) throws Exception {
    RealTools.require(PROGRAM, "amtool");
    String routing =
        """
        route: { receiver: pager }
        receivers: [{ name: pager, webhook_configs: [{ url: "https://pager.test/" }] }]
        templates: [own.tmpl]
        """;
    Files.writeString(directory.resolve("alertmanager.yml"), routing);
    Team team = team(routing);
    for (String template : templates) {
      Files.writeString(directory.resolve("own.tmpl"), template);
      boolean isAccepted =
          run(directory, "amtool", "check-config", "alertmanager.yml").waitFor() == 0;

      assertThat(team.adding("own.tmpl", template).path("Alert0").delivered())
          .as(template)
          .isEqualTo(Answer.of(isAccepted));
    }
  }

  private String routing(String address) {
    return "route:\n  receiver: r0\n  group_wait: 0s\n  routes:\n"
        + forEach(i -> "    - { receiver: r%d, matchers: [alertname=Alert%d] }\n".formatted(i, i))
        + "receivers:\n"
        + forEach(
            i ->
                "  - { name: r%d, pagerduty_configs: [{ routing_key: a, url: 'http://%s/%d', description: '%s' }] }\n"
                    .formatted(i, address, i, templates.get(i).replace("'", "''")));
  }

  private String forEach(IntFunction<String> line) {
    return IntStream.range(0, templates.size()).mapToObj(line).collect(Collectors.joining());
  }

  /** Fires one alert for each receiver, and waits until each has arrived or failed. */
  private void fireAll(Path directory, Webhook pager) throws IOException, InterruptedException {
    String address = "127.0.0.1:" + FreePorts.next();
    Process alertmanager =
        run(
            directory,
            PROGRAM,
            "--config.file=alertmanager.yml",
            "--storage.path=data",
            "--cluster.listen-address=",
            "--web.listen-address=" + address);
    try {
      for (int i = 0; i < templates.size(); i++) {
        String[] add = {
          "amtool",
          "--alertmanager.url=http://" + address,
          "alert",
          "add",
          "alertname=Alert" + i,
          "job=shop"
        };
        while (run(directory, add).waitFor() != 0) {
          assertThat(alertmanager.isAlive()).as("Alertmanager runs").isTrue();
        }
      }
      Poll.until(
          () -> {
            String log = Files.readString(directory.resolve(PROGRAM + ".log"));
            return IntStream.range(0, templates.size())
                .allMatch(i -> hasArrived(i, pager) || log.contains("r" + i + "/pagerduty"));
          });
    } finally {
      alertmanager.destroyForcibly().waitFor();
    }
  }

  private static boolean hasArrived(int receiver, Webhook pager) {
    return pager.requests().stream().anyMatch(each -> each.target().equals("/" + receiver));
  }

  private static Process run(Path directory, String... command) throws IOException {
    return new ProcessBuilder(command)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(command[0] + ".log").toFile())
        .start();
  }

  /** On the network of the host, the loopback address of the receivers is no defect. */
  private Team team(String routing) throws IOException, InterruptedException {
    String compose =
        """
        services:
          alertmanager:
            image: prom/alertmanager:v%s
            network_mode: host
            volumes: ["./:/etc/alertmanager"]
          prometheus: { image: prom/prometheus, network_mode: host, volumes: ["./:/etc/prometheus"] }
        """
            .formatted(ProgramVersion.printedBy(PROGRAM + " --version", Map.of()));
    String prometheus =
        """
        rule_files: [rules.yml]
        alerting: { alertmanagers: [{ static_configs: [{ targets: ["localhost:9093"] }] }] }
        """;
    String rules =
        "groups:\n- name: all\n  rules:\n"
            + forEach(i -> "  - { alert: Alert" + i + ", expr: vector(1) }\n");
    return new Team(
        Map.of(
            "compose.yaml",
            compose,
            "prometheus.yml",
            prometheus,
            "rules.yml",
            rules,
            "alertmanager.yml",
            routing));
  }
}
