package dev.skew.map.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.judge.AlertCases;
import dev.skew.kernel.SimTime;
import dev.skew.map.trial.TrialOutcome.FaultWindow;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Replays;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.job.RunCache;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialRunnerTest {

  static final String SCENARIO =
      """
      name: small
      start: 2026-11-01T09:00:00Z
      duration: 4m
      topology:
        nodes:
          - { role: etcd, count: 3, version: 3.4.23 }
          - { role: client }
      workloads:
        - name: config
          target: consensus
          open: { rate: 1/s }
          keys: { count: 20 }
          mix: { linearizable: 50, write: 50 }
      timeline:
        - { at: [60s, 70s], for: 90s, fault: chaos network partition --nodes 1 }
        - { at: [60s, 70s], fault: chaos time jump --by +2s --nodes 1 }
      """;

  /** Replaying rules after a run gives the same alerts as evaluating them live. */
  @Test
  void replayAgreesWithLiveEvaluation() throws ScenarioException {
    RunRequest request = RunRequest.of(scenario(), 3);
    Monitoring live = new Monitoring(request, RulePack.standard());
    long endNanos = new Simulation().run(request, live).virtualNanos();
    Monitoring afterwards = new Monitoring(request, List.of());
    new Simulation().run(request, afterwards);

    List<AlertEpisode> episodes =
        AlertEpisode.of(
            Replays.run(
                RulePack.standard(),
                afterwards.hindsight(),
                afterwards.millisAt(0),
                afterwards.millisAt(endNanos)));

    assertThat(episodes).hasSizeGreaterThan(3);
    assertThat(episodes).isEqualTo(live.alerts(Routing.usual(), endNanos).episodes());
  }

  @Test
  void eachTrialInjectsOneFaultAtItsScenarioTime() throws ScenarioException {
    Experiment experiment = Experiment.byClass(scenario());
    TrialRunner runner = runnerOf(List.of());

    List<TrialOutcome> outcomes =
        experiment.trials(3, 4, false).stream().limit(2).map(runner::run).toList();

    assertThat(outcomes).extracting(each -> each.key().seed()).containsExactly(3L, 3L);
    assertThat(outcomes.get(0).fault()).contains(NamedFault.of(FaultClass.CLOCK));
    assertThat(outcomes.get(0).faultWindows()).hasSize(1);
    assertThat(outcomes.get(0).faultWindows().get(0).startMillis()).isBetween(60_000L, 70_000L);
    assertThat(outcomes.get(1).faultWindows()).isEmpty();
    assertThat(outcomes.get(1).durationMillis())
        .isEqualTo(240 * SimTime.SECOND / SimTime.MILLISECOND);
  }

  @ParameterizedTest
  @CsvSource({"--duration 2m, 150000", "'', " + Long.MAX_VALUE})
  void aFaultThatUsersDoNotNoticeIsPresentUntilItIsCleared(String duration, long recoveredMillis) {
    String timeline = "timeline: [{at: 30s, fault: chaos workload --factor 2 " + duration + "}]";
    Scenario masked = AlertCases.parse(SCENARIO.replaceFirst("(?s)timeline:.*", timeline));

    TrialOutcome outcome =
        runnerOf(List.of()).run(Experiment.byClass(masked).trials(1, 1, false).get(0));

    assertThat(outcome.faultWindows()).containsExactly(new FaultWindow(30_000, recoveredMillis));
  }

  @Test
  void everyFaultRunsEvenWithOneSeed() throws ScenarioException {
    assertThat(Experiment.byClass(scenario()).trials(2, 2, false))
        .extracting(TuningTrial::label)
        .containsExactly("partition", "clock-skew", "quiet");
    assertThat(Experiment.byEntry(scenario()).trials(1, 3, false)).hasSize(9);
  }

  @Test
  void alarmsDerivedFromEpisodesEqualThoseOfTheRuleEngine() throws Exception {
    List<String> rules = new ArrayList<>();
    for (int forSeconds : List.of(0, 15, 20, 30, 45, 60)) {
      for (int keepSeconds : List.of(0, 10, 15, 30, 40)) {
        rules.add(
            "{alert: A%d, expr: up == 0, for: %ds, keep_firing_for: %ds}"
                .formatted(rules.size(), forSeconds, keepSeconds));
      }
    }
    RuleEvaluator evaluator =
        Evaluators.of(
            AlertCases.ruleSet(rules.toArray(String[]::new)), true, rule -> Optional.empty());
    Scenario flapping =
        AlertCases.etcd(
            "{at: 30s, every: 70s, until: 5m, for: 50s, fault: chaos node crash --nodes 1}");

    TrialOutcome outcome =
        runnerOf(List.of(evaluator)).run(Experiment.byClass(flapping).trials(1, 1, false).get(0));

    List<RuleRuns> all = RuleRuns.of(evaluator, 0, List.of(outcome));
    assertThat(all.get(0).in(outcome).alarms()).hasSizeGreaterThan(1);
    for (RuleRuns rule : all) {
      assertThat(ConditionPeriod.alarms(rule.in(outcome).episodes(0), rule.rule(), 15_000))
          .isEqualTo(rule.in(outcome).alarms());
    }
  }

  private static Scenario scenario() throws ScenarioException {
    return ScenarioReader.read("small.yaml", SCENARIO);
  }

  private static TrialRunner runnerOf(List<RuleEvaluator> evaluators) {
    return new TrialRunner(
        RunSources.of(new Simulation(), RunCache.NONE), evaluators, (rule, trial) -> false);
  }
}
