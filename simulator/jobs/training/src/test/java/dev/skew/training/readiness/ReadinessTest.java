package dev.skew.training.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Skill;
import dev.skew.training.course.Skill.Variant;
import dev.skew.training.input.ExampleCourse;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Progress;
import dev.skew.training.readiness.PersonReadiness.Advice;
import dev.skew.training.readiness.PersonReadiness.Entry;
import dev.skew.training.readiness.PersonReadiness.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {

  private static final Instant NOW = Instant.parse("2026-12-31T12:00:00Z");
  private static final CourseDrill DRILL = ExampleCourse.read().drills().get(0);
  private static final Variant STOCK = new Variant(DRILL.name(), "stock");
  private static final Variant PRICING = new Variant(DRILL.name(), "pricing");
  private static final Skill ROLLBACK = new Skill("rollback", "", List.of(STOCK), false);
  private static final Skill TELLING = new Skill("telling", "", List.of(STOCK, PRICING), true);
  private static final String UNAIDED = "'assisted': false";

  private static Course course(Skill... skills) {
    return new Course("", "Course", List.of(DRILL), List.of(), List.of(skills));
  }

  /** A stored gold medal for the cause stock, unless the fields say otherwise. */
  private static Attempt attempt(int daysAgo, String fields) {
    String line =
        "{'id': 'a%d', 'trainee': 'ada', 'drill': 'orders-fail', 'seed': 1, 'cause': 'stock', 'medal': 'gold', 'ended': '%s', %s}"
            .formatted(daysAgo, NOW.minus(Duration.ofDays(daysAgo)), fields);
    return Attempt.read(JsonText.parse(line.replace('\'', '"')));
  }

  private static Progress progress(Attempt... attempts) {
    Progress progress = Progress.none("ada");
    for (Attempt each : attempts) {
      progress = progress.with(each);
    }
    return progress;
  }

  private static PersonReadiness row(Attempt... attempts) {
    return Readiness.of(course(ROLLBACK, TELLING), List.of(progress(attempts)), Set.of("a1"), NOW)
        .people()
        .get(0);
  }

  private static long seedOf(String cause) {
    return LongStream.range(1, 100)
        .filter(seed -> DRILL.scenario().cause(seed).orElseThrow().equals(cause))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'assisted': false, 'updateVerdict': 'counts'       | SHOWN        | SHOWN
          'assisted': false, 'medal': 'bronze', 'harm': []   | SHOWN        | NO_UPDATE
          'assisted': true, 'toldUsers': true                | ASSISTED     | ASSISTED
          'assisted': false, 'toldUsers': true, 'team': true | TEAM         | TEAM
          'assisted': false, 'toldUsers': true, 'medal': 'fail' | FAILED    | FAILED
          'timeToResolve': 57                                | HELP_UNKNOWN | HELP_UNKNOWN
          'assisted': false, 'cause': 'pricing'              | UNTRIED      | NO_UPDATE
          'assisted': false, 'course': 'another'             | UNTRIED      | UNTRIED
          """)
  void onlyASoloUnaidedPassShowsASkill(String fields, Status rollback, Status telling) {
    assertThat(row(attempt(1, fields)).skills())
        .map(Standing::status)
        .containsExactly(rollback, telling);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'medal': 'silver', 'harm': ['1 needless change'], 'updateVerdict': 'counts' | HARMFUL | HARMFUL | Harm: 1 needless change.
          'medal': 'silver', 'harm': ['lost writes'], 'updateVerdict': 'wrong-impact' | HARMFUL | HARMFUL | disagreed with the measured one. Harm: lost writes.
          'harm': [], 'toldUsers': true, 'updateVerdict': 'wrong-impact' | SHOWN | BAD_UPDATE | disagreed with the measured one
          'harm': [], 'toldUsers': true, 'updateVerdict': 'late'         | SHOWN | BAD_UPDATE | after the recovery
          'harm': [], 'updateVerdict': 'incomplete'                      | SHOWN | NO_UPDATE  | lacked the impact
          """)
  void aPassSaysWhyItShowsNoSkill(String fields, Status rollback, Status telling, String reason) {
    Attempt attempt = attempt(1, UNAIDED + ", " + fields);
    PersonReadiness row = row(attempt);

    assertThat(row.skills()).map(Standing::status).containsExactly(rollback, telling);
    assertThat(row.skills().get(1).reason()).contains(reason);
    assertThat(row.attempts().get(0).reason()).isEqualTo(row.skills().get(1).reason());
    assertThat(Attempt.read(JsonText.tree(attempt::writeTo))).isEqualTo(attempt);
  }

  @ParameterizedTest
  @CsvSource({
    "gold, true, SHOWN, UPDATE_UNKNOWN",
    "gold, false, SHOWN, NO_UPDATE",
    "silver, true, HARM_UNKNOWN, UPDATE_UNKNOWN",
    "bronze, false, HARM_UNKNOWN, NO_UPDATE"
  })
  void anOlderRecordShowsOnlyWhatItProves(
      String medal, boolean toldUsers, Status rollback, Status telling) {
    Attempt old =
        attempt(1, UNAIDED + ", 'medal': '%s', 'toldUsers': %s".formatted(medal, toldUsers));

    assertThat(row(old).skills()).map(Standing::status).containsExactly(rollback, telling);
    assertThat(row(old).skills()).allMatch(each -> each.tally().passes() == 1);
    assertThat(JsonText.object(old::writeTo)).contains(medal).doesNotContain("harm", "Verdict");
  }

  @Test
  void onlyThePassesThatShowASkillAddToItsMedals() {
    String clean = UNAIDED + ", 'harm': [], 'updateVerdict': 'counts'";
    PersonReadiness row =
        row(
            attempt(200, UNAIDED + ", 'medal': 'silver', 'harm': ['lost writes']"),
            attempt(9, clean + ", 'medal': 'bronze'"),
            attempt(5, clean + ", 'cause': 'pricing'"),
            attempt(3, clean),
            attempt(1, clean + ", 'medal': 'fail'"));

    assertThat(row.skills())
        .map(Standing::tally)
        .containsExactly(new Tally(0, 0, 1, 3, 4), new Tally(1, 0, 1, 4, 5));
    assertThat(row.skills().get(1).tally().medals()).isEqualTo("1 gold, 1 bronze");
  }

  @Test
  void theExamShowsOnlyTheSkillsOfItsFaults() {
    Progress passed = progress(attempt(1, UNAIDED + ", 'drill': 'final-exam', 'cause': 'qdisc'"));

    PersonReadiness row =
        Readiness.of(Course.standard(), List.of(passed), Set.of(), NOW).people().get(0);

    assertThat(row.attempts().get(0).shows()).containsExactly("quorum", "clocks");
  }

  @Test
  void anyEarlierSightOfTheVariantMakesAPassARepeat() {
    String abandoned = "'abandoned': true, 'medal': 'fail', 'cause': '', 'seed': ";
    for (String earlier :
        List.of(
            "'team': true",
            "'assisted': true",
            "'medal': 'fail'",
            "'timeToResolve': 9",
            "'practice': true, 'medal': 'fail'",
            abandoned + seedOf("stock"))) {
      assertThat(row(attempt(5, earlier), attempt(1, UNAIDED)).skills().get(0).status())
          .as(earlier)
          .isEqualTo(Status.REPEAT);
    }
    assertThat(row(attempt(5, abandoned + seedOf("pricing")), attempt(1, UNAIDED)).shown()).isOne();
  }

  @Test
  void practiceIsNoResult() {
    Attempt practice = Attempt.practice("ada", "", new Assignment(DRILL, seedOf("stock")));

    assertThat(Attempt.read(JsonText.tree(practice::writeTo))).isEqualTo(practice);
    assertThat(progress(practice).results()).isEmpty();
    assertThat(progress(practice).latestByCause(DRILL.scenario())).containsOnlyKeys("stock");
    assertThat(row(practice).attempts()).isEmpty();
    assertThat(row(practice).skills()).map(Standing::status).containsOnly(Status.UNTRIED);
  }

  @Test
  void oneAttemptAtAnExamShowsAllItsCauses() {
    String exam = "'drill': 'final-exam', 'assisted': %s, 'cause': '%s'";
    Progress retake =
        progress(
            attempt(2, exam.formatted(true, "firewall")),
            attempt(1, exam.formatted(false, "qdisc")));

    PersonReadiness row =
        Readiness.of(Course.standard(), List.of(retake), Set.of(), NOW).people().get(0);

    assertThat(row.attempts().get(0).status()).isEqualTo(Status.REPEAT);
  }

  @Test
  void aVariantIsNewAgainNinetyDaysAfterItWasLastSeen() {
    Attempt pass = attempt(1, UNAIDED);

    assertThat(row(attempt(91, "'team': true"), pass).shown()).isOne();
    assertThat(row(attempt(90, "'team': true"), pass).shown()).isZero();
    assertThat(row(attempt(200, "'team': true"), attempt(30, "'team': true"), pass).shown())
        .isZero();
    assertThat(row(attempt(0, "'team': true")).next())
        .map(Advice::skill)
        .containsExactly("telling", "rollback");
    assertThat(row(attempt(0, "'team': true")).next().get(1).reason()).contains("on 2027-03-31");
  }

  @Test
  void aSkillStaysShownAfterAFailureAndFallsDueAfterNinetyDays() {
    PersonReadiness recent = row(attempt(89, UNAIDED), attempt(1, "'medal': 'fail'"));
    PersonReadiness lapsed = row(attempt(90, UNAIDED));

    assertThat(recent.skills().get(0).words()).isEqualTo("shown 2026-10-03");
    assertThat(recent.skills().get(0).lastPracticed()).isEqualTo("2026-12-30T12:00:00Z");
    assertThat(recent.next()).map(Advice::skill).containsExactly("telling");
    assertThat(recent.attempts()).map(Entry::sandbox).containsExactly("a1", "");
    assertThat(lapsed.skills().get(0).status()).isEqualTo(Status.DUE);
    assertThat(lapsed.next())
        .last()
        .isEqualTo(
            new Advice(
                "rollback", "orders-fail", "Last shown 90 days ago. Not practiced for 90 days."));
  }

  @Test
  void someoneWithAllSkillsPracticesTheOneShownLongestAgo() {
    PersonReadiness row =
        row(
            attempt(9, UNAIDED + ", 'cause': 'pricing', 'updateVerdict': 'counts'"),
            attempt(2, UNAIDED));

    assertThat(row.shown()).isEqualTo(2);
    assertThat(row.next()).map(Advice::skill).containsExactly("telling");
  }

  @Test
  void aFreshSeedAvoidsTheCauseOfAnAbandonedAttemptAndPrefersAForgottenOne() {
    Attempt abandoned = Attempt.abandoned("id", "ada", "", DRILL.name(), seedOf("stock"));
    Attempt old = attempt(3650, "'cause': 'pricing'");

    for (int i = 0; i < 20; i++) {
      for (Progress each : List.of(progress(abandoned), progress(old, abandoned))) {
        assertThat(DRILL.scenario().cause(each.freshSeed(DRILL.scenario()))).contains("pricing");
      }
    }
  }

  @Test
  void aResultWithHelpNeverRanksAboveASoloPass() {
    Attempt team = attempt(4, "'team': true");
    Attempt assisted = attempt(3, "'assisted': true, 'medal': 'silver'");
    Attempt failed = attempt(2, UNAIDED + ", 'medal': 'fail'");
    Attempt solo = attempt(1, UNAIDED + ", 'medal': 'bronze'");

    assertThat(
            List.of(
                progress(team, failed), progress(team, assisted), progress(solo, assisted, team)))
        .map(each -> each.results().get(0).best().result())
        .containsExactly("gold (team)", "silver (assisted)", "bronze");
  }

  @Test
  void withoutSkillsEachDrillStandsForOne() {
    Readiness report =
        Readiness.of(course(), List.of(progress(attempt(1, UNAIDED))), Set.of(), NOW);

    assertThat(report.namesSkills()).isFalse();
    assertThat(report.people().get(0).attempts().get(0).shows()).containsExactly("orders-fail");
  }

  @Test
  void bothExportsHaveTheNoticeAndKeepTextAsText() {
    Skill formula = new Skill("=SUM(1,\"2\")", "", List.of(STOCK), false);
    Readiness report =
        Readiness.of(
            course(formula),
            List.of(progress(attempt(1, UNAIDED)), Progress.none("-2")),
            Set.of("a1"),
            NOW);
    String json = JsonText.object(report::writeTo);

    assertThat(Readiness.read(JsonText.parse(json))).isEqualTo(report);
    assertThat(json).contains("not a certificate").doesNotContain("pricing");
    assertThat(report.csv().lines().skip(1))
        .allMatch(line -> line.contains("not a certificate.\","))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("'-2,\"'=SUM(1,\"\"2\"\")\",untried,,"),
            line ->
                assertThat(line)
                    .contains(",shown,2026-12-30,orders-fail,gold,a1,")
                    .endsWith(",1,0,0,1,1,"));
  }

  @Test
  void everyBuiltInDrillCanShowASkillBesidesCommunication() {
    Course course = Course.standard();

    assertThat(course.skills())
        .map(Skill::name)
        .contains("triage", "rollback", "failover", "quorum", "clocks", "communication");
    assertThat(
            course.skills().stream()
                .filter(each -> !each.needsStatusUpdate())
                .flatMap(each -> each.drills().stream()))
        .containsAll(course.drills().stream().map(CourseDrill::name).toList());
  }
}
