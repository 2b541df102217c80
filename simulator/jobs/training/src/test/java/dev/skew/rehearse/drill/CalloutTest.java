package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static dev.skew.rehearse.drill.SmallDrill.COURSE;
import static dev.skew.rehearse.drill.SmallDrill.SHOP;
import static dev.skew.rehearse.drill.SmallDrill.USERS;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock of a course drill starts with a page, or else with a call from support. */
class CalloutTest {

  private static final String PAUSE = "10s node pause --nodes web-0";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''             | 910 | UserReport | no alert paged; support called after 15m
          ''             | 909 | ''         | no alert had paged when the incident or the drill ended
          --duration 10m | 920 | ''         | no alert had paged when the incident or the drill ended
          """)
  void supportCallsIfAnIncidentLastsFifteenMinutes(
      String duration, int seconds, String caller, String timeToPage) throws Exception {
    SmallDrill drill = play(scenario(COURSE + SHOP, PAUSE + " " + duration), "", seconds);

    assertThat(drill.monitor().callout().map(Callout::alertName).orElse("")).isEqualTo(caller);
    assertThat(drill.outcome().figures())
        .contains(new DrillOutcome.Figure("Time to page", timeToPage));
  }

  @ParameterizedTest
  @CsvSource({"'', 30s after the call from support", "--duration 5s, before any page or call"})
  void aFaultSharesTheClockOfAnUnresolvedEarlierOne(String duration, String evidence)
      throws Exception {
    Scenario scenario =
        scenario(COURSE + SHOP, PAUSE + " " + duration + "; 100s node pause --nodes search-0");

    Score score = play(scenario, "940s claim pause search-0", 941).score();

    assertThat(score.faults().get(1).detection().evidence()).endsWith(evidence);
  }

  @Test
  void aCallThatNeverCameIsNotReported() throws Exception {
    Scenario scenario = scenario(COURSE + SHOP, PAUSE + " --duration 10m");

    Score score = play(scenario, "920s claim pause web-0", 921).score();

    assertThat(score.faults().get(0).detection().evidence())
        .contains("10s after support would have called");
  }

  @Test
  void theClockStartsAtThePageAndSlowsAfterTheMitigation() throws Exception {
    Scenario scenario = scenario(COURSE + SHOP + USERS, "10s node crash --kind kill --nodes web-0");
    String rules =
        """
        groups:
          - name: test
            interval: 5s
            rules:
              - { alert: AlreadyFiring, expr: vector(1), labels: { severity: page } }
              - { alert: ATicket, expr: up == 0, labels: { severity: ticket } }
              - { alert: Down, expr: up == 0, labels: { severity: page } }
        """;
    String script = "80s chaos unit start --nodes web-0\n120s claim crash web-0";

    Score score =
        PlayedDrill.of(
                new RunRequest(scenario, 1, List.of(), OptionalLong.of(121 * SECOND)),
                DrillScript.read("script", script, scenario),
                AlertingConfig.of(
                    RuleFile.read("rules.yml", rules, RuleFile.Dialect.DEFAULT).groups()),
                RunListener.NONE)
            .score();

    DrillOutcome.Paging paging = score.outcome().flatMap(DrillOutcome::paging).orElseThrow();
    Grade detection = score.faults().get(0).detection();
    assertThat(paging.text()).endsWith("(Down)");
    assertThat(detection.evidence()).contains("after the page");
    assertThat(paging.seconds() + detection.value())
        .as("70 s, and half of 40 s")
        .isCloseTo(90, within(3.0));
  }
}
