package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static dev.skew.rehearse.drill.SmallDrill.ETCD;
import static dev.skew.rehearse.drill.SmallDrill.SHOP;
import static dev.skew.rehearse.drill.SmallDrill.USERS;
import static dev.skew.rehearse.drill.SmallDrill.play;
import static dev.skew.rehearse.drill.SmallDrill.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.FaultEnding.Kind;
import dev.skew.training.review.Lead;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What becomes of each fault in a drill that has several. */
class FaultEndingTest {

  private static final String TWO_CRASHES =
      "10s node crash --kind kill --nodes web-0; 12s node crash --kind kill --nodes search-0";
  private static final String LOAD_AND_SETTING =
      "10s workload --factor 2; 60s service configure --service web --set ORDERS_TIMEOUT=1ms";
  private static final String SHORT_TIMEOUT =
      "10s service configure --service web --set ORDERS_TIMEOUT=1ms";
  private static final String ROLL_BACK = "20s chaos service rollback --service web";
  private static final String EAGER_RETRIES =
      """
      topology: { nodes: [{ role: service, service: web }, { role: service, service: orders }] }
      services:
        graph: [{ name: web }, { name: orders, concurrency: 1, work: 100ms }]
        edges: [{ from: web, to: orders, timeout: 900ms, retry: { attempts: 5, base: 0s } }]
      workloads: [{ name: users, target: services, open: { rate: 3/s } }]
      """;
  private static final String START_WEB = "20s chaos unit start --nodes web-0";
  private static final String START_SEARCH = "60s chaos unit start --nodes search-0";

  private static Score score(String system, String timeline, String script, int seconds)
      throws DrillInputException {
    return play(scenario(system, timeline), script, seconds).score();
  }

  private static List<Kind> endings(Score score) {
    return score.faults().stream().map(each -> each.ending().kind()).toList();
  }

  private static Lead lead(Score score) {
    return Lead.of(score, Optional.empty());
  }

  @Test
  void eachFaultOfAPassHasItsOwnTime() throws Exception {
    Score score = score(SHOP + USERS, TWO_CRASHES, START_WEB + "; " + START_SEARCH, 120);

    assertThat(endings(score)).containsExactly(Kind.REPAIRED, Kind.REPAIRED);
    assertThat(score.faults().get(0).fault().resolvedNanos()).isBetween(20 * SECOND, 25 * SECOND);
    assertThat(score.faults().get(1).fault().resolvedNanos()).isBetween(60 * SECOND, 65 * SECOND);
  }

  @Test
  void aFaultThatRemainsFailsTheDrillButNotTheRepairedFault() throws Exception {
    String claims = "13s claim crash web-0; 14s claim crash search-0; ";

    Score score = score(SHOP + USERS, TWO_CRASHES, claims + START_WEB, 90);

    assertThat(score.medal()).isEqualTo(Medal.FAIL);
    assertThat(endings(score)).containsExactly(Kind.REPAIRED, Kind.UNRESOLVED);
    assertThat(score.faults().get(1).ending().remaining())
        .containsExactly("search-0 is not running");
    assertThat(lead(score).summary()).startsWith("2 faults: 2 detected, 1 resolved (crash at 0:2");
    assertThat(lead(score).advice().text()).startsWith("Repair crash on search-0: ");
    assertThat(lead(score).moreAdvice()).noneMatch(each -> each.text().contains("web-0"));
  }

  @Test
  void eachUnresolvedFaultNamesOnlyWhatRemainsOfIt() throws Exception {
    assertThat(score(SHOP, TWO_CRASHES, "", 30).faults())
        .map(each -> each.ending().remaining())
        .containsExactly(List.of("web-0 is not running"), List.of("search-0 is not running"));
  }

  @Test
  void aStoredScoreHasTheSameLead() throws Exception {
    Score score = score(SHOP, TWO_CRASHES, START_WEB, 60);

    Score stored = ScoreReader.read(JsonText.object(json -> ScoreJson.write(json, score)));

    assertThat(lead(stored)).isEqualTo(lead(score));
  }

  @Test
  void aFrozenModelResolvesAllFaultsTogether() throws Exception {
    Score score = score("model: 6\n" + SHOP, TWO_CRASHES, START_WEB, 90);

    assertThat(endings(score)).containsExactly(Kind.UNRESOLVED, Kind.UNRESOLVED);
  }

