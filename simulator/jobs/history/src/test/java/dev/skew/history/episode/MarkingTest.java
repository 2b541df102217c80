package dev.skew.history.episode;

import static dev.skew.history.PressHistory.DAY;
import static dev.skew.history.PressHistory.INCIDENTS;
import static dev.skew.history.PressHistory.isIn;
import static dev.skew.history.PressHistory.isIncident;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.PressHistory;
import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.RuleResult;
import dev.skew.history.threshold.Studies;
import dev.skew.judge.evidence.Episode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarkingTest {

  /** The first incident is from minute 2,280 to 2,325. */
  private static final int START = DAY + 840;

  private List<String> incidents = INCIDENTS.subList(0, 1);
  private List<Answer> answers = List.of();

  private Backtest backtest(PressHistory history) throws BadFileException {
    return Studies.backtest(Studies.rules("alert: A, expr: x > 100"), history.request(incidents));
  }

  private RuleMarks marks(PressHistory history) throws BadFileException {
    Backtest backtest = backtest(history);
    return new Marking(backtest, answers, false).of(backtest.results().get(0));
  }

  private RuleMarks marks(IntToDoubleFunction values) throws BadFileException {
    return marks(new PressHistory().with("x", values));
  }

  private String counts(IntToDoubleFunction values) throws BadFileException {
    return MarkedEpisode.count(marks(values).episodes());
  }

  private List<Question> questions(PressHistory history) throws BadFileException {
    Backtest backtest = backtest(history);
    RuleResult result = backtest.results().get(0);
    return new Questions(backtest, result)
        .about(new Marking(backtest, answers, false).of(result), List.of(), true);
  }

  private static double nightly(int minute) {
    return isIn(minute % DAY, 120, 140) ? 150 : 20;
  }

  @ParameterizedTest
  @CsvSource({"15, 1", "16, 2"})
  void anAlertThatFiresAgainSoonIsOneEpisode(int pause, int episodes) throws BadFileException {
    assertThat(marks(m -> isIn(m, 100, 110) || isIn(m - pause, 110, 120) ? 150 : 20).episodes())
        .hasSize(episodes);
  }

  @Test
  void recurringEpisodesAreNoiseOnlyIfTheListHasAnIncidentOfTheRule() throws BadFileException {
    assertThat(counts(m -> isIn(m, START, START + 40) ? 900 : nightly(m)))
        .isEqualTo("1 real episode and 6 presumably noisy episodes");
    assertThat(counts(MarkingTest::nightly)).isEqualTo("6 undecided episodes");
  }

  @Test
  void routineThatFallsIntoAnIncidentIsUndecided() throws BadFileException {
    incidents = List.of(INCIDENTS.get(0), "2024-06-06T01:50..2024-06-06T03:00");

    RuleMarks marks = marks(m -> isIn(m, START, START + 40) ? 900 : nightly(m));

    assertThat(MarkedEpisode.count(marks.episodes()))
        .isEqualTo("1 real episode and 5 presumably noisy episodes and 1 undecided episode");
    assertThat(marks.incidents()).hasSize(1);
    assertThat(marks.confirmedNoise()).isEmpty();
    assertThat(marks.withGuessesAccepted().confirmedNoise()).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({"1100, REAL", "110, UNDECIDED"})
  void routineInAScopedIncidentIsPresumedRealUnlessItIsThereByChance(int period, Mark expected)
      throws BadFileException {
    incidents = List.of("2024-06-04T14:00..2024-06-04T14:45 {job=\"a\"}");

    RuleMarks marks =
        marks(new PressHistory().with("x{job=\"a\"}", m -> isIn(m % period, 80, 90) ? 150 : 20));

    assertThat(marks.episodes())
        .filteredOn(each -> !each.incidents().isEmpty())
        .map(MarkedEpisode::mark)
        .containsExactly(expected);
  }

  @Test
  void anAnswerCoversOnlyTheSeriesThatWereShown() throws BadFileException {
    incidents = List.of();
    PressHistory history = new PressHistory();
    for (String host : List.of("a", "b", "c", "d", "e")) {
      history.with("x{host=\"" + host + "\"}", MarkingTest::nightly);
    }
    Question question = questions(history).get(0);
    answers = question.answers().getOrDefault(Mark.NOISE, List.of());

    RuleMarks later = marks(history.with("x{host=\"db\"}", MarkingTest::nightly));

    assertThat(question.description()).contains("on host=\"a\" or \"b\" or \"c\"");
    assertThat(later.confirmedNoise()).hasSize(30);
    assertThat(later.with(Mark.UNDECIDED))
        .hasSize(6)
        .allMatch(each -> each.episode().series().get("host").equals("db"));
  }

  @Test
  void anAnswerAboutLargeEpisodesDoesNotDecideAnotherQuestion() throws BadFileException {
    incidents = List.of();
    IntToDoubleFunction values =
        m -> isIn(m % 2800, 100, 110) ? 900 : isIn(m % 700, 100, 110) ? 150 : 20;
    Question large =
        questions(new PressHistory().with("x", values)).stream()
            .filter(each -> each.description().endsWith("900"))
            .findFirst()
            .orElseThrow();
    answers = large.answers().getOrDefault(Mark.NOISE, List.of());

    assertThat(marks(values).confirmedNoise()).hasSameSizeAs(large.episodes());
  }

  @Test
  void twoSizesThatAreBothCommonAreOneQuestion() throws BadFileException {
    incidents = List.of();
    IntToDoubleFunction values = m -> isIn(m % 220, 0, 5) ? 150 : isIn(m % 220, 90, 95) ? 250 : 20;

    assertThat(questions(new PressHistory().with("x", values))).hasSize(1);
  }

  @Test
  void anEpisodeAtAnUnusualHourHasItsOwnQuestion() throws BadFileException {
    incidents = List.of();
    IntToDoubleFunction nights = m -> (m % DAY < 420 && isIn(m % 170, 0, 20)) ? 150 : 20;

    assertThat(
            questions(
                new PressHistory()
                    .with("x", m -> isIn(m, START, START + 20) ? 150 : nights.applyAsDouble(m))))
        .map(Question::description)
        .contains("1 episode at 2024-06-04 14:00 UTC, for 20m, up to 150");
  }

  @Test
  void aScopeThatNamesTheAlertMakesEvenRoutineReal() throws BadFileException {
    incidents = List.of("2024-06-06T01:50..2024-06-06T03:00 {alertname=\"A\"}");

    assertThat(counts(MarkingTest::nightly))
        .isEqualTo("1 real episode and 5 presumably noisy episodes");
  }

  @Test
  void whatLooksLikeNightlyRoutineIsRealInAnIncidentByDay() throws BadFileException {
    assertThat(counts(m -> isIn(m, START, START + 20) ? 150 : nightly(m)))
        .isEqualTo("1 real episode and 6 presumably noisy episodes");
  }

  @Test
  void anEpisodeInAnIncidentAtAnHourWithoutRoutineIsAskedAbout() throws BadFileException {
    IntToDoubleFunction irregularNights =
        m -> m % DAY < 420 && isIn(m % 170, 0, 20) && m % DAY > 20 ? 150 : 20;
    incidents = List.of(INCIDENTS.get(0), "2024-06-06T18:00..2024-06-06T18:30");
    int second = 3 * DAY + 1080;

    RuleMarks marks =
        marks(
            m ->
                isIn(m, START, START + 40)
                    ? 900
                    : isIn(m, second, second + 20) ? 150 : irregularNights.applyAsDouble(m));

    assertThat(marks.with(Mark.NOISE)).hasSizeGreaterThanOrEqualTo(10);
    assertThat(marks.with(Mark.UNDECIDED))
        .singleElement()
        .satisfies(each -> assertThat(each.incidents()).hasSize(1));
  }

  @Test
  void anAnsweredOutageDoesNotMakeAListedOneLookLikeRoutine() throws BadFileException {
    IntToDoubleFunction values =
        m -> isIn(m, START, START + 40) || isIn(m, 4000, 4040) || isIn(m, 7500, 7540) ? 900 : 20;
    TimeRange during = marks(values).episodes().get(1).episode().range();
    answers =
        List.of(new Answer("A", Mark.REAL, Labels.EMPTY, Optional.of(during), Answer.Likeness.ANY));

    assertThat(counts(values)).isEqualTo("2 real episodes and 1 undecided episode");
  }

  @Test
  void twoTiersThatFiredTogetherHaveOneIncident() {
    BiFunction<String, Long, Answer> real =
        (tier, from) ->
            new Answer(
                "A",
                Mark.REAL,
                Labels.of("severity", tier),
                Optional.of(new TimeRange(from, from + 100)),
                Answer.Likeness.ANY);

    assertThat(
            AnsweredIncidents.in(
                List.of(
                    real.apply("critical", 50L),
                    real.apply("warning", 0L),
                    real.apply("warning", 900L))))
        .map(Episode::range)
        .containsExactly(new TimeRange(0, 150), new TimeRange(900, 1000));
  }

  @Test
  void lastingWarningsAtIrregularTimesMayHaveBeenHeeded() throws BadFileException {
    assertThat(counts(m -> isIn(m, START, START + 40) ? 900 : isIn(m % 1900, 900, 1200) ? 150 : 20))
        .isEqualTo("1 real episode and 5 undecided episodes");
  }

  @ParameterizedTest
  @CsvSource({"45, 150, EARLY_WARNING", "2000, 900, EARLY_WARNING", "2000, 150, UNDECIDED"})
  void anEarlierAlertWarnsOfAnIncidentIfItEndsOrPeaksInIt(
      int until, double inIncident, Mark expected) throws BadFileException {
    RuleMarks marks =
        marks(m -> isIn(m - START, 0, 45) ? inIncident : isIn(m - START, -240, until) ? 150 : 20);

    assertThat(marks.episodes()).map(MarkedEpisode::mark).containsExactly(expected);
  }

  @Test
  void anAlertThatFiresEveryAfternoonGivesNoWarning() throws BadFileException {
    RuleMarks marks =
        marks(m -> isIn(m, START, START + 40) ? 900 : isIn(m % DAY, 720, 1000) ? 150 : 20);

    assertThat(marks.wanted())
        .map(each -> each.mark() + " " + each.wasMasked())
        .containsExactly("REAL true");
  }

  @Test
  void anAnswerAboutOneEpisodeOutranksTheListButAPatternDoesNot() throws BadFileException {
    IntToDoubleFunction values = m -> isIn(m, START, START + 40) ? 900 : 20;
    TimeRange during = marks(values).episodes().get(0).episode().range();

    answers =
        List.of(new Answer("A", Mark.NOISE, Labels.EMPTY, Optional.empty(), Answer.Likeness.ANY));
    assertThat(counts(values)).isEqualTo("1 real episode");

    answers =
        List.of(
            new Answer("A", Mark.NOISE, Labels.EMPTY, Optional.of(during), Answer.Likeness.ANY));
    assertThat(counts(values)).isEqualTo("1 noisy episode");
  }

  @Test
  void episodesAreGroupedByLabelTimeOfDayAndSize() throws BadFileException {
    incidents = List.of();
    PressHistory history =
        new PressHistory()
            .with(
                "x{host=\"ci\"}",
                m ->
                    isIn(m, 3 * DAY + 120, 3 * DAY + 140)
                        ? 900
                        : isIn(m, 700, 720) ? 150 : nightly(m))
            .with("x{host=\"db\"}", m -> isIn(m, 5000, 5020) ? 150 : 20);

    assertThat(questions(history))
        .map(Question::description)
        .containsExactlyInAnyOrder(
            "5 episodes on host=\"ci\" on 5 of 6 days, beginning between 01:30 and 02:30 UTC, for 20m, up to 150",
            "1 episode at 2024-06-06 02:00 UTC on {host=\"ci\"}, for 20m, up to 900",
            "1 episode at 2024-06-03 11:40 UTC on {host=\"ci\"}, for 20m, up to 150",
            "1 episode at 2024-06-06 11:20 UTC on {host=\"db\"}, for 20m, up to 150");
  }

  @ParameterizedTest
  @CsvSource({
    "155, 22, 0, NOISE",
    "200, 20, 0, UNDECIDED",
    "150, 40, 0, UNDECIDED",
    "150, 20, 300, UNDECIDED"
  })
  void anAnswerCoversLaterEpisodesOnlyIfTheyAreAlike(
      double peak, int minutes, int later, Mark expected) throws BadFileException {
    incidents = List.of();
    answers =
        questions(new PressHistory().with("x", MarkingTest::nightly))
            .get(0)
            .answers()
            .getOrDefault(Mark.NOISE, List.of());

    RuleMarks marks = marks(m -> isIn(m - later, 120, 120 + minutes) ? peak : 20);

    assertThat(marks.episodes()).map(MarkedEpisode::mark).containsExactly(expected);
  }

  @Test
  void aRealEpisodeStaysAnIncidentOfTheRuleAfterItStopsFiring() throws BadFileException {
    incidents = List.of();
    answers =
        questions(new PressHistory().with("x", m -> isIncident(m) ? 900 : 20))
            .get(0)
            .answers()
            .getOrDefault(Mark.REAL, List.of());

    assertThat(marks(m -> 20).incidents()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "-240, 180, true",
    "-120, 180, true",
    "-119, 180, false",
    "-240, 135, true",
    "-240, 134, false"
  })
  void aWarningMustKeepHalfOfItsLeadAndLastThroughTheOutage(int from, int until, boolean isKept)
      throws BadFileException {
    incidents = List.of("2024-06-04T14:00..2024-06-04T17:00");
    MarkedEpisode warning = marks(m -> isIn(m - START, -240, 180) ? 150 : 20).episodes().get(0);

    assertThat(warning.isKeptBy(TimeRanges.of(minutes(from, until)))).isEqualTo(isKept);
    assertThat(warning.isKeptBy(new TimeRanges(List.of(minutes(from, 60), minutes(70, until)))))
        .isFalse();
  }

  private static TimeRange minutes(int from, int until) {
    long start = 1000 * PressHistory.START_SECONDS + 60_000L * START;
    return new TimeRange(start + 60_000L * from, start + 60_000L * until);
  }

  @Test
  void anAnswerAboutAPatternLeavesOutWhatMayBeAnIncident() throws BadFileException {
    IntToDoubleFunction values = m -> isIn(m % 1100, 80, 200) ? 150 : 20;
    answers =
        List.of(new Answer("A", Mark.NOISE, Labels.EMPTY, Optional.empty(), Answer.Likeness.ANY));

    assertThat(counts(values)).isEqualTo("7 noisy episodes and 1 undecided episode");
    assertThat(questions(new PressHistory().with("x", values)))
        .map(Question::description)
        .containsExactly(
            "1 episode at 2024-06-04 14:00 UTC, for 2h, up to 150, during the incident of 2024-06-04 14:00");
  }

  @Test
  void noiseThatIsSpreadOverSeriesIsOneQuestionButLastingWarningsAreOneEach()
      throws BadFileException {
    incidents = List.of();
    PressHistory spread = new PressHistory();
    PressHistory lasting = new PressHistory();
    for (int host = 0; host < 3; host++) {
      int period = 700 + 900 * host;
      spread.with("x{host=\"" + host + "\"}", m -> isIn(m % period, 100, 110) ? 150 : 20);
      lasting.with("x{host=\"" + host + "\"}", m -> isIn(m - period, 0, 900) ? 150 : 20);
    }

    assertThat(questions(spread)).hasSize(1);
    assertThat(questions(lasting)).hasSize(3);
  }
}
