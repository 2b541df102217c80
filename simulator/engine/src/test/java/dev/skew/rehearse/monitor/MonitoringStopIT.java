package dev.skew.rehearse.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Alarm;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitoringStopIT {

  private static final String SCENARIO =
      """
      name: stop
      duration: 15m
      topology: { regions: [a, b], nodes: [{ role: service, service: web, count: 2 }] }
      services: { graph: [{ name: web }] }
      timeline:
        - { at: 2m, for: 10m, fault: %s }
        - { at: 3m, for: 5m, fault: chaos node crash --nodes web-1 }
      """;
  private static final String RULES =
      """
      groups:
        - name: g
          interval: 15s
          rules:
            - { alert: Watchdog, expr: vector(1) }
            - { alert: Down, expr: 'up{job="service"} == 0 or absent(up)', for: 30s, labels: { severity: critical } }
      """;
  private static final String ROUTING =
      """
      route:
        receiver: team
        group_by: [alertname]
        routes: [{ matchers: [alertname="Watchdog"], receiver: %s, group_interval: 1m, repeat_interval: 1m }]
      receivers:
        - { name: team, webhook_configs: [{ url: "http://team.example" }] }
        - { name: snitch, webhook_configs: [{ url: "http://snitch.example" }] }
        - { name: chat, slack_configs: [{ api_url: "http://chat.example" }] }
        - { name: nobody }
      """;

  private static ScrapedScenario run(String fault) throws BadFileException {
    return ScrapedScenario.of(
        TestScenarios.read(SCENARIO.formatted(fault)),
        RuleFile.read("rules.yml", RULES, RuleFile.Dialect.DEFAULT).groups());
  }

  private static List<Alarm> pages(ScrapedScenario run, String heartbeatReceiver)
      throws BadFileException {
    Monitoring monitoring = run.monitoring();
    Routing routing = Routing.read("am.yml", ROUTING.formatted(heartbeatReceiver));
    AlertingConfig plain = AlertingConfig.of(monitoring.ruleGroups());
    AlertingConfig config =
        new AlertingConfig(plain.rules(), plain.skipped(), Optional.of(routing), plain.ignored());
    return new AlertAudit(monitoring, config, new RuleErrors(monitoring), 15 * SimTime.MINUTE)
        .alarms();
  }

  @ParameterizedTest
  @CsvSource({"prometheus, 0, 8", "alertmanager, 2, 3"})
  void onlyAHeartbeatWithItsOwnWebhookPages(String server, int scraped, int minute)
      throws BadFileException {
    ScrapedScenario run = run("chaos monitoring stop --server " + server);

    assertThat(run.series("count_over_time(up{job='service'}[9m])", 700)).hasSize(scraped);
    assertThat(run.series("up{job='service'} == 1", 800)).hasSize(2);
    assertThat(pages(run, "snitch"))
        .extracting(each -> each.alert() + " " + each.fromNanos() / SimTime.MINUTE)
        .containsExactly("Watchdog " + minute);
    for (String receiver : List.of("team", "chat", "nobody")) {
      assertThat(pages(run, receiver)).as(receiver).isEmpty();
    }
  }

  @Test
  void failedScrapesLeaveOtherTargetsAndTheHeartbeatAlone() throws BadFileException {
    ScrapedScenario run = run("chaos scrape fail --job node --zone b --other-zones");

    assertThat(run.series("up == 0", 170))
        .extracting(each -> each.get("instance"))
        .containsExactly("web-0:9100");
    assertThat(pages(run, "snitch")).extracting(Alarm::alert).containsExactly("Down");
  }

  @ParameterizedTest
  @CsvSource({
    "--zone c, unknown region",
    "--service wob, unknown service",
    "--job nodes, unknown job",
    "--other-zones, requires --zone"
  })
  void wrongFlagsAreRejected(String flags, String message) {
    assertThatThrownBy(
            () -> ScenarioReader.read("s.yaml", SCENARIO.formatted("chaos scrape fail " + flags)))
        .hasMessageContainingAll("s.yaml:6", message);
  }

  @Test
  void aServerInAnUnknownZoneIsRejected() {
    String text =
        SCENARIO.formatted("chaos scrape fail") + "monitoringServers: { prometheus: [outsde] }";

    assertThatThrownBy(() -> ScenarioReader.read("s.yaml", text))
        .hasMessageContainingAll("s.yaml:8", "outside");
  }
}
