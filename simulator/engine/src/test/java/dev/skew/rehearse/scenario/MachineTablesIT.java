package dev.skew.rehearse.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.skew.rehearse.scenario.NodeSettings.Profile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineTablesIT {

  @Test
  void theModelSelectsTheDefaultProfile() throws ScenarioException {
    assertThat(read("").profile()).isEqualTo(Profile.TYPICAL);
    assertThat(read("model: 1")).isEqualTo(read("nodes: { profile: constant }"));
    assertThat(read("model: 1\nnodes: { default: { queue: 5 } }").standard().disk())
        .isEqualTo(Profile.CONSTANT.settings().standard().disk());
  }

  @Test
  void keysOverrideTheProfileInAnyOrder() throws ScenarioException {
    NodeSettings lab = Profile.LAB.settings();

    NodeSettings nodes =
        read(
            """
            nodes:
              byNode: { etcd-1: { disk: { fsync: 5ms } } }
              sharedHost: { cores: 8 }
              default: { queue: 7 }
              profile: lab
            """);

    assertThat(nodes.of("etcd-1").disk().fsync()).isEqualTo(Distributions.micros(5_000));
    assertThat(nodes.of("etcd-1").queueBound()).isEqualTo(7);
    assertThat(nodes.of("etcd-1").service()).isEqualTo(lab.standard().service());
    assertThat(nodes.of("etcd-0").disk()).isEqualTo(lab.standard().disk());
    assertThat(nodes.sharedHost().orElseThrow().cores()).isEqualTo(8);
  }

  @Test
  void aNodeInheritsFromTheProfileWithoutADefault() throws ScenarioException {
    NodeSettings nodes = read("nodes: { profile: lab, byNode: { etcd-1: { queue: 7 } } }");

    assertThat(nodes.of("etcd-1").disk()).isEqualTo(Profile.LAB.settings().standard().disk());
    assertThat(nodes.sharedHost()).isPresent();
  }

  @Test
  void aDistributionHasTheGivenPercentiles() throws ScenarioException {
    NodeSettings nodes =
        read("nodes: { default: { boot: { percentiles: { p50: 2ms, p90: 3ms, p99: 40ms } } } }");

    List<Duration> samples = ((Distribution.Empirical) nodes.standard().boot()).samples();

    assertThat(samples).isSorted();
    assertThat(millisAt(samples, 0.5)).isCloseTo(2, withinPercentage(1));
    assertThat(millisAt(samples, 0.9)).isCloseTo(3, withinPercentage(1));
    assertThat(millisAt(samples, 0.99)).isCloseTo(40, withinPercentage(4));
  }

  @Test
  void rejectsInvalidProfilesAndPercentiles() {
    assertRejected("nodes: { profile: tipical }", "did you mean typical?");
    assertRejected(
        "nodes: { default: { boot: { percentiles: { p50: 2ms, p99: 1ms } } } }",
        "a higher percentile must not be below a lower one");
    assertRejected(
        "nodes: { default: { boot: { percentiles: { p50: 2ms } } } }", "missing required key p99");
    assertRejected(
        "nodes: { sharedHost: { stallInterval: 2ms, stall: 5ms } }",
        "must be shorter on average than stallInterval");
  }

  private static void assertRejected(String section, String problem) {
    assertThatThrownBy(() -> read(section))
        .isInstanceOfSatisfying(
            ScenarioException.class, e -> assertThat(e.problems().toString()).contains(problem));
  }

  private static double millisAt(List<Duration> samples, double quantile) {
    return samples.get((int) (quantile * samples.size())).toNanos() / 1e6;
  }

  private static NodeSettings read(String section) throws ScenarioException {
    String text = "name: a\nduration: 1s\ntopology: { nodes: [{ role: etcd, count: 3 }] }\n";
    return ScenarioReader.read("a.yaml", text + section).machinery().nodes();
  }
}
