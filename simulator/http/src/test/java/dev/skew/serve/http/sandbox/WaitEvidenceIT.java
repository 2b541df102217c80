package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wait is met only by what the monitoring has seen of the faults. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitEvidenceIT {

  private static final String SYSTEM =
      """
      name: orders
      duration: 10m
      topology: { nodes: [{ role: mysql, count: 2 }] }
      """;
  private static final String PODS =
      """
      name: pods
      duration: 10m
      topology: { nodes: [{ role: kubernetes, count: 2 }] }
      services: { graph: [{ name: web }] }
      kubernetes:
        objects: [{ kind: Deployment, metadata: { name: web }, spec: { replicas: 2 } }]
      """;
  private static final String RULES =
      """
      groups:
        - { name: copies, interval: 15s, rules: [{ record: servers:copy, expr: servers:up }] }
        - name: own
          interval: 15s
          rules:
            - { record: servers:up, expr: sum(mysql_up) }
            - { alert: Down, expr: up == 0, for: 15s }
            - { alert: Degraded, expr: sum(mysql_up) < 2 }
            - { alert: Inverted, expr: up == 1 }
      """;
  private static final String CRASH = "chaos node crash --nodes mysql-0";
  private static final String UNMET = "\"met\":false";

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) {
    server = new RunningServer(directory, "limits.sandboxes = 100");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysql_up{instance=~`mysql-0.*`} == 1",
        "min(up) == 1",
        "absent(up == 0)",
        "servers:up == 2",
        "servers:copy == 2"
      })
  void aWaitForRecoveryNeedsAScrapeAfterTheFault(String query) {
    ControlledSandbox box = after(SYSTEM, CRASH);

    assertThat(await(box, "query", query, "1ms").toString()).contains(UNMET, "before the latest");
    assertThat(await(box, "query", query, "60s").toString()).contains(UNMET);

    box.end("fault");

    assertMet(await(box, "query", query, "60s"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"absent(up == 0)", "min(up) == 1"})
  void hidingAFailedTargetIsNoRecovery(String query) {
    ControlledSandbox box = after(SYSTEM, CRASH);
    assertMet(await(box, "alert", "Down", "60s"));
    box.command("hide", "chaos scrape drop --node mysql-0");

    assertThat(await(box, "query", query, "60s").toString()).contains(UNMET, "hides series");
    assertMet(await(box, "query", "absent(up{instance=~`mysql-0.*`})", "1ms"));

    box.end("hide");
    box.end("fault");

    assertMet(await(box, "query", query, "60s"));
  }

  @Test
  void aSeriesDoesNotWaitForTheScrapesOfOtherTargets() {
    ControlledSandbox box = after(SYSTEM, CRASH);

    assertMet(await(box, "query", "time() - timestamp(up) <= 1", "15s"));
    assertThat(await(box, "query", "count(up) > 0", "1ms").toString()).contains(UNMET);
  }

  @Test
  void anAlertFromBeforeTheFirstFaultDoesNotMeetAWait() {
    ControlledSandbox box = after(SYSTEM, CRASH);

    assertThat(await(box, "alert", "Inverted", "5s").toString())
        .contains(UNMET, "Inverted was already active before the first fault");
    assertMet(await(box, "alert", "Down", "60s"));
    assertThat(await(box, "query", "ALERTS{alertname=`Inverted`}", "30s").toString())
        .contains(UNMET, "already active");
  }

  @Test
  void aFrozenModelOnlyRemarksOnAnAlertFromBeforeTheFirstFault() {
    assertThat(await(after(SYSTEM + "model: 6", CRASH), "alert", "Inverted", "5s").toString())
        .contains("\"met\":true", "already active");
  }

  @ParameterizedTest
  @ValueSource(strings = {"drop --node mysql-0", "drop --keep-targets", "fail"})
  void anAlertIsNotResolvedByHidingItsSeries(String fault) {
    ControlledSandbox box = after(SYSTEM, CRASH);
    String alert = fault.contains("--node") ? "Down" : "Degraded";
    assertMet(await(box, "alert", alert, "60s"));
    box.command("hide", "chaos scrape " + fault);

    assertThat(await(box, "alertResolved", alert, "60s").toString()).contains(UNMET, "hid its");

    box.end("hide");

    assertThat(await(box, "alertResolved", alert, "60s").toString()).contains(UNMET, "is firing");

    box.end("fault");

    assertMet(await(box, "alertResolved", alert, "60s"));
  }

  @Test
  void anAlertResolvesWhileAnotherTargetIsHidden() {
    ControlledSandbox box = after(SYSTEM, CRASH);
    assertMet(await(box, "alert", "Down", "60s"));
    box.command("hide", "chaos scrape drop --node mysql-1");
    box.end("fault");

    assertMet(await(box, "alertResolved", "Down", "60s"));
  }

  @Test
  void anAlertAboutFailedScrapesResolvesWhenTheyEnd() {
    ControlledSandbox box = after(SYSTEM, "chaos scrape fail");
    assertMet(await(box, "alert", "Down", "60s"));
    box.end("fault");

    assertMet(await(box, "alertResolved", "Down", "40s"));
  }

  @Test
  void anAlertResolvesWhenItsPodIsReplaced() {
    ControlledSandbox box = after(PODS, "chaos kube kill --object deployment/web --after 1s");
    assertMet(await(box, "alert", "Down", "3m"));
    box.end("fault");
    box.command("replace", "chaos kube restart --object deployment/web");

    assertMet(await(box, "alertResolved", "Down", "60s"));
  }

  private ControlledSandbox after(String scenario, String fault) {
    ControlledSandbox box = ControlledSandbox.create(server, scenario, RULES);
    box.runUntil("45s");
    assertThat(box.command("fault", fault).get("refused").asBoolean()).isFalse();
    return box;
  }

  private static JsonNode await(ControlledSandbox box, String kind, String subject, String within) {
    return box.post(
        "/clock",
        "{'action': 'run-until', '%s': '%s', 'within': '%s'}".formatted(kind, subject, within));
  }

  private static void assertMet(JsonNode result) {
    assertThat(result.toString()).contains("\"met\":true").doesNotContain("detail");
  }
}
