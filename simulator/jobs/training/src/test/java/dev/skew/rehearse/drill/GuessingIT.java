package dev.skew.rehearse.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.testkit.Soak;
import dev.skew.training.course.Course;
import dev.skew.training.course.Responder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A script with a fixed list of commands for each alert must rarely win gold or silver. {@code
 * -Dskew.seeds=N} sets the number of seeds, and {@code -Dskew.drill=REGEX} selects drills.
 */
@Tag(Soak.LONG)
class GuessingIT {

  /** These scripts make their claims with their first five commands. */
  private static final Duration CLAIMING = Responder.HUMAN_PACE.multipliedBy(5);

  /** No script acts before the page, so all are paged at the same time. */
  private static final Map<String, Long> PAGED_NANOS = new ConcurrentHashMap<>();

  @Tag("soak")
  @ParameterizedTest
  @ValueSource(strings = {"best-guess.sh", "no-diagnosis.sh"})
  void aScriptForEveryAlertWinsGoldOrSilverInAtMostATenthOfItsPlays(String file) {
    List<RunRequest> plays = plays(System.getProperty("skew.drill", ".*"));
    assertThat(plays).as("plays that skew.drill selects").isNotEmpty();

    assertRare(wins(file, plays));
  }

  private static void assertRare(List<Win> wins) {
    assertThat(wins).hasSizeLessThanOrEqualTo(allowedWins());

    assertThat(wins).filteredOn(Win::isInShop).hasSizeLessThanOrEqualTo(shopPlays().size() / 10);
  }

  @Tag("soak")
  @ParameterizedTest
  @ValueSource(strings = {"blind-reapply.sh", "undo-latest.sh"})
  void aScriptForTheShopWinsGoldOrSilverInAtMostATenthOfItsPlays(String file) {
    List<RunRequest> shop = shopPlays();
    assertThat(shop).isNotEmpty();

    assertRare(wins(file, shop));
  }

  /** A gold or silver medal. */
  private record Win(String play, Medal medal, boolean isInShop) {}

  private static List<Win> wins(String file, List<RunRequest> plays) {
    Responder responder = responder(file);
    List<Win> wins = plays.parallelStream().flatMap(play -> win(responder, play).stream()).toList();
    System.out.printf("%s won %d of %d plays: %s%n", file, wins.size(), plays.size(), wins);
    return wins;
  }

  /** The first seed of a shop drill is always played to its end, which checks the shortcut. */
  private static Optional<Win> win(Responder responder, RunRequest play) {

    boolean mayWin = mayWin(responder, play);
    if (!mayWin && !(isInShop(play) && play.seed() == 1)) {
      return Optional.empty();
    }
    Medal medal = responder.play(play).drill().score().medal();
    boolean hasWon = medal.compareTo(Medal.SILVER) <= 0;
    assertThat(mayWin || !hasWon).as("the claims in %s allow its medal", name(play)).isTrue();
    return hasWon ? Optional.of(new Win(name(play), medal, isInShop(play))) : Optional.empty();
  }

  /** A wrong claim is final, so these plays end early. */
  @Test
  void theEarliestRecentChangeIsNotTheCause() {
    Responder responder = responder("blind-reapply.sh");

    assertThat(Course.standard().drills())
        .filteredOn(drill -> drill.name().matches("checkout-errors|slow-pages"))
        .hasSize(2)
        .flatMap(
            drill ->
                List.of(RunRequest.of(drill.scenario(), 11), RunRequest.of(drill.scenario(), 12)))
        .noneMatch(play -> mayWin(responder, play));
  }

  private static List<RunRequest> shopPlays() {
    return plays(".*").stream().filter(GuessingIT::isInShop).toList();
  }

  private static boolean isInShop(RunRequest play) {
    return play.scenario().drill().orElseThrow().briefing().contains("shop.example.com");
  }

  private static String name(RunRequest play) {
    return play.scenario().name() + " " + play.seed();
  }

  private static Responder responder(String file) {
    return Responder.read(file, BundledText.read(Course.class, file));
  }

  @Test
  void theLimitAllowsOneGuessableDrillButNotAGuessableCourse() {
    assertRare(winsOfEveryPlay("member-down", Medal.GOLD));
    assertRare(winsOfEveryPlay("slow-pages", Medal.SILVER));

    List<Win> fiveDrills =
        winsOfEveryPlay("member-down|no-leader|slow-reads|stale-reads|wal-grows", Medal.GOLD);
    List<Win> twoInTheShop = winsOfEveryPlay("slow-pages|cart-errors", Medal.SILVER);
    assertThatThrownBy(() -> assertRare(fiveDrills)).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> assertRare(twoInTheShop)).isInstanceOf(AssertionError.class);
  }

  /** The limits would also hold if the shortcut discarded every play. */
  @Test
  void aLuckyGuessCountsAsAWin() {
    Scenario drill = Course.standard().find("member-down").orElseThrow().scenario();
    RunRequest crash = RunRequest.of(drill, 3);
    RunRequest pause = RunRequest.of(drill, 1);

    assertThat(wins("best-guess.sh", List.of(crash, pause)))
        .containsExactly(new Win(name(crash), Medal.GOLD, false));
  }

  private static List<Win> winsOfEveryPlay(String drills, Medal medal) {
    List<RunRequest> plays = plays(drills);
    assertThat(plays).isNotEmpty();
    return plays.stream().map(play -> new Win(name(play), medal, isInShop(play))).toList();
  }

  /** The limit is for the whole course. A selection fails only if it alone exceeds that limit. */
  private static int allowedWins() {
    return plays(".*").size() / 10;
  }

  private static List<RunRequest> plays(String drills) {
    return Course.standard().drills().stream()
        .filter(drill -> drill.name().matches(drills))
        .flatMap(
            drill ->
                LongStream.rangeClosed(1, Long.getLong("skew.seeds", 10))
                    .mapToObj(seed -> RunRequest.of(drill.scenario(), seed)))
        .toList();
  }

  /** Most plays need not run to their end: silver needs a complete diagnosis. */
  private static boolean mayWin(Responder responder, RunRequest play) {
    long untilNanos = pagedNanos(play) + CLAIMING.toNanos() + SimTime.SECOND;
    PlayedDrill early =
        responder
            .play(
                new RunRequest(
                    play.scenario(), play.seed(), List.of(), OptionalLong.of(untilNanos)))
            .drill();
    List<HiddenFault> faults = early.monitor().faults();
    return early.log().claims().stream()
        .anyMatch(claim -> faults.get(0).isDiagnosedBy(claim, faults));
  }

  private static long pagedNanos(RunRequest play) {
    Long known = PAGED_NANOS.get(name(play));
    if (known != null) {
      return known;
    }
    AlertingConfig alerting = AlertingConfig.of(play.scenario().builtInRules());
    try (DrillSession session = new DrillSession(play, alerting, RunListener.NONE)) {
      assertThat(Responder.awaitPage(session, play.scenario(), alerting))
          .as(name(play))
          .isPresent();
      PAGED_NANOS.put(name(play), session.nowNanos());
      return session.nowNanos();
    }
  }
}
