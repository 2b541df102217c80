package dev.skew.history.threshold;

import static dev.skew.history.PressHistory.DAY;
import static dev.skew.history.PressHistory.blips;
import static dev.skew.history.PressHistory.isIn;
import static dev.skew.history.PressHistory.isIncident;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.PressHistory;
import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Proposal;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.AlertSteps;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.AnchoredRegex;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedSettingsTest {

  private static final SearchPolicy ACCEPTING = SearchPolicy.DEFAULT.acceptingGuesses();
  private static final String RULE = "alert: A, expr: x > 100, labels: {severity: warning}";

  @Test
  void listedSettingsCountOnlyThePagesThatTheRoutingSends() throws BadFileException {
    Routing weekends =
        Routing.read(
            "alertmanager.yml",
            """
    route: {receiver: pager, routes: [{receiver: pager, active_time_intervals: [weekend]}]}
    receivers: [{name: pager, pagerduty_configs: [{routing_key: key}]}]
    time_intervals: [{name: weekend, time_intervals: [{weekdays: [saturday, sunday]}]}]
    """);
    RuleSet rules = RuleSet.of(Studies.rules(RULE).groups(), weekends);
    // The small peaks are on Saturday, and the only large one is on Monday.
    IntToDoubleFunction values = m -> isIn(m, 500, 510) ? 900 : m > 5 * DAY ? blips(m) : 20;

    RuleHistory rule = study(rules, values, ACCEPTING);

    assertThat(rule.options().subList(1, rule.options().size()))
        .isNotEmpty()
        .allMatch(each -> each.whole().falsePages() == 0);
    ThresholdChart chart = rule.charts(Optional.empty()).get(0);
    assertThat(chart.outcomes())
        .filteredOn(each -> each.falsePages() == 1)
        .isNotEmpty()
        .allMatch(ThresholdChart.Outcome::estimated);
    for (RuleOption option : rule.options()) {
      ThresholdChart.Outcome cell = cellOf(chart, option.rule());
      assertThat(cell.estimated()).isFalse();
      assertThat(cell.falsePages()).isEqualTo(option.whole().falsePages());
    }
  }

  @ParameterizedTest
  @CsvSource({"replace, 24 false pages (28 a week)", "drop, no false notification"})
  void notificationsFollowTheRelabelingOfAlerts(String action, String result)
      throws BadFileException {
    RelabelConfig step =
        new RelabelConfig(
            RelabelConfig.Action.valueOf(action.toUpperCase(Locale.ROOT)),
            List.of("severity"),
            ";",
            AnchoredRegex.compile("warning", /* dotAll= */ true),
            0,
            "severity",
            "critical");
    Routing routing =
        Routing.usual()
            .withUnsent(new UnsentRules(List.of(), List.of(), new AlertSteps(List.of(step))));

    RuleHistory rule =
        study(
            RuleSet.of(Studies.rules(RULE).groups(), routing),
            m -> isIncident(m) ? 900 : blips(m),
            ACCEPTING);

    assertThat(rule.whole().text()).endsWith(result);
  }

  @ParameterizedTest
  @CsvSource({"33%, true, 1", "0%, false, 2"})
  void aProposalReportsTheHeldOutPeriodIfThereIsOne(
      String holdout, boolean isHeldOut, int incidents) throws BadFileException {
    RuleHistory rule =
        study(
            Studies.rules(RULE),
            m -> isIncident(m) ? 900 : blips(m),
            ACCEPTING.withHoldout(holdout));

    assertThat(rule.proposals()).hasSize(1);
    Proposal<Tally> proposal = rule.proposals().get(0);
    assertThat(proposal.isHeldOut()).isEqualTo(isHeldOut);
    assertThat(proposal.before().falsePages()).isPositive();
    assertThat(proposal.after().caught()).isEqualTo(incidents);
    assertThat(rule.charts(Optional.of(proposal)).get(0).recommended()).isNotNull();
    assertThat(rule.charts(Optional.empty()).get(0).recommended()).isNull();
    assertThat(rule.remedy()).isEmpty();
  }

  @Test
  void aTierGetsAHigherAndALowerThresholdToFallBackOn() throws BadFileException {
    RuleSet tiers = Studies.rules(RULE, "alert: A, expr: x > 110, labels: {severity: critical}");

    List<Double> thresholds =
        study(tiers, m -> isIncident(m) ? 900 : blips(m), ACCEPTING).proposals().stream()
            .map(RecordedSettingsTest::thresholdOf)
            .toList();

    assertThat(thresholds).hasSize(4).endsWith(100.0); // the last has a longer duration
    assertThat(thresholds.get(0)).isStrictlyBetween(thresholds.get(2), thresholds.get(1));
  }

  @Test
  void withoutARealEpisodeSilenceTakesAStatedBudgetAndKeepsWhatIsUndecided()
      throws BadFileException {
    IntToDoubleFunction values = m -> isIn(m, 500, 510) ? 900 : m % 1440 < 50 ? 120 : 20;

    RuleHistory unasked = study(Studies.rules(RULE), values, ACCEPTING);
    RuleHistory asked = study(Studies.rules(RULE), values, ACCEPTING.withBudget("2/week"));

    assertThat(unasked.proposals()).isEmpty();
    assertThat(thresholdOf(asked.proposals().get(0))).isEqualTo(150);
  }

  @Test
  void mostSeriesAreLeftOutIfTheyAlwaysFire() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x{kind=\"disk\",path=\"a\"}", m -> isIncident(m) ? 900 : 20)
            .with("x{kind=\"image\",path=\"b\"}", m -> 1000)
            .with("x{kind=\"image\",path=\"c\"}", m -> 1000);
    Answer noise =
        new Answer(
            "A", Mark.NOISE, Labels.of("kind", "image"), Optional.empty(), Answer.Likeness.ANY);

    assertThat(recommended(history, ACCEPTING.withAnswers(List.of(noise))))
        .isEqualTo("x{kind!=\"image\"} > 100 for 0m");
  }

  @Test
  void oneOfTwoSeriesIsNotLeftOutIfAShortForEndsItsNoise() throws BadFileException {
    PressHistory history =
        new PressHistory()
            .with("x{queue=\"a\"}", m -> isIncident(m) ? 900 : 20)
            .with("x{queue=\"b\"}", m -> isIn(m % DAY, 480, 492) ? 1000 : 20);

    assertThat(recommended(history, ACCEPTING)).isEqualTo("x > 100 for 15m");
  }

  private static String recommended(PressHistory history, SearchPolicy policy)
      throws BadFileException {
    Rule.Alerting rule =
        Studies.study(Studies.rules(RULE), history.request(PressHistory.INCIDENTS), policy)
            .get(0)
            .proposals()
            .get(0)
            .rule();
    return "%s for %dm"
        .formatted(PromqlEngine.format(rule.expression()), rule.forMillis() / 60_000);
  }

  private static double thresholdOf(Proposal<Tally> proposal) {
    return Threshold.in(proposal.rule().expression()).orElseThrow().value();
  }

  private static ThresholdChart.Outcome cellOf(ThresholdChart chart, Rule.Alerting rule) {
    int threshold = chart.expressions().indexOf(PromqlEngine.format(rule.expression()));
    int duration = chart.forSeconds().indexOf(rule.forMillis() / 1000.0);
    return chart.outcomeAt(new ThresholdChart.Position(threshold, duration));
  }

  private static RuleHistory study(RuleSet rules, IntToDoubleFunction values, SearchPolicy policy) {
    return Studies.study(
            rules, new PressHistory().with("x", values).request(PressHistory.INCIDENTS), policy)
        .get(0);
  }
}
