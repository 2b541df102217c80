package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.training.review.ScoreDocument;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the debrief shows of the responders' words: claims, refusals and status updates. */
class CommunicationTest {

  private static final String DNS_CLAIM =
      """
      name: dns-claim
      duration: 6m
      topology:
        nodes:
          - { role: service, service: web, count: 2 }
          - { role: service, service: orders, count: 2 }
          - { role: service, service: mail }
          - { role: client }
      services:
        graph:
          - { name: web, endpoints: [{ name: GET /, calls: [orders, { to: mail, optional: true }] }] }
          - { name: orders }
          - { name: mail }
      workloads:
        - { name: users, target: services, open: { rate: 3/s } }
      timeline:
        - { at: 1m, fault: chaos service dns --name orders }
      drill: { level: 1 }
      """;

  private static PlayedDrill play(String yaml, String script, OptionalLong until) throws Exception {
    Scenario scenario = ScenarioReader.read("drill.yaml", yaml);
    return PlayedDrill.of(
        new RunRequest(scenario, 1, List.of(), until),
        DrillScript.read("script", script, scenario),
        AlertingConfig.of(List.of()),
        RunListener.NONE);
  }

  private static Score score(String yaml, String script) throws Exception {
    return play(yaml, script, OptionalLong.of(3 * SimTime.MINUTE)).score();
  }

  @Test
  void aClaimForAnotherNameIsWrongAndIsShownAsItWasMade() throws Exception {
    Score score = score(DNS_CLAIM, "2m30s claim dns mail");

    assertThat(score.claims().get(0).isCorrect()).isFalse();
    assertThat(score.claims().get(0).claim().line()).isEqualTo("claim dns mail");
    assertThat(score.communication().summary())
        .contains("Users were affected from 1:03, and never told.");
  }

  @ParameterizedTest
  @CsvSource({
    "claim dns orders, true",
    "status-update --impact major --status identified --next 5m Sorry, false"
  })
  void theAdviceNamesAMissingUpdate(String command, boolean isAdvised) throws Exception {
    String debrief = TerminalWriter.text(ScoreDocument.of(score(DNS_CLAIM, "90s " + command)));

    assertThat(debrief.contains(Remark.TEMPLATE)).isEqualTo(isAdvised);
  }

  @ParameterizedTest
  @CsvSource({
    "--impact major --status identified --next 5m, true",
    "--impact none --status investigating --next 5m, false",
    "--impact major --status resolved, false"
  })
  void aFalseAllClearDoesNotTellUsers(String options, boolean isTold) throws Exception {
    Score score = score(DNS_CLAIM, "125s status-update " + options + " News");

    Score stored = ScoreReader.read(JsonText.object(json -> ScoreJson.write(json, score)));

    assertThat(stored.communication().hasToldUsersTruly()).isEqualTo(isTold);
  }

  @ParameterizedTest
  @CsvSource({
    "6, failing-service mail, GOLD",
    "6, failing-service, FAIL",
    "5, failing-service, BRONZE",
    "5, failing-service network, BRONZE"
  })
  void aProviderMustBeNamed(int model, String claim, Medal medal) throws Exception {
    String yaml =
        DNS_CLAIM
            .replace("{ name: mail }", "{ name: mail, external: {} }")
            .replace("dns --name orders", "fail --service mail --status 503");

    assertThat(
            score("model: " + model + "\n" + yaml, "90s claim " + claim)
                .faults()
                .get(0)
                .detection()
                .medal())
        .isEqualTo(medal);
  }

  @Test
  void listsAreNoClaimsAndARefusalCostsNothing() throws Exception {
    Score score =
        score(
            DNS_CLAIM,
            "70s claim\n71s claim --for orders\n72s c=ordres; claim dns $c\n80s claim dns orders\n100s status-update banana\n130s status-update --impact partial --status resolved --next 10s 'We are <b>on it</b>'");

    assertThat(score.claims()).hasSize(1);
    assertThat(score.faults().get(0).detection().medal()).isEqualTo(Medal.GOLD);
    assertThat(score.communication().refusedClaims())
        .extracting(Remark::text)
        .containsExactly("claim dns ordres");
    assertThat(score.communication().summary())
        .contains("Users were affected from 1:03, and first told 1m7s later.");
    assertThat(score.communication().feedbackOn(score.communication().statusUpdates().get(1)))
        .satisfiesExactly(
            verdict -> assertThat(verdict).startsWith("It does not count"),
            impact ->
                assertThat(impact)
                    .matches("Impact stated: partial. Measured: major \\(100% of the requests.*"),
            status -> assertThat(status).contains("No lasting recovery"),
            next -> assertThat(next).contains("by 2:20", "ended 40s after it was due"));
    assertThat(
            ScoreReader.read(JsonText.object(json -> ScoreJson.write(json, score))).communication())
        .isEqualTo(score.communication());
  }

  @Test
  void updatesChangeNeitherTheRunNorTheMedals() throws Exception {
    String yaml =
        DNS_CLAIM.replace("at: 1m,", "at: 10s, for: 20s,").replace("dns --name", "fail --service");
    String claim = "20s claim failing-service orders\n";

    PlayedDrill silent = play(yaml, claim, OptionalLong.empty());
    PlayedDrill told =
        play(
            yaml,
            claim
                + "5s status-update --impact none --status resolved Early\n20m status-update 'Over; sorry'",
            OptionalLong.empty());

    assertThat(told.report().traceHash()).isEqualTo(silent.report().traceHash());
    assertThat(told.score().earned()).isEqualTo(silent.score().earned());
    assertThat(told.score().communication().summary())
        .contains("Users were affected from 0:10, and first told 5s earlier.");
  }

  @Test
  void anUpdateIsOneLineOfLimitedLength() throws Exception {
    assertThat(Remark.statusUpdate("ann", 0, " a\n b ").text()).isEqualTo("a b");
    assertThat(Remark.statusUpdate("ann", 0, "😀".repeat(500)).text()).hasSize(1000);
    for (String text : List.of(" ", "x".repeat(501), "\033[2J")) {
      assertThatThrownBy(() -> Remark.statusUpdate("ann", 0, text))
          .isInstanceOf(DrillInputException.class);
    }
  }
}
