package dev.skew.alerts;

import static dev.skew.alerts.MapReports.failure;
import static dev.skew.alerts.MapReports.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a coverage map finds on the README's example, with less traffic. */
class MapFindingsIT {
  private static final String DOWN = "expr: 'up{job=\"payments\"} == 0'";

  private CaseFiles files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
    files.write(
        "system.yaml",
        Files.readString(Checkout.path("docs/example/system.yaml"))
            .replaceFirst("rate: \\d+/s", "rate: 2/s"));
    files.write("rules.yml", Files.readString(Checkout.path("docs/example/rules.yml")));
  }

  @Test
  void aRemovedRuleOpensAGap() throws IOException {
    files.rules("less.yml", "alert: PaymentsDown, labels: { severity: critical }, " + DOWN);

    TuneCase.Printed answer =
        files
            .tune("less.yml")
            .onSystem("system.yaml")
            .faults("app-outage-orders", "app-backends-down-payments")
            .against("rules.yml")
            .require("new-gaps<=0")
            .print(TuneFormat.MARKDOWN);

    assertThat(answer.isMet()).isFalse();
    assertThat(answer.text())
        .contains(
            "with 1 new gap",
            "| loses page | app-outage-orders |",
            "result differs from the baseline");
  }

  @Test
  void aChangedSystemOpensAGap() throws IOException {
    files.rules(
        "ratio.yml",
        "alert: Unrelated, labels: { severity: critical }, expr: 'up{job=\"orders\"} == 0'");
    files.write(
        "old.yaml",
        files
            .read("system.yaml")
            .replace("calls: [payments]", "calls: [{ to: payments, optional: true }]"));

    JsonNode report =
        files
            .tune("ratio.yml")
            .onSystem("system.yaml")
            .faults("app-outage-payments")
            .againstSystem("old.yaml")
            .json();

    assertThat(report.at("/map/changes/0/change").asText()).isEqualTo("new-gap");
  }

  @Test
  void aSlowRuleGetsTheTimeThatItNeeds() throws IOException {
    files.write("slow.yml", files.read("rules.yml").replace("for: 1m", "for: 25m"));

    JsonNode report =
        files.tune("slow.yml").onSystem("system.yaml").faults("app-outage-payments").json();

    assertThat(failure(report, "app-outage-payments").get("responseText").asText())
        .startsWith("OrdersFailing pages after 26m");
  }

  @Test
  void anAlertThatResolvesDuringTheOutageGoesQuiet() throws IOException {
    String blip = "labels: { severity: page }, expr: 'changes(up{job=\"payments\"}[3m]) > 0'";
    files.rules(
        "blips.yml",
        Stream.of("A", "B", "C", "D")
            .map(name -> "alert: " + name + ", " + blip)
            .toArray(String[]::new));

    String out =
        files
            .tune("blips.yml")
            .onSystem("system.yaml")
            .faults("app-backends-down-payments")
            .print()
            .text();

    assertThat(out)
        .contains("4 pages in 5m: A, B, C, D")
        .containsPattern("A resolves after [23]m\\w*, and no other page is left");
  }

  @Test
  void aMissingNameCannotFireAndAnUnknownMetricLeavesTheGapOpen() throws IOException {
    files.rules(
        "other.yml",
        "alert: BillingDown, labels: { severity: page }, expr: 'up{job=\"billing\"} == 0'",
        "alert: HeapFull, labels: { severity: page }, expr: 'jvm_memory_used_bytes > 1e9'");

    JsonNode report =
        files
            .tune("other.yml")
            .onSystem("system.yaml")
            .faults("app-outage-orders")
            .require("coverage>=100%")
            .json();

    assertThat(items(report.get("rules")).map(each -> each.get("verdict").asText()))
        .containsExactly("cannot-fire", "not-tested");
    assertThat(report.at("/map/untested").toString()).isEqualTo("[\"HeapFull\"]");
    assertThat(report.at("/map/summary/0").asText())
        .endsWith("by the alerts that could be tested.");
    assertThat(report.at("/required/0/status").asText()).isEqualTo("not-tested");
  }

  @Test
  void aTeamsOwnSeveritiesMayPageButWarningsDoNot() throws IOException {
    files.rules("own.yml", "alert: Down, labels: { severity: team-books }, " + DOWN);
    files.rules("warn.yml", "alert: Down, labels: { severity: warning }, " + DOWN);

    assertThat(
            files
                .tune("own.yml")
                .onSystem("system.yaml")
                .faults("app-backends-down-payments")
                .print()
                .text())
        .contains("Confirm that Down goes to a pager", "all but minor alerts count as pages");
    assertThat(
            files
                .tune("warn.yml")
                .onSystem("system.yaml")
                .faults("app-backends-down-payments")
                .print()
                .text())
        .contains("pages nobody", "Down only warns after", "use --routing");
  }

  @Test
  void aLowerSeverityLosesThePage() throws IOException {
    files.write("medium.yml", files.read("rules.yml").replace("critical", "medium"));

    JsonNode report =
        files
            .tune("medium.yml")
            .onSystem("system.yaml")
            .faults("app-outage-orders")
            .against("rules.yml")
            .json();

    assertThat(report.at("/map/changes/0/change").asText()).isEqualTo("loses-page");
  }

  @Test
  void aLeakThatTheKernelEndsIsNoMiss() throws IOException {
    files.write("db.yaml", "{ name: db, duration: 5m, topology: { nodes: [{ role: mysql }] } }");
    files.rules(
        "memory.yml",
        "alert: Low, for: 2m, expr: node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1");

    JsonNode report =
        files
            .tune("memory.yml")
            .onSystem("db.yaml")
            .faults("host-memory-very-high-mysql", "host-memory-exhausted-mysql")
            .json();

    assertThat(report.at("/rules/0/reason").asText())
        .startsWith("host-memory-very-high-mysql after");
    assertThat(report.at("/map/summary/0").asText()).contains("has no workloads");
  }

  /**
   * The real stack fires eight alerts for a database that is down, and AppErrors resolves during
   * it.
   */
  @Test
  @Tag("soak")
  void theMapOfASpringApplicationAgreesWithItsLab() throws IOException {
    Files.createDirectory(files.directory().resolve("spring"));

    JsonNode report =
        files
            .tune("spring/rules.yml", "spring/label-rules.yml")
            .onSystem("spring/db-crashed.yaml")
            .profile("spring/profile.yml")
            .faults("app-database-refusing-postgres", "app-dependency-timeouts-payments")
            .json();

    JsonNode down = failure(report, "app-database-refusing-postgres");
    assertThat(items(down.get("alerts")).map(each -> each.get("rule").asText()))
        .contains(
            "SlowP99",
            "PoolPending",
            "PoolTimeouts",
            "BackendDown",
            "TrafficDrop",
            "PoolEmpty",
            "HealthFailing");
    assertThat(
            items(down.get("alerts"))
                .filter(each -> each.has("quietAfterSeconds"))
                .map(each -> each.get("rule").asText()))
        .contains("AppErrors");
    assertThat(failure(report, "app-dependency-timeouts-payments").get("alerts").toString())
        .contains("PaymentTimeouts");
  }
}
