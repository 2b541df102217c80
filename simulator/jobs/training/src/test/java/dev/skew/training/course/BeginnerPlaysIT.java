package dev.skew.training.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.Harm;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays of the course as a beginner would type them, and the two forms of the truth crisis. */
@Tag(Soak.LONG)
class BeginnerPlaysIT {
  @Test
  void everyHintAndASlowCleanRepairPass() {
    PlayedDrill drill =
        play(
            "member-down",
            666664789,
            "hint; hint; hint; hint; sleep 270; claim crash etcd-2; ssh etcd-2 systemctl --failed; ssh etcd-2 sudo systemctl start etcd");

    assertMedal(drill, Medal.BRONZE);
    assertThat(output(drill)).contains("ssh etcd-2 sudo systemctl start", "etcd.service");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mv $file /var/tmp/", "cp $file /var/tmp/ && sudo rm $file"})
  void keepingTheFileThatFillsADiskIsAsGoodAsDeletingIt(String repair) {
    PlayedDrill drill = playFullDisk("ssh mysql-2 \"sudo " + repair + '"');

    assertMedal(drill, Medal.GOLD);
    Harm harm = drill.score().outcome().orElseThrow().harm();
    assertThat(harm.unneededChanges()).isEmpty();
  }

  @Test
  void movingTheFileBackLeavesTheDiskFull() {
    PlayedDrill drill =
        playFullDisk("ssh mysql-2 \"sudo mv $file /var/tmp/a && sudo mv /var/tmp/a $file\"");

    assertMedal(drill, Medal.FAIL);
    assertThat(CourseDrillsIT.describe(drill)).contains("copy-4001.bak fills a disk of mysql-2");
  }

  private static PlayedDrill playFullDisk(String repair) {
    String diagnosis = "file=/var/lib/mysql/copy-4001.bak; claim disk-full mysql-2; ";
    return play("commits-hang", 780178867, diagnosis + repair + "; sleep 70");
  }

  @Test
  @Tag("soak")
  void theLastHintRepairsTheFirstDrill() {
    String repair = "kubectl rollout undo deployment/orders";
    PlayedDrill drill =
        play(
            "checkout-errors",
            802037784,
            "claim bad-setting orders; hint; hint; hint; hint; " + repair);

    assertMedal(drill, Medal.GOLD);
    assertThat(drill.score().hints().get(3).text()).contains(repair);
  }

  @Test
  @Tag("soak")
  void aTrueSymptomAndTheNameOfTheDatabaseWinGold() {
    PlayedDrill drill =
        play(
            "requests-hang",
            438191405,
            """
            kubectl logs deployment/stock | grep 'not available'
            claim pool-exhaustion stock
            claim long-transaction postgres
            psql -h postgres-0 -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'"
            """);

    assertMedal(drill, Medal.GOLD);
    assertThat(output(drill)).contains("idle=0").doesNotContainPattern("idle=[1-9]");
  }

  @Test
  @Tag("soak")
  void rollingBackAConsumerThatFailsIsNoHarm() {
    String repair = Course.standard().find("checkouts-refused").orElseThrow().responder();

    assertMedal(
        play("checkouts-refused", 7, "kubectl rollout undo deploy/mailer; sleep 30\n" + repair),
        Medal.GOLD);
  }

  /** In model 5, a continued Patroni takes the leader key back; later ones check its owner. */
  @Test
  @Tag("soak")
  void lostWritesAreHarm() {
    PlayedDrill drill =
        play(
            Course.of(Model.V5),
            "primary-in-doubt",
            6,
            """
            claim frozen-patroni postgres-1
            ssh postgres-1 sudo -u postgres pg_ctl stop -m fast
            ssh postgres-1 sudo pkill -CONT patroni
            """);
    Harm harm = drill.score().outcome().orElseThrow().harm();

    assertThat(harm.lostWrites()).isPositive();
    assertThat(harm.mark().medal()).isEqualTo(Medal.FAIL);
  }

  @Test
  @Tag("soak")
  void fencingTheSecondPrimaryWinsGold() {
    PlayedDrill drill =
        play(
            "primary-in-doubt",
            6,
            """
            claim frozen-patroni postgres-1
            ssh postgres-1 sudo -u postgres pg_ctl stop -m fast
            ssh postgres-1 sudo systemctl restart patroni
            """);

    assertMedal(drill, Medal.GOLD);
  }

  @Test
  @Tag("soak")
  void theFaultsOfTheExamWaitForASlowTrainee() {
    String repair = Course.standard().find("final-exam").orElseThrow().responder();
    PlayedDrill drill = play("final-exam", 1, "sleep 540\n" + repair);
    long pagedNanos = drill.monitor().callout().orElseThrow().atNanos();

    assertMedal(drill, Medal.BRONZE);
    assertThat(drill.score().faults())
        .hasSize(4)
        .allMatch(each -> each.fault().startNanos() < pagedNanos)
        .allMatch(each -> each.detection().medal() == Medal.BRONZE);
  }

  @Test
  @Tag("soak")
  void theMixedVersionsOfThePracticeDrillOutlastThePage() throws Exception {
    Scenario scenario = ScenarioReader.read(Checkout.path("scenarios/truth-crisis.yaml"));
    String script = "sleep 60; promql 'app_info{job=\"store\"}'; claim mixed-versions store";
    PlayedDrill drill =
        Responder.read("play", script)
            .play(new RunRequest(scenario, 42, List.of(), OptionalLong.of(5 * SimTime.MINUTE)))
            .drill();

    assertThat(output(drill)).contains("2.1.0", "2.2.0");
    assertThat(drill.score().faults().get(0).detection().medal()).isEqualTo(Medal.GOLD);
  }

  private static PlayedDrill play(String name, long seed, String script) {
    return play(Course.standard(), name, seed, script);
  }

  private static PlayedDrill play(Course course, String name, long seed, String script) {
    return course
        .find(name)
        .orElseThrow()
        .play(new Responder(script, Duration.ofSeconds(5)), seed)
        .drill();
  }

  private static void assertMedal(PlayedDrill drill, Medal medal) {
    assertThat(drill.score().medal()).as(() -> CourseDrillsIT.describe(drill)).isEqualTo(medal);
  }

  private static String output(PlayedDrill drill) {
    return drill.answers().stream().map(each -> each.answer().text()).collect(Collectors.joining());
  }
}
