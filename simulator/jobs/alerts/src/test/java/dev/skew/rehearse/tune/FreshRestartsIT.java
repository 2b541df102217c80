package dev.skew.rehearse.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.judge.AlertCases;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.setting.Addition;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Routing;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.testkit.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks recommendations against rolling restarts that tuning has not seen. */
@Tag("soak")
@Order(3)
@Tag(Soak.LONG)
class FreshRestartsIT {

  private static final String SCENARIO =
      """
      name: restarts
      duration: 32m
      topology:
        nodes: [{ role: etcd, count: %d }, { role: client }]
      workloads:
        - { name: a, target: consensus, start: 5s, open: { rate: 2/s }, mix: { write: 1 } }
      timeline:
      """;

  @Test
  void noRecommendationForTheEtcdMixinFires() throws Exception {
    Path file = PublicRules.path("mixins/etcd-alerts.yaml");
    assumeTrue(Files.exists(file), "set SKEW_MONITORING_FILES to the public monitoring files");
    RuleSet ruleSet = AlertCases.read(Files.readString(file), Routing.usual());
    TuningPlan plan =
        TuningPlan.of(
            ruleSet,
            Optional.empty(),
            MonitoringProfile.DEFAULT,
            Model.DEFAULT,
            /* adopts= */ true);

    Tuning tuning = Tunings.tune(plan.setup(ruleSet, Seeds.of(1, TuningPlan.DEFAULT_SEEDS)));

    List<Rule> recommended = new ArrayList<>();
    tuning
        .rules()
        .forEach(rule -> rule.advice().ifPresent(each -> recommended.add(each.variant().rule())));
    for (Addition each : tuning.additions()) {
      recommended.addAll(each.reads());
      recommended.add(each.rule());
    }
    assertThat(recommended).extracting(Rule::name).contains("etcdHighNumberOfLeaderChanges");
    for (long seed = 101; seed <= 130; seed++) {
      assertThat(Tunings.fired(recommended, 60_000, restarts(seed), seed))
          .as("seed %d", seed)
          .isEmpty();
    }
  }

  /** Up to two minutes per member, which is more than the built-in event takes. */
  private static Scenario restarts(long seed) {
    RandomSource random = new Seed(seed).random();
    int members = seed % 3 == 0 ? 3 : 5;
    int down = 30 + random.nextInt(91);
    int period = down + 5 + random.nextInt(55);
    StringBuilder text = new StringBuilder(SCENARIO.formatted(members));
    for (int i = 0; i < members; i++) {
      text.append(
          "  - { at: %ds, fault: chaos node restart --nodes %s --down %ds }\n"
              .formatted(300 + i * period, seed % 2 == 0 ? "leader" : "etcd-" + i, down));
    }
    return AlertCases.parse(text.toString());
  }
}
