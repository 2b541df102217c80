package dev.skew.judge.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.judge.evidence.AlertMarks;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Episodes;
import dev.skew.judge.evidence.RuleEpisodes;
import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Dispatch;
import dev.skew.observe.pager.Reach;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScorecardTest {

  private static final long MINUTE = 60_000;
  private static final TimeRange WEEK = minutes(0, 7 * 1440);

  private final Episode incident = Episode.incident(minutes(1_000, 1_040));
  private Episodes episodes = Episodes.of(List.of(incident));

  private static TimeRange minutes(long from, long until) {
    return new TimeRange(from * MINUTE, until * MINUTE);
  }

  private static Firing firing(String name, long from, long until) {
    return Firing.of(Labels.of("alertname", name), from * MINUTE, until * MINUTE, from * MINUTE);
  }

  private RuleFirings rule(TimeRange exposure, Firing... firings) {
    return new RuleFirings(
        List.of(firings),
        new RuleEpisodes(episodes, new ScopeLabels(Labels.EMPTY, Labels.EMPTY)),
        TimeRanges.of(exposure));
  }

  private static Deliveries deliver(String route, RuleFirings... rules) throws BadFileException {
    String receivers =
        """
    receivers:
      - { name: pager, pagerduty_configs: [{ routing_key: key }] }
      - { name: chat, slack_configs: [{ api_url: 'https://chat.example' }] }
    """;
    Dispatch dispatch =
        new Dispatch(Routing.read("alertmanager.yml", "route: {" + route + "}\n" + receivers));
    Stream.of(rules).forEach(each -> dispatch.add(each.firings(), MINUTE));
    return dispatch.until(WEEK.toMillis());
  }

  private Scorecard score(String route, Reach reach, RuleFirings... rules) throws BadFileException {
    return new Scorecard(WEEK, episodes.harmful(), List.of(rules), deliver(route, rules), reach);
  }

  @ParameterizedTest
  @CsvSource({"4h, 3", "30m, 18"})
  void aLongFiringRepeatsAsItsRouteSays(String repeat, int pages) throws BadFileException {
    Tally tally =
        score(
                "receiver: pager, repeat_interval: " + repeat,
                Reach.PAGED,
                rule(WEEK, firing("A", 60, 600)))
            .whole();

    assertThat(tally).isEqualTo(new Tally(1, List.of(), pages, 0, 1));
  }

  @Test
  void anAlertShortlyBeforeAnIncidentCatchesItWithoutDelay() throws BadFileException {
    Tally tally = score("receiver: pager", Reach.FIRED, rule(WEEK, firing("A", 992, 995))).whole();

    assertThat(tally)
        .isEqualTo(new Tally(1, List.of(new Tally.Catch(incident, 992 * MINUTE)), 0, 0, 1));
    assertThat(tally.medianSeconds()).isZero();
    assertThat(tally.text()).isEqualTo("1 of 1 incident, 8m ahead, no false notification");
  }

  @ParameterizedTest
  @CsvSource({
    "FIRED, 1 of 1 incident after 2m, 1",
    "NOTIFIED, 1 of 1 incident after 2m30s, 1",
    "PAGED, 0 of 1 incident, 0"
  })
  void aChatNotifiesButDoesNotPage(Reach reach, String caught, int pages) throws BadFileException {
    Tally tally =
        score(
                "receiver: chat",
                reach,
                rule(
                    WEEK,
                    firing("A", 100, 110),
                    firing("A", 1_002, 1_010),
                    firing("A", 1_030, 1_035)))
            .whole();

    assertThat(tally.text())
        .isEqualTo(
            caught + (pages == 0 ? ", no false notification" : ", 1 false warning (1 a week)"));
  }

  @Test
  void onlyTheRepeatsAfterAnIncidentAreFalse() throws BadFileException {
    Scorecard card =
        score(
            "receiver: pager, repeat_interval: 30m",
            Reach.PAGED,
            rule(WEEK, firing("A", 1_000, 1_100)));

    assertThat(card.falsePages())
        .map(each -> each.causedMillis() / MINUTE)
        .containsExactly(1_060L, 1_090L);
  }

  @Test
  void aWaitDoesNotMoveAPageOutOfItsIncident() throws BadFileException {
    assertThat(
            score(
                    "receiver: pager, group_wait: 20m",
                    Reach.PAGED,
                    rule(WEEK, firing("A", 1_045, 1_100)))
                .falsePages())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "alertname, 2"})
  void rulesShareAPageIfTheyShareAGroup(String groupBy, int pages) throws BadFileException {
    Scorecard card =
        score(
            "receiver: pager, group_by: [" + groupBy + "]",
            Reach.PAGED,
            rule(WEEK, firing("A", 100, 110)),
            rule(WEEK, firing("B", 100, 110)));

    assertThat(card.falsePages()).hasSize(pages).flatMap(FalsePage::rules).containsExactly(0, 1);
  }

  @Test
  void oneJustifiedAlertJustifiesItsNotification() throws BadFileException {
    episodes =
        Episodes.of(
            List.of(
                Episode.listed(
                    minutes(100, 110),
                    List.of(LabelMatcher.equal("alertname", "B")),
                    "",
                    Episode.Kind.HARMFUL)));

    assertThat(
            score(
                    "receiver: pager",
                    Reach.PAGED,
                    rule(WEEK, firing("A", 100, 110)),
                    rule(WEEK, firing("B", 100, 110)))
                .falsePages())
        .isEmpty();
  }

  @Test
  void aCopyToASecondReceiverIsNoFurtherPage() throws BadFileException {
    Scorecard card =
        score(
            "receiver: chat, routes: [{continue: true}, {receiver: pager}]",
            Reach.NOTIFIED,
            rule(WEEK, firing("A", 100, 110)));

    assertThat(card.falsePagesByReceiver()).hasSize(2);
    assertThat(card.whole().falsePages()).isEqualTo(1);
  }

  @Test
  void theAlertsOfUnscoredRulesAndUntestedTimesDoNotCount() throws BadFileException {
    RuleFirings scored = rule(minutes(500, 600), firing("A", 100, 110));
    Deliveries deliveries =
        deliver("receiver: pager", scored, rule(WEEK, firing("Watchdog", 550, 560)));

    assertThat(
            new Scorecard(WEEK, List.of(), List.of(scored), deliveries, Reach.PAGED).falsePages())
        .isEmpty();
  }

  @Test
  void thePagesOnANewMetricAreNotDilutedByTheTimeBeforeIt() throws BadFileException {
    Scorecard card =
        score(
            "receiver: pager",
            Reach.PAGED,
            rule(WEEK, firing("A", 100, 110)),
            rule(minutes(6 * 1440, 7 * 1440), firing("B", 9_000, 9_010)));

    assertThat(card.whole().falsePagesPerWeek()).isCloseTo(1 + 7, within(1e-6));
  }

  @Test
  void aPeriodHasThePagesAndIncidentsThatBeginInIt() throws BadFileException {
    Scorecard card =
        score(
            "receiver: pager",
            Reach.FIRED,
            rule(WEEK, firing("A", 1_001, 1_010), firing("A", 5_040, 5_050)));

    assertThat(card.in(minutes(0, 5_040)))
        .isEqualTo(new Tally(1, List.of(new Tally.Catch(incident, 1_001 * MINUTE)), 0, 0, 0.5));
    assertThat(card.in(minutes(5_040, 10_080))).isEqualTo(new Tally(0, List.of(), 1, 0, 0.5));
  }

  @Test
  void delaysAreThoseOfTheFirstAlertToGetThatFar() throws BadFileException {
    RuleFirings alerts = rule(WEEK, firing("A", 1_001, 1_010), firing("B", 1_003, 1_010));
    Delays paged =
        Delays.of(
            incident,
            deliver("receiver: chat, routes: [{receiver: pager, matchers: [alertname=B]}]", alerts)
                .list());

    assertThat(paged).isEqualTo(new Delays(60, 90, 210)).matches(Delays::isPaged);
    assertThat(Delays.of(incident, deliver("receiver: chat", alerts).list()).isPaged()).isFalse();
  }

  @Test
  void aWarningThatLeadsIntoItsIncidentCatchesItAndAnUndecidedOneIsNoNoise()
      throws BadFileException {
    AlertMarks marks =
        new AlertMarks(
            List.of(new AlertMarks.Justified(minutes(400, 1_040), List.of(incident))),
            TimeRanges.of(minutes(3_000, 3_600)));
    RuleFirings rule =
        new RuleFirings(
            List.of(firing("A", 400, 1_040), firing("A", 3_000, 3_600), firing("A", 5_000, 5_010)),
            new RuleEpisodes(episodes, new ScopeLabels(Labels.EMPTY, Labels.EMPTY), alert -> marks),
            TimeRanges.of(WEEK));

    Tally tally = score("receiver: pager", Reach.FIRED, rule).whole();

    assertThat(tally.text())
        .isEqualTo(
            "1 of 1 incident, 10h ahead, 1 false page (1 a week), 3 undecided notifications");
    assertThat(tally.falsePages()).isEqualTo(4);
    assertThat(tally.isWithin(1)).isTrue();
  }
}
