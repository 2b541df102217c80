package dev.skew.map.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.setting.Bound;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.verdict.Behavior;
import dev.skew.map.setting.SettingSweep.ScoredVariant;
import dev.skew.map.trial.Score;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedStudyTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # rule | idle | deploy | its seconds | fault | proposal
          expr: x > 100 | 5 | 120 | 60 | 900 | x > 200 for 0s
          expr: x > 100 | 5 | 200 | 600 | 900 | x > 300 for 0s
          expr: x > 100 | 5 | 201 | 600 | 900 | x > 500 for 0s
          expr: x > 100 | 5 | 900 | 70 | 900 | x > 100 for 2m
          expr: x > 100 | 5 | 900 | 71 | 900 | x > 100 for 3m
          expr: x < 100 | 130 | 90 | 600 | 1 | x < 50 for 0s
          expr: 'increase(x_total[1m]) > 100' | 0 | 120 | 600 | 900 | increase(x_total[1m]) > 300 for 0s
          expr: x > 100, for: 10m | 5 | 120 | 60 | 900 | x > 100 for 2m
          expr: 'avg_over_time(x[2m]) > 100', for: 10m | 5 | 120 | 60 | 900 | avg_over_time(x[2m]) > 100 for 3m
          expr: x > 100 | 5 | 24 | 60 | 60 | x > 50 for 0s
          expr: x > 100 | 5 | 24 | 60 | 90 | x > 75 for 0s
          """)
  void theFastestSettingThatIsClearOfRoutineEventsComesFirst(
      String rule, double idle, double deploy, int seconds, double fault, String expected) {
    SimulatedStudy study =
        study(new ScriptedRule(rule, idle).deploy(deploy, seconds).fault("crash", fault));

    SimulatedStudy.Result result = study.search(List.of());

    assertThat(settings(result)).startsWith(expected);
    assertThat(result.notes()).isEmpty();
    assertThat(study.lacksMargin(result.proposals().get(0).variant())).isFalse();
  }

  @Test
  void withoutRoomForAMarginTheSmallestKindOfChangeComesFirst() {
    SimulatedStudy study =
        study(new ScriptedRule("expr: x > 100").deploy(140, 900).fault("crash", 160));

    SimulatedStudy.Result result = study.search(List.of());

    assertThat(settings(result)).startsWith("x > 150 for 0s", "x > 100 for 15m", "x > 150 for 15m");
    assertThat(study.lacksMargin(result.proposals().get(0).variant())).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          x > 100 | 120 | 1200 | 120 | a threshold of 200 would stop its false positives, but would miss faults
          x > 100 | 9000 | 60 | 50 | 'for: 2m' would stop its false positives, but no fault here shows
          x > 100 | 9000 | 5000 | 9000 | no threshold or 'for' duration that was tried
          x > 100 | 120 | 7200 | 900 | its value was still getting worse at the end of a deploy run
          rate(x[1h]) > 100 | 120 | 60 | 900 | its 1h window is only partly filled
          """)
  void aRuleThatStaysNoisySaysWhy(
      String expression, double deploy, int seconds, double fault, String reason) {
    SimulatedStudy.Result result =
        search(
            new ScriptedRule("expr: '" + expression + "'")
                .deploy(deploy, seconds)
                .fault("crash", fault));

    assertThat(result.proposals()).isEmpty();
    assertThat(result.whyNotLoosened().orElseThrow()).startsWith(reason);
  }

  @ParameterizedTest
  @CsvSource({"53, false", "54, true"})
  void aLongWindowIsLoosenedIfHistoryFillsItBeforeTheEvent(int minutes, boolean isLoosened) {
    ScriptedRule rule =
        new ScriptedRule("expr: 'rate(x[1h]) > 100'")
            .deployAfter(Duration.ofMinutes(minutes), 120, 60)
            .fault("crash", 900);

    assertThat(search(rule).proposals().isEmpty()).isEqualTo(!isLoosened);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # for | deploy | its seconds | fault | on held-out seeds | note
          0s | 23 | 60 | 60 | 60 | no benign event made its condition true
          0s | 45 | 60 | 60 | 60 | too little margin
          10m | 120 | 59 | 900 | 900 | no benign event kept its condition true for long
          10m | 120 | 400 | 900 | 900 | too little margin
          0s | 24 | 60 | 90 | 6 | a threshold of 75 was not significantly faster
          3h | 120 | 7200 | 6 | 6 | still pending at the end of a deploy run
          """)
  void aRuleThatIsNotTightenedSaysWhy(
      String duration, double deploy, int seconds, double fault, double heldOut, String note) {
    SimulatedStudy.Result result =
        search(
            new ScriptedRule("expr: x > 100, for: " + duration)
                .deploy(deploy, seconds)
                .fault("crash", fault, heldOut));

    assertThat(result.proposals()).isEmpty();
    assertThat(result.notes()).singleElement().asString().contains(note);
  }

  @Test
  void aSoundRuleGetsNeitherAProposalNorANote() {
    assertThat(search(new ScriptedRule("expr: x > 100").deploy(30, 60).fault("crash", 900)))
        .isEqualTo(new SimulatedStudy.Result(List.of(), List.of(), Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({"warning, 6, true", "info, 6, false", "critical, 120, false"})
  void aFaultIsLeftOnlyToAQuietRuleThatIsAsUrgent(
      String severity, double peerNoise, boolean isLoosened) {
    ScriptedRule rule =
        new ScriptedRule("expr: x > 100").deploy(120, 1200).fault("crash", 900).fault("slow", 120);
    ScriptedRule peer =
        new ScriptedRule("expr: y > 100, labels: {severity: " + severity + "}")
            .deploy(peerNoise, 60)
            .fault("slow", 900);

    assertThat(search(rule, peer).proposals().isEmpty()).isEqualTo(!isLoosened);
  }

  @ParameterizedTest
  @CsvSource({"900, false", "6, true"})
  void aRuleIsNotStretchedOverAFaultThatAnotherDetects(double peerValue, boolean isTightened) {
    ScriptedRule rule = new ScriptedRule("expr: x > 100").deploy(30, 60).fault("crash", 60);

    assertThat(
            search(rule, new ScriptedRule("expr: y > 100").fault("crash", peerValue))
                .proposals()
                .isEmpty())
        .isEqualTo(!isTightened);
  }

  @Test
  void aLooserSettingMustAlsoFireOnTheHeldOutSeeds() {
    assertThat(
            search(new ScriptedRule("expr: x > 100").deploy(120, 60).fault("crash", 900, 6))
                .proposals())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"30, 60, false", "120, 900, true"})
  void aDiscardedRunPreventsOnlyTightening(double deploy, double fault, boolean isChanged) {
    ScriptedRule rule = new ScriptedRule("expr: x > 100").deploy(deploy, 60).fault("crash", fault);

    SimulatedStudy.Result result = study(rule).search(rule.runs().outcomes().subList(0, 1));

    assertThat(result.proposals().isEmpty()).isEqualTo(!isChanged);
  }

  @ParameterizedTest
  @CsvSource({"BLIND_SPOT", "OVERSENSITIVE", "NOT_CONCERNED", "FIRES_ON_ASSUMPTION"})
  void noSettingIsProposedForAnotherDefectOrAnOpenVerdict(Behavior behavior) {
    ScriptedRule rule =
        new ScriptedRule("expr: x > 100, for: 10m").deploy(120, 60).fault("crash", 900);

    assertThat(new SimulatedStudy(rule.judged(behavior), List.of()).search(List.of()).proposals())
        .isEmpty();
  }

  @Test
  void aRuleOnOtherAlertsIsNotVaried() {
    assertThat(
            search(
                    new ScriptedRule("expr: count(ALERTS) > 100")
                        .deploy(120, 60)
                        .fault("crash", 900))
                .notes())
        .containsExactly("not varied: it reads the state of alerts");
  }

  @Test
  void aProposalNamesItsBoundsAndCaveats() {
    SimulatedStudy study =
        study(
            new ScriptedRule("expr: wait_milliseconds > 100").deploy(120, 90).fault("crash", 900));
    String peak = "threshold is bounded by deploy: the value reached 120";

    Proposal<Score> proposal = study.search(List.of()).proposals().get(0);

    assertThat(proposal.caveats()).containsExactly("the metric is in milliseconds");
    assertThat(proposal.bounds()).map(Bound::text).containsExactly(peak);
    assertThat(study.bounds())
        .map(Bound::text)
        .containsExactly(peak, "'for' is bounded by deploy: the condition held for 1m30s");
    assertThat(study.sweep(Optional.of(proposal.variant())).best())
        .map(ScoredVariant::variant)
        .contains(proposal.variant());
  }

  @Test
  void theSweepShowsWhatSilenceCostsInTime() {
    SettingSweep sweep =
        study(
                new ScriptedRule("expr: x > 100")
                    .deploy(900, 60)
                    .fault("crash", 900)
                    .fault("unseen", 6))
            .sweep(Optional.empty());

    assertThat(sweep.front())
        .map(each -> text(each.variant().rule()))
        .containsExactly("x > 100 for 0s", "x > 100 for 1m");
    assertThat(sweep.distinct())
        .map(sweep.meanUndetectedSeconds()::applyAsDouble)
        .containsExactly(0.0, 30.0, 60.0, 120.0, 180.0, 300.0, 600.0, 900.0);
  }

  @Test
  void theSweepOmitsSettingsWhosePagesOnTheHistoryWereNotCounted() {
    SettingSweep sweep =
        study(new ScriptedRule("expr: x > 100").recorded(160).fault("crash", 900))
            .sweep(Optional.empty());

    assertThat(sweep.tried())
        .map(each -> text(each.variant().rule()))
        .startsWith("x > 100 for 0s")
        .contains("x > 200 for 0s", "x > 100 for 10m")
        .doesNotContain("x > 150 for 0s", "x > 100 for 5m");
  }

  private static SimulatedStudy study(ScriptedRule rule, ScriptedRule... peers) {
    return new SimulatedStudy(rule.judged(), Stream.of(peers).map(ScriptedRule::judged).toList());
  }

  private static SimulatedStudy.Result search(ScriptedRule rule, ScriptedRule... peers) {
    return study(rule, peers).search(List.of());
  }

  private static List<String> settings(SimulatedStudy.Result result) {
    return result.proposals().stream().map(each -> text(each.rule())).toList();
  }

  private static String text(Rule.Alerting rule) {
    return PromqlEngine.format(rule.expression()) + " for " + Durations.format(rule.forMillis());
  }
}
