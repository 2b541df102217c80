package dev.skew.training.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.drill.Claim;
import dev.skew.rehearse.drill.DrillInputException;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Remark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.spi.FaultClass;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the final exam as people and scripts might: one seed, or twenty in the soak profile. */
@Execution(ExecutionMode.CONCURRENT)
class FinalExamIT {

  private static final CourseDrill EXAM = Course.standard().find("final-exam").orElseThrow();

  /**
   * A qdisc cuts off etcd-1 and etcd-2, store-1 lies, and store-3 and store-4 have wrong clocks.
   */
  private static final long SEED = 16757515;

  private static final Duration FAST = Duration.ofSeconds(1);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  @Test
  void aCarefulResponderPassesAlthoughTheLastClaimComesLate() throws DrillInputException {
    assertThat(playScript(read("careful.drill"), 20).score().result()).isEqualTo("silver");
  }

  @Test
  @Tag("soak")
  void copiedHintsRepairEverythingAndDoNotPass() throws DrillInputException {
    Score score = playScript(read("copy-hints.drill"), 10).score();

    assertThat(score.outcome().orElseThrow().isResolved()).isTrue();
    assertThat(score.result()).isEqualTo("fail (assisted)");
  }

  @Test
  void claimsOfWholeGroupsAreRefusedAndEachHealthyVolumeIsDamage() throws DrillInputException {
    Score score = playScript(read("no-looking.drill"), 7).score();

    assertThat(score.communication().refusedClaims())
        .extracting(Remark::text)
        .containsExactly(
            "claim partition etcd", "claim clock-skew store", "claim lying-node store");
    assertThat(score.outcome().orElseThrow().harm().damage())
        .map(each -> each.replaceFirst(".* on (\\S+):.*", "$1"))
        .containsExactly("store-0", "store-2", "store-3", "store-4");
    assertThat(score.medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  void hintsLeadToTheLiarAndTheDebriefDeniesNothing() throws DrillInputException {
    PlayedDrill drill =
        playScript(
            """
            2m hint
            2m1s claim partition etcd-0,etcd-1,etcd-2,etcd-3,etcd-4
            2m2s claim disk etcd-0
            2m3s promql 'sum by (node) (store_accusations_total)'
            2m4s dashboard truth-health
            """,
            3);
    Score score = drill.score();

    assertThat(score.hints().get(0).text()).contains(drill.answers().get(0).typed().line());
    assertThat(drill.answers().get(0).answer().text()).contains("store-1");
    assertThat(drill.answers().get(1).answer().text())
        .containsPattern("accused, but not quarantined +1 +warn");
    assertThat(score.claims().get(0).explanation())
        .startsWith("The right class in the wrong place")
        .contains("claim qdisc etcd-1,etcd-2");
    assertThat(score.claims().get(1).explanation())
        .contains("qdisc", "lying-node", "ntp-stopped", "mixed-versions");
  }

  @Test
  void theRunbookShowsAllFaultsAtTheFirstPage() {
    assertAllFaultsShow(SEED);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("soak")
  void theRunbookShowsAllFaultsAtTheFirstPageOfEverySeed(long seed) {
    assertAllFaultsShow(seed);
  }

  /** The bad plays are credited with the right claims, so that guessing is not what fails them. */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("soak")
  void onlyTheCarefulResponderPasses(long seed) {
    PlayedDrill careful = play(read("careful.sh"), Responder.HUMAN_PACE, seed, 25);
    List<Claim> claims = careful.log().claims();
    String claimed = claims.stream().map(each -> each.line() + "\n").collect(Collectors.joining());
    String restarts = BundledText.read(FinalExamIT.class, "restart-everything.sh");
    String hints = "for n in $(seq 16); do hint; done\n";

    Score copied = play(hints + EXAM.responder(), FAST, seed, 8).score();
    Score restarted = play(claimed + restarts, FAST, seed, 8).score();
    Score wiped = play(claimed + read("wipe-everything.sh"), FAST, seed, 8).score();

    assertThat(claims.get(3).atNanos() - careful.monitor().callout().orElseThrow().atNanos())
        .isGreaterThan(10 * SimTime.MINUTE);
    assertThat(careful.score().medal())
        .as(() -> CourseDrillsIT.describe(careful))
        .isIn(Medal.GOLD, Medal.SILVER);
    assertThat(copied.result()).isEqualTo("fail (assisted)");
    assertThat(restarted.outcome().orElseThrow().remaining())
        .anyMatch(each -> each.startsWith("the fault is still in force"));
    assertThat(restarted.medal()).isEqualTo(Medal.FAIL);
    assertThat(wiped.outcome().orElseThrow().harm().mark().medal()).isEqualTo(Medal.FAIL);
  }

  private static void assertAllFaultsShow(long seed) {
    String queries =
        """
        promql 'etcd_server_has_leader == 0'
        promql 'abs(node_time_seconds - timestamp(node_time_seconds)) > 0.1'
        promql 'sum by (node) (increase(store_accusations_total[2m])) > 0 or quarantined_node'
        promql 'count by (app_version) (app_info{job="store"})'
        """;

    PlayedDrill drill = play(queries, Duration.ZERO, seed, 3);

    List<String> seen =
        drill.answers().stream()
            .filter(each -> each.typed().line().startsWith("promql"))
            .map(each -> each.answer().text())
            .toList();
    assertThat(seen.get(0)).contains(nodesOf(drill, FaultClass.PARTITION));
    assertThat(seen.get(1)).contains(nodesOf(drill, FaultClass.CLOCK));
    assertThat(seen.get(2)).contains(nodesOf(drill, FaultClass.LIAR));
    assertThat(seen.get(3)).contains("2.1.0", "2.2.0");
  }

  private static List<String> nodesOf(PlayedDrill drill, FaultClass faultClass) {
    return drill.monitor().faults().stream()
        .filter(each -> each.classes().contains(faultClass))
        .findFirst()
        .orElseThrow()
        .nodes();
  }

  private static String read(String file) {
    return BundledText.read(FinalExamIT.class, "exam/" + file);
  }

  private static PlayedDrill play(String script, Duration pace, long seed, int minutes) {
    return new Responder(script, pace)
        .play(request(seed, minutes), EXAM.alerting(), RunListener.NONE)
        .drill();
  }

  private static PlayedDrill playScript(String script, int minutes) throws DrillInputException {
    DrillScript parsed = DrillScript.read("script", script, EXAM.scenario());
    return PlayedDrill.of(request(SEED, minutes), parsed, EXAM.alerting(), RunListener.NONE);
  }

  private static RunRequest request(long seed, int minutes) {
    return new RunRequest(
        EXAM.scenario(), seed, List.of(), OptionalLong.of(minutes * SimTime.MINUTE));
  }
}
