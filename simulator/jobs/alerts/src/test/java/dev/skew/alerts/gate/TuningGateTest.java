package dev.skew.alerts.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.Delivery;
import dev.skew.alerts.tuning.Tuning.GroupResult;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.alerts.tuning.Tuning.Scores;
import dev.skew.judge.AlertCases;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.judge.score.Detection;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Judge;
import dev.skew.map.plan.UntestedRule;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Noise;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Undelivered;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gates on stated scores of simulated runs. */
class TuningGateTest {

  private static final Score DETECTS = score(List.of(60.0, 60.0), 0);
  private static final Score MISSES = score(List.of(), 0);

  private final List<UntestedRule> untested = new ArrayList<>();
  private final List<Undelivered> obstacles = new ArrayList<>();
  private List<PlannedFault> aimed = List.of();
  private List<AssumedBinding> bindings = List.of();
  private Behavior behavior = Behavior.FAULT_FALLS_SHORT;
  private boolean isRouted;
  private boolean allowsUntested;
  private boolean allowsAssumed;

  /** Two crashes, and a week without a fault. */
  private static Score score(List<Double> delays, int falseAlarms) {
    return new Score(
        Map.of(NamedFault.of(FaultClass.CRASH), Detection.of(delays, 2)),
        delays.size(),
        falseAlarms,
        falseAlarms,
        List.of(new Noise("s", Noise.IDLE, falseAlarms, 1, 1)),
        false,
        List.of());
  }

  @SuppressWarnings("NullAway") // a gate reads no sweep
  private RuleTuning rule(String name, Score score) {
    Rule.Alerting alert =
        AlertCases.ruleSet("{alert: " + name + ", expr: up == 0}").alerts().get(0);
    AlertFacts facts =
        new AlertFacts(
            "", Basis.KNOWN, List.of(), bindings, Map.of(), List.of(), true, false, aimed);
    return new RuleTuning(
        name,
        alert,
        facts,
        Judge.of(behavior.seen("")),
        score,
        Optional.empty(),
        null,
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty(),
        new Delivery(score, score, obstacles, List.of()),
        List.of(),
        Optional.empty());
  }

  /** Its alerts fire as those of its first rule do, and warn unless they meet an obstacle. */
  private GroupResult group(String name, RuleTuning... rules) {
    Score notified = obstacles.isEmpty() ? rules[0].score() : MISSES;
    Scores scores = new Scores(rules[0].score(), notified, MISSES);
    Scores confirmed = rules[0].isAssumed() ? new Scores(MISSES, MISSES, MISSES) : scores;
    return new GroupResult(name, List.of(rules), scores, confirmed, List.of(), Optional.empty());
  }

