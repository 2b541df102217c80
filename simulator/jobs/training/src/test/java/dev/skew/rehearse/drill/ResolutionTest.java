package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static dev.skew.rehearse.drill.SmallDrill.SHOP;
import static dev.skew.rehearse.drill.SmallDrill.USERS;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a fault counts as mitigated and resolved, and when its drill ends. */
class ResolutionTest {

  private static final String KILL = "10s node crash --kind kill --nodes web-0";
  private static final String START = "40s chaos unit start --nodes web-0";
  private static final String PAUSE = "10s node pause --nodes web-0 --duration ";

  @Test
  void aRepairCountsFromWhenRequestsAreServedAgain() throws Exception {
    SmallDrill drill = play(scenario(SHOP + USERS, KILL), START, 90);

    assertThat(drill.resolution().medal()).isEqualTo(Medal.GOLD);
    assertThat(drill.resolution().value()).isBetween(30.0, 35.0);
    assertThat(drill.outcome().mitigateSeconds()).isBetween(25.0, 35.0);
    assertThat(drill.outcome().isResolved()).isTrue();
    assertThat(drill.monitor().scoring().affectedNanos().orElseThrow())
        .isBetween(10 * SECOND, 13 * SECOND);
    assertThat(drill.monitor().impactAt(35 * SECOND).orElseThrow())
        .extracting(UserImpact::level, UserImpact::seconds)
        .containsExactly(UserImpact.Level.MAJOR, 25);
  }

  @Test
  void anUnresolvedDrillSaysWhatRemains() throws Exception {
    SmallDrill drill = play(scenario(SHOP + USERS, KILL), "11s claim crash web-0", 30);

    assertThat(drill.score().medal()).isEqualTo(Medal.FAIL);
    assertThat(drill.resolution().evidence())
        .contains("unresolved 20s after", "in the last 30 s failed", "web-0 is not running");
    assertThat(drill.outcome().isResolved()).isFalse();
    assertThat(drill.outcome().figures())
        .extracting(DrillOutcome.Figure::value)
        .containsExactly("recovery", "not mitigated", "not resolved");
  }

  @Test
  void aRecoveryMustHoldForThirtySeconds() throws Exception {
    Scenario scenario = scenario(SHOP, PAUSE + "4500ms");

    assertThat(play(scenario, "", 44).outcome().remaining())
        .containsExactly("the cluster had been healthy for less than 30 s");
    assertThat(play(scenario, "", 45).outcome().figures())
        .extracting(DrillOutcome.Figure::value)
        .containsExactly(
            "detection (every fault heals alone)", "requests were served throughout", "5s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          599500ms | ''                                    | NONE | heals without intervention
          600500ms | ''                                    | FAIL | recovered by itself after 10m1s
          620s     | 620s chaos unit restart --nodes web-0 | FAIL | no action shortened that
          620s     | 20s chaos unit restart --nodes web-0  | GOLD | resolved
          60s      | 20s chaos unit restart --nodes web-0  | NONE | heals without intervention
          60s      | 20s chaos unit stop --nodes search-0  | FAIL | search-0 is not running
          """)
  void aMedalNeedsAFasterRecoveryThanWithoutAResponse(
      String duration, String script, Medal medal, String evidence) throws Exception {
    Grade resolution = play(scenario(SHOP, PAUSE + duration), script, 700).resolution();

    assertThat(resolution.medal()).isEqualTo(medal);
    assertThat(resolution.evidence()).contains(evidence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10s node pause --nodes web-0 --duration 5s | 12s | ''                                 | NONE
          10s node pause --nodes web-0               | 12s | ''                                 | FAIL
          10s service fail --service web             | 12s | ''                                 | FAIL
          10s node crash --kind kill --nodes web-0   | 60s | 15s chaos unit start --nodes web-0 | GOLD
          10s node crash --kind kill --nodes web-0   | 40s | 15s chaos unit start --nodes web-0 | GOLD
          10s node crash --kind kill --nodes web-0   | 40s | 45s chaos unit start --nodes web-0 | FAIL
          """)
  void aLastingFaultDoesNotFailOneThatHealsOrHasStayedRepaired(
      String first, String lastingFrom, String script, Medal medal) throws Exception {
    String timeline = first + "; " + lastingFrom + " node pause --nodes search-0";

    assertThat(play(scenario(SHOP + USERS, timeline), script, 70).score().faults())
        .extracting(each -> each.resolution().medal())
        .containsExactly(medal, Medal.FAIL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                 | ''                                      | 300
          10s node pause --nodes web-0 --duration 4500ms     | 11s claim pause web-0                   | 75
          10s node pause --nodes web-0 --duration 4500ms     | 11s claim disk web-0                    | 135
          10s node pause --nodes web-0 --duration 4500ms     | 100s claim pause web-0                  | 101
          10s node pause --nodes web-0 --duration 4500ms     | 100s chaos firewall flush --nodes web-0 | 160
          10s service fail --service web --duration 199500ms | ''                                      | 210
          10s node pause --nodes web-0                       | ''                                      | 1840
          """)
  void aDrillEndsOnceNoMedalCanChange(String timeline, String script, int second) throws Exception {
    assertThat(play(scenario(SHOP, timeline), script, 2000).report().virtualNanos())
        .isEqualTo(second * SECOND);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10s unit stop --nodes web-0                                 | ''                                  | 10
          10s unit stop --nodes search-0                              | ''                                  |
          5s unit stop --nodes search-0; 10s unit stop --nodes web-0  | ''                                  | 10
          5s unit stop --nodes search-0; 10s node pause --nodes web-0 | ''                                  | 10
          5s node pause --nodes search-0; 10s unit stop --nodes web-0 | ''                                  | 5
          20s unit stop --nodes web-0                                 | 4s chaos unit stop --nodes search-0 | 20
          20s unit stop --nodes web-0                                 | 5s chaos unit stop --nodes search-0 |
          20s unit stop --nodes search-0                              | 2s chaos unit stop --nodes web-0    |
          """)
  void aChangeBecomesTheFaultIfNothingElseExplainsFailingRequests(
      String timeline, String script, @Nullable Long startSecond) throws Exception {
    List<HiddenFault> faults =
        play(scenario(SHOP + USERS, timeline), script, 40).monitor().faults();

    assertThat(faults)
        .extracting(each -> each.startNanos() / SECOND)
        .isEqualTo(Stream.ofNullable(startSecond).toList());
  }
}
