package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.alerts.report.TuneReport;
import dev.skew.history.PressHistory;
import dev.skew.history.load.HistoryRequest;
import dev.skew.history.threshold.SearchPolicy;
import dev.skew.judge.evidence.Episode;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.time.TimeRange;
import dev.skew.runs.job.RunCache;
import dev.skew.runs.job.TestCaller;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules whose metrics Skew could simulate, on a history and without a system. */
class HistoryOnlyTest {
  private static final PressHistory CLOCK =
      new PressHistory()
          .with("node_ntp_offset_seconds", m -> PressHistory.isIncident(m) ? 3 : 0.01);

  private final CaseFiles files;

  HistoryOnlyTest(@TempDir Path directory) throws IOException {
    files = new CaseFiles(directory);
    files.rules(
        "rules.yml",
        "alert: Late, expr: abs(node_ntp_offset_seconds) > 0.2, labels: {severity: critical}",
        "alert: Down, expr: mysql_up == 0, labels: {severity: critical}");
  }

  private TuneCase clock(List<String> incidents) {
    return files.tune("rules.yml").history(CLOCK, incidents);
  }

  private static boolean simulates(TuneCase tuning) throws IOException {
    return tuning.job().initialRuns() > 0;
  }

  @Test
  void theHistoryAloneGivesTheVerdicts() throws IOException {
    TestCaller caller = new TestCaller();

    TuneReport report =
        clock(PressHistory.INCIDENTS).job().run(caller.context(), RunCache.NONE, TuneListener.NONE);

    JsonNode json = JsonText.tree(report::writeTo);
    assertThat(caller.simulations).hasValue(0);
    assertThat(json.get("rules").findValuesAsText("verdict"))
        .containsExactly("detects", "not-tested");
    assertThat(json.at("/untested/0/reason").asText()).contains("mysql_up");
    assertThat(json.toString()).doesNotContainIgnoringCase("simulat");
    assertThat(json.fieldNames()).toIterable().contains("seeds", "runs", "plan", "matrix");
  }

  @Test
  void theReportMentionsSimulationOnlyToOfferIt() throws IOException {
    String text = clock(PressHistory.INCIDENTS).detailed().print(TuneFormat.TEXT).text();

    assertThat(text)
        .containsOnlyOnce("--simulate")
        .doesNotContainPattern("(?i)\\b(seeds?|runs|routine)\\b");
    assertThat(text.lines().filter(line -> line.matches("(?i).*simulat.*"))).hasSize(1);
  }

  @Test
  void anOptionOfTheRunsAsksForThem() throws IOException {
    assertThat(simulates(clock(List.of()))).isFalse();
    assertThat(simulates(clock(List.of()).simulate())).isTrue();
    assertThat(simulates(clock(List.of()).faults("mysql-host-down"))).isTrue();
    assertThat(simulates(clock(List.of()).routine("deploy=3"))).isTrue();
  }

  @Test
  void aRequirementOnDetectionsAsksForRunsUnlessAnIncidentIsListed() throws IOException {
    List<String> maintenance = List.of("2024-06-04T14:00..2024-06-04T14:45 maintenance");

    assertThat(simulates(clock(List.of()).require("recall>=1"))).isTrue();
    assertThat(simulates(clock(maintenance).require("p95-delay<=2m"))).isTrue();
    assertThat(simulates(clock(PressHistory.INCIDENTS).require("recall>=1"))).isFalse();
    assertThat(simulates(clock(List.of()).require("false-pages<=1/week"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"PAGED, true", "HARMFUL, false"})
  void theEntriesOfAPagerExportDoNotReplaceTheRuns(Episode.Kind kind, boolean simulates)
      throws IOException {
    HistoryRequest plain = CLOCK.request(List.of());
    Episode entry = Episode.listed(new TimeRange(0, 60_000), List.of(), "Late", kind);
    HistoryRequest documented =
        new HistoryRequest(
            plain.source(),
            plain.from(),
            plain.to(),
            plain.zone(),
            new HistoryRequest.Incidents(List.of(), List.of(entry), List.of(), List.of()),
            false,
            plain.style());
    TuneCase tuning = files.tune("rules.yml").history(documented, SearchPolicy.DEFAULT);

    assertThat(simulates(tuning.require("recall>=1"))).isEqualTo(simulates);
  }

  @Test
  void aProofStandsWithoutData() throws IOException {
    files.rules("never.yml", "alert: Never, expr: up > 1");

    JsonNode report = files.tune("never.yml").history(CLOCK, List.of()).json();

    assertThat(report.at("/rules/0/verdict").asText()).isEqualTo("cannot-fire");
  }

  @Test
  void faultsOnRecordedTrafficAreTriedAndStateWhatTheyAssume() throws IOException {
    JsonNode report =
        files
            .tune("history-traffic.yml")
            .history(PressHistory.traffic(), PressHistory.INCIDENTS)
            .json();

    assertThat(report.get("runs").asInt()).isZero();
    assertThat(report.at("/rules/1/reason").asText()).contains("a total outage pages nobody");
    assertThat(report.at("/rules/1/basis").asText()).isEqualTo("assumed");
    assertThat(report.get("confirmingProfile").asText()).contains("http_requests_total");
  }

  @Test
  void theLinesThatConfirmABindingNameNoServiceOfThePlan() throws IOException {
    String profile = onTraffic().json().get("confirmingProfile").asText();
    files.write("profile.yml", profile);

    JsonNode confirmed = onTraffic().profile("profile.yml").json();

    assertThat(profile).contains("http_requests_total").doesNotContain("web");
    assertThat(confirmed.get("assumed")).isEmpty();
    assertThat(confirmed.at("/rules/1/reason").asText()).contains("a total outage pages nobody");
  }

  private TuneCase onTraffic() throws IOException {
    return files
        .tune("history-traffic.yml")
        .history(PressHistory.traffic(), PressHistory.INCIDENTS);
  }
}
