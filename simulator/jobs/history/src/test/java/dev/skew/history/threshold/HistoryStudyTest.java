package dev.skew.history.threshold;

import static dev.skew.history.PressHistory.DAY;
import static dev.skew.history.PressHistory.INCIDENTS;
import static dev.skew.history.PressHistory.blips;
import static dev.skew.history.PressHistory.isIn;
import static dev.skew.history.PressHistory.isIncident;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.history.PressHistory;
import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.EvaluationSettings;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RoutedBacktest;
import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.load.HistoryRequest;
import dev.skew.judge.verdict.Verdict;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.TimeSeriesStore;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.runs.job.TestCaller;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class HistoryStudyTest {

  private static final Answer ALL_NOISE =
      new Answer("A", Mark.NOISE, Labels.EMPTY, Optional.empty(), Answer.Likeness.ANY);

  private List<String> incidents = INCIDENTS;
  private SearchPolicy policy = SearchPolicy.DEFAULT.acceptingGuesses();

  private RuleHistory study(String expression, IntToDoubleFunction values) throws BadFileException {
    return study(
        new PressHistory().with("x{team=\"a\"}", values),
        "alert: A, for: 1m, expr: '" + expression + "'");
  }

  private RuleHistory study(PressHistory history, String... rules) throws BadFileException {
    return Studies.study(Studies.rules(rules), history.request(incidents), policy).get(0);
  }

  private static RuleOption proposed(RuleHistory rule) {
    return rule.options().stream()
        .filter(each -> each.isSettingOf(rule.proposals().get(0).rule()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aRuleIsNotBlamedForIncidentsThatItsValueIgnores() throws BadFileException {
    Random random = new Random(1);

    RuleHistory rule = study("x > 90", m -> 50 + 3 * random.nextGaussian());

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.NOT_REACHED);
    assertThat(rule.proposals()).isEmpty();
  }

  @Test
  void aRuleIsNotStretchedOverIncidentsThatAnotherCatches() throws BadFileException {
    RuleHistory rule =
        study(
            new PressHistory().with("x", m -> isIncident(m) ? 60 : 20),
            "alert: A, expr: x > 90",
            "alert: B, expr: x > 40");

    assertThat(rule.verdict().reason()).endsWith("which other rules catch");
    assertThat(rule.proposals()).isEmpty();
  }

  @Test
  void anIncidentConcernsOnlyTheAlertsInItsScope() throws BadFileException {
    incidents = List.of(INCIDENTS.get(0) + " {team=\"a\"}", INCIDENTS.get(1) + " {team=\"b\"}");

    RuleHistory rule = study("sum(x{team=\"a\"}) > 100", m -> isIncident(m) ? 900 : 20);

    assertThat(rule.whole().text()).isEqualTo("1 of 1 incident after 1m, 1 undecided notification");
  }

  @Test
  void maintenanceExcusesAlertsAndExpectsNone() throws BadFileException {
    incidents = INCIDENTS.stream().map(each -> each + " maintenance").toList();

    assertThat(study("x > 100", m -> isIncident(m) ? 900 : 20).whole().text())
        .isEqualTo("no false notification");
  }

  @Test
  void anAlertThatNeverResolvesPagesEveryFourHoursAndCatchesNothing() throws BadFileException {
    RuleHistory rule = study("x > 10", m -> 20);

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.ALWAYS_FIRES);
    assertThat(rule.whole().falsePages()).isEqualTo(36);
    assertThat(rule.whole().caught()).isZero();
    assertThat(rule.proposals()).isEmpty();
  }

  @Test
  void aChoiceIsHeldOutUnlessLaterNoiseComesNearer() throws BadFileException {
    RuleHistory same = study("x > 100", m -> isIncident(m) ? 900 : blips(m));
    RuleHistory nearer =
        study("x > 100", m -> isIncident(m) ? 900 : (m < 4 * DAY ? 1 : 1.4) * blips(m));

    assertThat(same.proposals().get(0).isHeldOut()).isTrue();
    assertThat(proposed(same).label()).isEqualTo("> 200");
    assertThat(nearer.proposals().get(0).isHeldOut()).isFalse();
    assertThat(proposed(nearer).whole().falsePages()).isZero();
  }

  @Test
  void aThresholdOnALevelThatHasShiftedComesWithANote() throws BadFileException {
    RuleHistory rule =
        study("x > 100", m -> isIncident(m) ? 900 : Math.max(blips(m), m < 4 * DAY ? 0 : 60));

    assertThat(proposed(rule).whole().falsePages()).isZero();
    assertThat(rule.notes()).anyMatch(each -> each.contains("shifted from 20 to 60"));
  }

  @Test
  void aComparisonWithTheRecentLevelIsOnlyOfferedAsAFurtherRule() throws BadFileException {
    RuleHistory rule =
        study("x > 900", m -> 500 + 200 * Math.sin(m / 370.0) + (isIncident(m) ? 60 : 0));

    AdditionalRule offered = rule.additional().orElseThrow();
    assertThat(rule.proposals()).isEmpty();
    assertThat(offered.rule().name()).isEqualTo("AUnusual");
    assertThat(PromqlEngine.format(offered.rule().expression()))
        .startsWith("x > ")
        .contains("avg_over_time");
    assertThat(offered.whole().text())
        .startsWith("2 of 2 incidents")
        .endsWith("no false notification");
    assertThat(offered.caveats()).anyMatch(each -> each.contains("goes quiet"));
  }

  @Test
  void theNoiseOfAnExcludedSeriesIsKeptAsTheNearMiss() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x{at=\"a\"}", m -> isIncident(m) ? 6 : 0.4)
            .with("x{at=\"b\"}", m -> m % 480 < 100 ? 30 : 1);

    RuleHistory rule = study(history, "alert: A, expr: x > 2");

    assertThat(rule.momentsOf(proposed(rule).rule()))
        .map(each -> each.kind() + " " + each.series().get("at"))
        .containsExactly("INCIDENT a", "NEAR_MISS b");
  }

  @Test
  void aBudgetThatWouldCostIncidentsIsOnlyShownAsAChoice() throws BadFileException {
    policy = policy.withBudget("2/week");

    RuleHistory rule = study("x > 100", m -> isIncident(m) || isIn(m % DAY, 120, 160) ? 150 : 20);

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.NOISY);
    assertThat(rule.proposals()).isEmpty();
    assertThat(rule.options())
        .map(each -> each.whole().falsePages() + " " + MarkedEpisode.count(each.lost()))
        .containsExactly("6 ", "0 2 real episodes");
  }

  @Test
  void aStatedBudgetLoosensNothingWithoutAListOfIncidents() throws BadFileException {
    policy = policy.withBudget("0/week");
    incidents = List.of();

    RuleHistory rule = study("x > 100", PressHistory::blips);

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.UNDECIDED);
    assertThat(rule.proposals()).isEmpty();
    assertThat(rule.options())
        .map(each -> MarkedEpisode.count(each.lost()))
        .containsExactly("", "24 undecided episodes", "24 undecided episodes");
  }

  @Test
  void anIncidentWhoseScopeNamesARuleIsItsOwn() throws BadFileException {
    incidents = List.of(INCIDENTS.get(0) + " {alertname=\"A\"}", INCIDENTS.get(1));

    RuleHistory rule = study("x > 90", m -> isIncident(m) ? 40.5 : 40);

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.MISSED);
    assertThat(rule.whole().text()).startsWith("0 of 1 incident");
  }

  @Test
  void anEditStatesThatItWouldMissAMilderIncident() throws BadFileException {
    IntToDoubleFunction noise = m -> isIn(m % DAY, 120, 180) ? 130 : 20;

    RuleHistory near = study("x > 100", m -> isIncident(m) ? 170 : noise.applyAsDouble(m));
    RuleHistory far = study("x > 100", m -> isIncident(m) ? 900 : noise.applyAsDouble(m));

    assertThat(near.proposals().get(0).caveats()).anyMatch(each -> each.contains("30 % milder"));
    assertThat(far.proposals().get(0).caveats()).noneMatch(each -> each.contains("milder"));
  }

  @Test
  void noThresholdGoesBeyondWhatAShareCanReach() throws BadFileException {
    policy = policy.withAnswers(List.of(ALL_NOISE));
    incidents = List.of();

    RuleHistory rule = study("x > 80", m -> isIn(m % DAY, 120, 600) ? 96 : 30);

    assertThat(rule.options()).map(RuleOption::label).contains("> 98");
    assertThat(rule.proposals()).isEmpty();
  }

  @Test
  void aThresholdStaysBelowThatOfAQuietHigherTier() throws BadFileException {
    RuleHistory warning =
        study(
            new PressHistory()
                .with("x", m -> isIncident(m) ? 900 : isIn(m % DAY, 120, 180) ? 130 : 20),
            "alert: A, expr: x > 100, labels: {severity: warning}",
            "alert: A, expr: x > 150, labels: {severity: critical}");

    assertThat(proposed(warning).label()).isEqualTo("> 140");
  }

  @Test
  void aTinyMovementDoesNotTightenARule() throws BadFileException {
    assertThat(study("x > 90", m -> isIncident(m) ? 40.5 : 40).verdict().kind())
        .isEqualTo(Verdict.Kind.NOT_REACHED);
  }

  @Test
  void aLaterIncidentIsNotLostIfAThresholdCanKeepIt() throws BadFileException {
    RuleHistory rule = study("x > 100", m -> isIncident(m) ? (m < 4 * DAY ? 2000 : 300) : blips(m));

    assertThat(proposed(rule).whole().caught()).isEqualTo(2);
  }

  @Test
  void oneAlertCatchesOverlappingIncidents() throws BadFileException {
    incidents = List.of(INCIDENTS.get(0), INCIDENTS.get(1), "2024-06-04T14:30..2024-06-04T14:35");

    assertThat(study("x > 100", m -> isIncident(m) ? 900 : 20).whole().caught()).isEqualTo(3);
  }

  @Test
  void aSeriesThatExistsOnlyInFailuresIsQuietForTheRestOfTheTime() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("up", m -> 1)
            .with("x", m -> isIncident(m) || isIn(m, 500, 510) ? 1 : Double.NaN);

    assertThat(study(history, "alert: A, expr: x == 1").verdict().reason())
        .isEqualTo("2 of 2 incidents after 0s, 1 undecided episode");
    assertThat(study(history, "alert: A, expr: x == 1").whole().rateText()).isEqualTo("1.2");
  }

  @Test
  void aReplacedPodIsNotExcluded() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x{pod=\"a\"}", m -> isIncident(m) ? 6 : 0.4)
            .with("x{pod=\"b\"}", m -> m > 2 * DAY ? Double.NaN : m % 470 < 100 ? 30 : 1);

    assertThat(study(history, "alert: A, expr: x > 2").options())
        .isNotEmpty()
        .noneMatch(each -> each.label().contains("pod"));
  }

  @Test
  void aValueThatIsNeverANumberIsNotTested() throws BadFileException {
    assertThat(study("x / x > 2", m -> 0).verdict().kind()).isEqualTo(Verdict.Kind.NOT_TESTED);
  }

  @Test
  void aTestForAStateGetsALongerFor() throws BadFileException {
    RuleHistory rule = study("x == 0", m -> isIncident(m) || blips(m) > 100 ? 0 : 1);

    assertThat(proposed(rule).rule().forMillis()).isBetween(300_000L, 600_000L);
  }

  @Test
  void aStatedBudgetLoosensARuleWithoutAnIncident() throws BadFileException {
    policy = policy.withBudget("0/week");

    RuleHistory rule = study("x > 100", PressHistory::blips);

    assertThat(proposed(rule).whole().falsePages()).isZero();
    assertThat(rule.proposals().get(0).caveats())
        .anyMatch(each -> each.contains("no real episode shows"));
  }

  @Test
  void aLargeBudgetAcceptsTheNoise() throws BadFileException {
    policy = policy.withBudget("5/day");

    assertThat(study("x > 100", m -> isIncident(m) ? 900 : blips(m)).verdict().kind())
        .isEqualTo(Verdict.Kind.DETECTS);
  }

  @Test
  void aFaultOnTheRecordedTrafficStandsInForAnIncident() throws BadFileException {
    incidents = List.of();
    policy = policy.withAnswers(List.of(ALL_NOISE));
    PressHistory history =
        new PressHistory()
            .counting("http_requests_total{status=\"200\"}", m -> 600)
            .counting("http_requests_total{status=\"500\"}", m -> blips(m) > 100 ? 20 : 0);

    RuleHistory rule =
        study(
            history,
            "alert: A, expr: 'sum(rate(http_requests_total{status=\"500\"}[5m])) / sum(rate(http_requests_total[5m])) > 0.01'");

    assertThat(proposed(rule).whole().falsePages()).isZero();
    assertThat(rule.proposals().get(0).caveats())
        .anyMatch(each -> each.startsWith("a total outage fires it at every time"));
    assertThat(rule.momentsOf(proposed(rule).rule()))
        .extracting(Moment::kind)
        .containsExactly(Moment.Kind.FAULT, Moment.Kind.NEAR_MISS);
  }

  @Test
  void aValueThatNeverOccurredDoesNotMakeARuleDead() throws BadFileException {
    assertThat(study("x{team=\"b\"} > 100", m -> 20).verdict().kind())
        .isEqualTo(Verdict.Kind.NOT_TESTED);
  }

  @Test
  void aRuleThatFailsAtTimesIsStillTuned() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x", m -> isIncident(m) ? 900 : blips(m))
            .with("owner{at=\"a\"}", m -> 1)
            .with("owner{at=\"b\"}", m -> isIn(m, 10, 20) ? 1 : Double.NaN);

    RuleHistory rule = study(history, "alert: A, expr: x * on () owner > 100");

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.FAILS_TO_EVALUATE);
    assertThat(proposed(rule).whole().caught()).isEqualTo(2);
  }

  @Test
  void anInvalidPolicyIsRefusedWithAnExample() {
    assertThatThrownBy(() -> policy.withBudget("2")).hasMessageContaining("2/week");
    assertThatThrownBy(() -> policy.withHoldout("95%")).hasMessageContaining("0% to 90%");
  }

  @Test
  void noRuleIsOfferedThatWouldFireOnlyOnRecovery() throws BadFileException {
    RuleHistory rule = study("x > 900", m -> isIncident(m) && m % DAY < 850 ? 100 : 500);

    assertThat(rule.proposals()).isEmpty();
    assertThat(rule.additional()).isEmpty();
  }

  @Test
  void noBudgetExcusesARuleThatAlwaysFires() throws BadFileException {
    policy = policy.withBudget("100/day");

    assertThat(study("x > 10", m -> 20).verdict().kind()).isEqualTo(Verdict.Kind.ALWAYS_FIRES);
  }

  @Test
  void tiersAreNotComparedWithAnEarlierLevel() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x", m -> 500 + 200 * Math.sin(m / 370.0) + (isIncident(m) ? 60 : 0));
    String warning = "alert: A, expr: x > 900, labels: {severity: warning}";
    String critical = "alert: A, expr: x > 990, labels: {severity: critical}";

    assertThat(study(history, warning).additional()).isPresent();
    assertThat(study(history, warning, critical).additional()).isEmpty();
  }

  @Test
  void onlyAnIncidentOfItsSeriesCanShowThatARuleIsTooSlow() throws BadFileException {
    incidents = List.of(INCIDENTS.get(0) + " {team=\"a\"}", INCIDENTS.get(1) + " {team=\"b\"}");

    RuleHistory rule =
        study(
            new PressHistory().with("x{team=\"a\"}", m -> isIncident(m) ? 0 : 1),
            "alert: A, expr: x == 0, for: 1h");

    assertThat(rule.whole().text()).startsWith("0 of 1 incident");
  }

  @Test
  void withTooManySeriesOnlyNoiseIsCertain() throws BadFileException {
    RuleSet rules = Studies.rules("alert: Noisy, expr: 'x > 100'", "alert: Quiet, expr: 'x > 500'");
    TimeSeriesStore store = new TimeSeriesStore(TimeSeriesStore.KEEP_ALL_MILLIS);
    for (int pod = 0; pod < 300; pod++) {
      for (int minute = 0; minute <= 10; minute++) {
        store.add(
            Labels.of(Labels.NAME, "x", "pod", "p" + pod),
            60_000L * minute,
            pod == 0 && minute == 5 ? 200 : 20);
      }
    }
    History history =
        History.ofDump(
            "dump",
            store,
            new TimeRange(0, 600_000),
            EvaluationSettings.DEFAULT,
            new MemoryLimit(2_000_000, 0));
    Backtest backtest = Backtest.run(history, rules.groups(), rule -> List.of(), rule -> {});

    assertThat(
            Studies.of(
                    rules,
                    policy.withAnswers(
                        List.of(
                            new Answer(
                                "Noisy",
                                Mark.NOISE,
                                Labels.EMPTY,
                                Optional.empty(),
                                Answer.Likeness.ANY))),
                    new TestCaller())
                .withAdvice(new RoutedBacktest(backtest, rules))
                .rules())
        .allMatch(
            each ->
                each.verdict().reason().contains("too many series") && each.proposals().isEmpty())
        .map(each -> each.verdict().kind())
        .containsExactly(Verdict.Kind.NOISY, Verdict.Kind.NOT_TESTED);
  }

  @Test
  void anEarlierVersionGetsTheSameVerdictsWithoutAdvice() throws BadFileException {
    HistoryRequest request =
        new PressHistory()
            .with("x", m -> isIncident(m) ? 60 : 20)
            .with("z", m -> isIncident(m) ? 60 : 20)
            .request(incidents);
    String same = "alert: Same, expr: x > 90, labels: {severity: critical}";
    String reader = "alert: Reader, expr: y > 90, labels: {severity: critical}";
    RuleSet old =
        Studies.rules(
            "record: y, expr: x",
            same,
            reader,
            "alert: Good, expr: z > 40, labels: {severity: info}");
    HistoryStudies studies = Studies.of(old, policy, new TestCaller());

    List<RuleHistory> judged =
        studies.withoutAdvice(new RoutedBacktest(Studies.backtest(old, request), old)).rules();

    assertThat(judged).allMatch(each -> each.proposals().isEmpty());
    assertThat(judged)
        .map(each -> each.verdict().kind())
        .containsExactly(Verdict.Kind.MISSED, Verdict.Kind.MISSED, Verdict.Kind.DETECTS);
    assertThat(judged)
        .map(RuleHistory::verdict)
        .isEqualTo(Studies.study(old, request, policy).stream().map(RuleHistory::verdict).toList());
  }

  @Test
  void aValueOfALabelThatTheRuleSumsOverCanBeLeftOut() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x{path=\"login\"}", m -> isIncident(m) ? 300 : 5)
            .with("x{path=\"poll\"}", m -> isIn(m % DAY, 120, 200) ? 400 : 5);

    assertThat(proposed(study(history, "alert: A, expr: sum(x) > 100")).label())
        .isEqualTo("> 100 where path!=\"poll\"");
  }

  @Test
  void noEditMakesARuleBlindToEveryOutage() throws BadFileException {
    incidents = List.of();
    policy = policy.withAnswers(List.of(ALL_NOISE));
    PressHistory history =
        new PressHistory()
            .counting("http_requests_total{status=\"200\"}", m -> 60)
            .counting("http_requests_total{status=\"500\"}", m -> isIn(m % DAY, 0, 1000) ? 600 : 0);

    RuleHistory rule =
        study(
            history, "alert: A, expr: 'sum(rate(http_requests_total{status=\"500\"}[5m])) > 0.5'");

    assertThat(rule.verdict().kind()).isEqualTo(Verdict.Kind.NOISY);
    assertThat(rule.proposals()).isEmpty();
  }
}