  @Test
  void aFaultThatCameBackIsNotRepaired() throws Exception {
    String script = START_WEB + "; " + START_SEARCH + "; 70s chaos unit stop --nodes web-0";

    assertThat(endings(score(SHOP, TWO_CRASHES, script, 120)))
        .containsExactly(Kind.UNRESOLVED, Kind.REPAIRED);
  }

  @Test
  void aFaultThatEndsByItselfIsNoRepair() throws Exception {
    String faults = "10s node pause --nodes web-0 --duration 620s; 12s node pause --nodes search-0";

    Score score = score(SHOP, faults, "20s chaos unit restart --nodes search-0", 700);

    assertThat(endings(score)).containsExactly(Kind.HEALED, Kind.REPAIRED);
    assertThat(score.faults().get(0).resolution().medal()).isEqualTo(Medal.FAIL);
    assertThat(lead(score).summary())
        .contains("1 resolved (pause at 0:2", "1 healed without intervention");
  }

  @Test
  void aLoadThatLastsIsToleratedAndNotHealed() throws Exception {
    Score score = score(SHOP + USERS, LOAD_AND_SETTING, "", 100);

    assertThat(endings(score)).containsExactly(Kind.TOLERATED, Kind.UNRESOLVED);
    assertThat(score.faults().get(0).resolution().medal()).isEqualTo(Medal.NONE);
    assertThat(lead(score).summary()).endsWith("0 resolved, 1 tolerated.");
    assertThat(score.faults().get(1).ending().repair()).startsWith("roll it back");
  }

  @Test
  void aLoadWithADurationHeals() throws Exception {
    String load = "10s workload --factor 2 --duration 10s";

    assertThat(endings(score(SHOP + USERS, load, "", 100))).containsExactly(Kind.HEALED);
  }

  @Test
  void theAdviceOnAStormThatOutlastsARollbackIsAboutRetries() throws Exception {
    Score score = score(EAGER_RETRIES, SHORT_TIMEOUT, ROLL_BACK, 100);
    Score repaired =
        score(
            EAGER_RETRIES, SHORT_TIMEOUT, ROLL_BACK + "; 30s chaos service retries --count 0", 100);

    assertThat(endings(score)).containsExactly(Kind.UNRESOLVED);
    assertThat(score.faults().get(0).ending().repair())
        .contains("reduce the retries")
        .doesNotContain("roll it back");
    assertThat(endings(repaired)).containsExactly(Kind.REPAIRED);
  }

  @Test
  void retriesAreNotBlamedForAServerThatTheResponderHasStopped() throws Exception {
    String script = ROLL_BACK + "; 21s chaos unit stop --nodes orders-0";

    Score score = score(SHOP + USERS, SHORT_TIMEOUT, script, 100);

    assertThat(score.faults().get(0).ending().repair()).isEmpty();
    assertThat(score.faults().get(0).ending().remaining()).contains("orders-0 is not running");
  }

  @Test
  void aWrongClockIsNotRepairedByALossOfPowerThatHidesIt() throws Exception {
    String faults = "10s time jump --by 1h --nodes etcd-1; 20s node crash --nodes etcd-1";

    Score score = score(ETCD, faults, "", 90);

    assertThat(score.faults()).noneMatch(each -> each.fault().isResolved());
  }

  @Test
  void aMitigationThatOnlyMasksAFaultIsNoRepair() throws Exception {
    String faults = "10s service fail --service payments; 12s node pause --nodes search-0";
    String script = "20s chaos unit restart --nodes search-0; 70s chaos service admit --share 0%";

    Score score = score(SHOP + USERS, faults, script, 150);

    assertThat(endings(score)).containsExactly(Kind.UNRESOLVED, Kind.REPAIRED);
  }

  @Test
  void aSystemThatIsLeftBrokenFailsAlthoughEveryCauseIsGone() throws Exception {
    String claims = "13s claim crash web-0; 14s claim crash search-0; ";
    String script =
        claims + START_WEB + "; " + START_SEARCH + "; 100s chaos unit stop --nodes orders-0";

    Score score = score(SHOP, TWO_CRASHES, script, 150);

    assertThat(score.faults())
        .map(each -> each.resolution().medal())
        .containsExactly(Medal.GOLD, Medal.FAIL);
    assertThat(lead(score).advice().text())
        .isEqualTo("Finish the repair. At the end, orders-0 is not running.");
  }
}