  private List<String> results(String requirements, GroupResult... groups) {
    List<RuleTuning> rules = Stream.of(groups).flatMap(each -> each.rules().stream()).toList();
    Tuning tuning =
        new Tuning(
            "s",
            Seeds.of(1, 2),
            0,
            0,
            0,
            MISSES,
            Map.of(),
            rules,
            List.of(groups),
            MISSES,
            Map.of(),
            Optional.empty(),
            List.of(),
            MISSES,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Gate gate =
        new Gate(Requirement.parse(requirements), isRouted, allowsUntested, false, allowsAssumed);
    return new TuningGate(gate, tuning, untested)
            .evaluate(
                () ->
                    new DeliveryCheck(Routing.usual(), new SelectorCoverage(List.of(), List.of())))
            .stream()
            .map(each -> each.subject() + ": " + each.status().label() + " " + each.reasons())
            .toList();
  }

  @Test
  void eachMeasureReadsItsOwnFigure() {
    RuleTuning rule = rule("A", score(List.of(60.0, 60.0), 2));
    Scores scores = new Scores(rule.score(), score(List.of(90.0, 90.0), 3), MISSES);
    GroupResult group =
        new GroupResult("", List.of(rule), scores, scores, List.of(), Optional.empty());

    assertThat(
            results(
                "recall>=1,page-recall>=1,precision>=0.4,precision>=0.5,false-alerts<=3/week,false-alerts<=2/week,false-pages<=0/week",
                group))
        .containsExactly(
            "recall>=1 for crash: met []",
            "page-recall>=1 for crash: not-met []",
            "precision>=0.4: met []",
            "precision>=0.5: not-met []",
            "false-alerts<=3/week: met []",
            "false-alerts<=2/week: not-met []",
            "false-pages<=0/week: not-met []");
  }

  @Test
  void rulesThatNeverFireHaveNoRateOfFalsePages() {
    assertThat(results("false-pages<=1/week", group("", rule("A", MISSES))))
        .containsExactly("false-pages<=1/week: not-tested []");
  }

  @Test
  void aRoutingThatDropsAnAlertFailsTwiceButAnInhibitionIsIntended() {
    isRouted = true;
    obstacles.add(new Undelivered(Undelivered.Cause.MUTED, "pager", "muted"));
    obstacles.add(new Undelivered(Undelivered.Cause.INHIBITED, "pager", "inhibited"));

    assertThat(results("recall>=1", group("", rule("A", DETECTS))))
        .containsExactly(
            "recall>=1 for crash: not-met [A: muted, A: inhibited]",
            "alert delivery: not-met [A: muted]");
  }

  @Test
  void anUntestedRuleLeavesAMissOpenUnlessItIsAllowedOrDefective() {
    untested.add(new UntestedRule("B", UntestedRule.Cause.NO_SERIES, "no series"));
    GroupResult sound = group("", rule("A", MISSES), rule("B", MISSES));
    behavior = Behavior.FALSE_ALARMS;
    GroupResult defective = group("", rule("A", MISSES), rule("B", MISSES));

    assertThat(results("recall>=1", sound))
        .containsExactly(
            "recall>=1 for crash: not-tested [no tested rule detects it, but an untested rule might]",
            "rule coverage: not-tested [B: no series]");
    assertThat(results("recall>=1", defective)).startsWith("recall>=1 for crash: not-met []");
    allowsUntested = true;
    assertThat(results("recall>=1", sound)).containsExactly("recall>=1 for crash: not-met []");
  }

  @Test
  void eachGroupMustMeetARequirementByItself() {
    untested.add(new UntestedRule("B", UntestedRule.Cause.NO_SERIES, "no series"));
    GroupResult shop = group("shop", rule("A", DETECTS));
    GroupResult mail = group("mail", rule("B", MISSES));

    assertThat(results("recall>=1", shop, mail))
        .startsWith("recall>=1 for crash in shop: met []", "recall>=1 in mail: not-tested []");
    allowsUntested = true;
    assertThat(results("recall>=1", shop, mail))
        .containsExactly("recall>=1 for crash in shop: met []");
    assertThat(results("recall>=1", shop)).containsExactly("recall>=1 for crash: met []");
    assertThat(results("recall>=1", mail)).containsExactly("recall>=1: not-tested []");
  }

  @Test
  @SuppressWarnings("NullAway") // a gate reads only the metric of a binding
  void aRuleOnAnAssumedBindingCountsOnlyIfAllowed() {
    RuleTuning confirmed = rule("B", MISSES);
    bindings = List.of(new AssumedBinding("orders_total", null, "", ""));
    GroupResult group = group("", rule("A", DETECTS), confirmed);

    assertThat(results("recall>=1", group))
        .containsExactly(
            "recall>=1 for crash: not-tested [only rules with assumed bindings detect it]",
            "assumed bindings: not-tested [A: orders_total]");
    allowsAssumed = true;
    assertThat(results("recall>=1", group)).containsExactly("recall>=1 for crash: met []");
  }

  @ParameterizedTest
  @CsvSource({"crashes, 2, 0", "crashes, 1, 1", "others, 2, 1"})
  void aMissedFaultDoesNotCountIfItsFamilyHasALargerSize(String family, int size, int counted) {
    aimed = List.of(fault("crash", "crashes", 1, false), fault("second", family, size, false));

    assertThat(results("recall>=1", group("", rule("A", MISSES)))).hasSize(counted);
    assertThat(results("recall>=1", group("", rule("A", DETECTS)))).hasSize(1);
  }

  @Test
  void aMissedSmallerSizeCountsIfItHurtsUsers() {
    aimed = List.of(fault("crash", "crashes", 1, true), fault("second", "crashes", 2, true));

    assertThat(results("recall>=1", group("", rule("A", MISSES))))
        .containsExactly("recall>=1 for crash: not-met []");
  }

  private static PlannedFault fault(String name, String family, int size, boolean hurtsUsers) {
    return new PlannedFault(
        name,
        name,
        name,
        true,
        Optional.empty(),
        family,
        size,
        hurtsUsers,
        Optional.empty(),
        Optional.empty());
  }
}
