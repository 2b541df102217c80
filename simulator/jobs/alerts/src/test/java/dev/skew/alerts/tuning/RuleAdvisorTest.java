package dev.skew.alerts.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.history.PressHistory;
import dev.skew.history.threshold.Studies;
import dev.skew.judge.AlertCases;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.Evaluators;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.RunSources;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.Seeds;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.job.RunCache;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleAdvisorTest {

  @Test
  void anAlertStandsInForAnotherOnlyIfItCountsInAllOfItsGroups() {
    String rule = "{alert: Down, expr: 'etcd_server_has_leader{namespace=~\"%s\"} == 0'}";
    RuleSet rules =
        AlertCases.ruleSet(
            Stream.of("alpha|beta", "alpha", "beta", "gamma")
                .map(rule::formatted)
                .toArray(String[]::new));
    JudgedRules judged = afterOneRun(rules);

    assertThat(RuleAdvisor.peersIn(judged))
        .containsExactly(List.of(), List.of(0), List.of(0), List.of());
  }

  @Test
  void aRuleThatMissesIncidentsIsNotLoosenedForSimulatedNoise() throws Exception {
    Tuning.RuleTuning result =
        adviceWithSimulatedNoise(900, m -> PressHistory.isIncident(m) ? 95 : 70);

    assertThat(result.advice()).isEmpty();
    assertThat(result.whyNotLoosened().orElseThrow())
        .contains("already misses failures on the history");
  }

  @ParameterizedTest
  @CsvSource({"900, false", "120, true"})
  void adviceComesFromTheHistoryUnlessASimulatedSettingStopsTheNoise(
      double inFaults, boolean isFromHistory) throws Exception {
    Tuning.RuleTuning result =
        adviceWithSimulatedNoise(
            inFaults, m -> PressHistory.isIncident(m) ? 900 : Math.max(70, PressHistory.blips(m)));

    assertThat(result.advice()).isPresent();
    assertThat(result.proposal().isPresent()).isEqualTo(isFromHistory);
    assertThat(result.whyNotLoosened()).isEmpty();
  }

  private static Tuning.RuleTuning adviceWithSimulatedNoise(
      double inFaults, IntToDoubleFunction recorded) throws Exception {
    RuleSet rules = Studies.rules("alert: A, expr: sheets > 100");
    JudgedRules judged =
        new ScriptedRuns(rules, 120, inFaults)
            .judgedWith(
                Studies.study(
                    rules,
                    new PressHistory().with("sheets", recorded).request(PressHistory.INCIDENTS)));
    RuleAdvisor advisor = RuleAdvisor.of(judged).get(0);
    Score score = judged.runs().get(0).score();
    return advisor.result(
        "A",
        advisor.options(List.of()).stream().findFirst(),
        new Tuning.Delivery(score, score, List.of(), List.of()));
  }

  private static JudgedRules afterOneRun(RuleSet rules) {
    TuningPlan plan =
        TuningPlan.of(
            rules, Optional.empty(), MonitoringProfile.DEFAULT, Model.DEFAULT, /* adopts= */ true);
    TuningSetup setup = TuningSetup.of(rules, plan.experiments(), Seeds.of(1, 2)).planned(plan);
    Tuner tuner =
        new Tuner(RunSources.of(new Simulation(), RunCache.NONE), setup, Optional.empty());
    TrialOutcome outcome = tuner.run(tuner.next().get(0));
    RuleEvaluator evaluator = Evaluators.of(rules, true, each -> Optional.empty());
    return JudgedRules.of(
        rules, RuleRuns.of(evaluator, RuleRuns.TUNED, List.of(outcome)), setup, Optional.empty());
  }
}
