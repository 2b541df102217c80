package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Down fires four times and goes to two pagers. It inhibits Gone, and Degraded goes to a chat. */
class RunPagesIT {
  private static final String SCENARIO =
      """
      name: app
      duration: 7m
      topology: { nodes: [{ role: service, service: web }] }
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 1/s } }]
      timeline:
        - { at: 30s, for: 45s, fault: chaos node crash --nodes web-0 }
        - { at: 120s, for: 45s, fault: chaos node crash --nodes web-0 }
        - { at: 210s, for: 45s, fault: chaos node crash --nodes web-0 }
        - { at: 300s, for: 45s, fault: chaos node crash --nodes web-0 }
      """;

  private static final String RULES =
      """
      groups:
        - name: web
          interval: 15s
          rules:
            - { alert: Down, expr: up == 0, labels: { severity: critical } }
            - { alert: Gone, expr: up == 0, labels: { severity: critical } }
            - { alert: Degraded, expr: up == 0, labels: { severity: warning } }
      """;

  private static final String ROUTING =
      """
      route:
        receiver: chat
        group_by: [alertname]
        group_wait: 5s
        group_interval: %s
        routes:
          - { matchers: [severity=critical], receiver: pager, continue: true }
          - { matchers: [severity=critical], receiver: backup }
      inhibit_rules: [{ source_matchers: [alertname=Down], target_matchers: [alertname=Gone] }]
      receivers:
        - { name: chat, slack_configs: [{ api_url: 'https://chat.example' }] }
        - { name: pager, pagerduty_configs: [{ routing_key: key }] }
        - { name: backup, opsgenie_configs: [{ api_key: key }] }
      """;

  @TempDir private Path directory = Path.of("");
  private String rules = RULES;

  @Test
  void jsonMarksAndCountsThePagesAndExplainsUndeliveredAlerts() throws IOException {
    JsonNode run = new ObjectMapper().readTree(run("10s", "--format", "json"));

    assertThat(run.get("pageCount").asInt()).isEqualTo(4);
    assertThat(run.get("pages"))
        .hasSize(20)
        .filteredOn(each -> each.get("page").asBoolean())
        .map(each -> each.get("receiver").asText() + " " + each.get("status").asText())
        .hasSize(4)
        .containsOnly("pager firing");
    assertThat(run.get("alerts"))
        .filteredOn(each -> each.get("alertname").asText().equals("Gone"))
        .map(each -> each.get("fingerprint").asText())
        .isNotEmpty()
        .isEqualTo(run.get("undelivered").findValuesAsText("fingerprint"));
    assertThat(run.at("/undelivered/0/reason").asText()).contains("is inhibited by Down");
  }

  @Test
  void theScreenFoldsThePagesOfAnAlert() throws IOException {
    String screen = run(new Terminal(new Simulation()).interactive(), "10s");

    assertThat(screen.lines()).hasSizeLessThanOrEqualTo(RunSummary.MAX_LINES);
    assertThat(screen)
        .containsPattern("0:\\d+  Down, 4 times\n  2 other alerts fired without a page");
  }

  @Test
  void theScreenShowsTheSummaryThatThePageCarried() throws IOException {
    rules =
        """
        groups:
          - name: web
            interval: 15s
            rules:
              - alert: Down
                expr: count_over_time(up[1h]) and up == 0
                labels: { severity: critical }
                annotations: { summary: 'after {{ $value }} scrapes' }
        """;
    JsonNode run = new ObjectMapper().readTree(run("10s", "--format", "json"));
    String latest = run.at("/alerts/0/annotations/summary").asText();

    assertThat(run(new Terminal(new Simulation()).interactive(), "10s"))
        .contains("Down, 4 times: after 3 scrapes")
        .doesNotContain(latest);
  }

  @Test
  void textShowsSomeFiringsAndThePageAll() throws IOException {
    Path page = directory.resolve("run.html");
    String summary = run("10s", "--report", page.toString());

    assertThat(summary)
        .containsPattern("Down +critical +0:\\d+ +0:\\d+ +1:\\d+ +\\d+ s after #1")
        .containsPattern("firing 2 of 4 +critical +2:\\d+ +2:\\d+ +[23]:\\d+ +\\d+ s after #2")
        .contains("firing 4 of 4", "and 3 more times reached nobody", "4 pages in total")
        .doesNotContain("firing 3 of 4");
    assertThat(page).content().contains("firing 3 of 4", "inhibited by Down", "3 fired, 4 pages");
    assertThat(Files.readString(page).split("<rect class=\"firing\"", -1)).hasSize(1 + 3 * 4);
  }

  @Test
  void fullReportMarksThePages() throws IOException {
    assertThat(run("10s", "--verbose"))
        .contains("pager notified of Down (page)\n", "backup notified of Down\n")
        .containsSubsequence("pending", "reached nobody: ", "Notifications", "4 pages in total");
  }

  @Test
  void firingWhosePageIsStillOpenSaysSo() throws IOException {
    assertThat(run("10m"))
        .containsPattern("firing 2 of 4 +critical +2:\\d+ +earlier")
        .contains("1 page in total");
  }

  private String run(String groupInterval, String... options) throws IOException {
    return run(new Terminal(new Simulation()), groupInterval, options);
  }

  private String run(Terminal terminal, String groupInterval, String... options)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of("run", write("app.yaml", SCENARIO)));
    arguments.addAll(List.of("--rules", write("rules.yml", rules)));
    arguments.addAll(List.of("--routing", write("routing.yml", ROUTING.formatted(groupInterval))));
    arguments.addAll(List.of(options));
    return terminal.type(arguments.toArray(String[]::new)).out().replaceAll("\\e\\[[0-9;]*m", "");
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }
}
