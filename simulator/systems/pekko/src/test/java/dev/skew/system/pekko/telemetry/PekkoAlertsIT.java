package dev.skew.system.pekko.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ScrapedScenario;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.system.pekko.PekkoSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The metrics of real nodes, and the built-in alerts on them. */
class PekkoAlertsIT {

  private static final String CLUSTER =
      """
      name: alerts
      duration: %ds
      topology: { nodes: [{ role: pekko, count: 3 }, { role: client }] }
      """;

  @Test
  void aHealthyClusterExportsEveryMetricAndFiresNoAlert() {
    ScrapedScenario run =
        run(
            150,
            """
            workloads:
              - { name: w, target: pekko, open: { rate: 1/s }, keys: { count: 4 }, mix: { write: 1 } }
            """);

    assertThat(fired(run)).isEmpty();
    assertThat(run.sum("pekko_cluster_members_up_count", 140)).isEqualTo(9);
    assertThat(run.sum("count(pekko_cluster_members_status == 3)", 140)).isEqualTo(6);
    assertThat(run.sum("pekko_cluster_sharding_region_hosted_entities_max{type='cart'}", 140))
        .isEqualTo(4);
    assertThat(run.series("{__name__=~'pekko_.*'}", 140))
        .extracting(Labels::metric)
        .hasSameElementsAs(
            new PekkoSystem().exportedSeries().stream().map(Labels::metric).toList());
  }

  @Test
  void withoutAResolverEachSideKeepsTheOtherAsUnreachable() {
    ScrapedScenario run =
        run(
            120,
            """
            pekko: { settings: { pekko.cluster.downing-provider-class: "" } }
            timeline: [{ at: 20s, fault: chaos network partition --nodes pekko-2 }]
            """);

    assertThat(fired(run))
        .filteredOn(name -> name.startsWith("Pekko"))
        .containsExactly("PekkoMembersUnreachable");
    assertThat(run.sum("pekko_cluster_members_unreachable_count{instance=~'pekko-2.*'}", 110))
        .isEqualTo(2);
    assertThat(run.series("pekko_cluster_members_reachability{instance=~'pekko-0.*'} == 1", 110))
        .extracting(labels -> labels.get("member"))
        .containsExactly("pekko://app@pekko-2:17355");
  }

  @Test
  void theSurvivorOfALostMajorityDownsItselfAndCannotJoin() {
    ScrapedScenario run =
        run(190, "timeline: [{ at: 20s, fault: 'chaos node crash --nodes pekko-0,pekko-1' }]");

    assertThat(fired(run))
        .filteredOn(name -> name.startsWith("Pekko"))
        .containsExactlyInAnyOrder("PekkoNodeDown", "PekkoNodeNotJoined", "PekkoTooFewMembers");
  }

  @Test
  void aFirstSeedThatRestartsAloneIsASplitBrain() {
    ScrapedScenario run =
        run(
            140,
            """
            pekko: { settings: { pekko.cluster.seed-nodes: ["pekko://app@a:17355", "pekko://app@b:17355"] } }
            timeline: [{ at: 20s, fault: chaos network partition --nodes pekko-0 }]
            expect: [{ invariant: one-singleton, verdict: violated }]
            """);

    assertThat(fired(run))
        .filteredOn(name -> name.startsWith("Pekko"))
        .containsExactly("PekkoSplitBrain");
  }

  private static ScrapedScenario run(int seconds, String sections) {
    Scenario scenario = TestScenarios.read(CLUSTER.formatted(seconds) + sections);
    return ScrapedScenario.of(scenario, scenario.builtInRules());
  }

  private static List<String> fired(ScrapedScenario run) {
    return run.monitoring().episodes().stream()
        .filter(episode -> episode.firedAtMillis().isPresent())
        .map(episode -> episode.alertName())
        .distinct()
        .toList();
  }
}
