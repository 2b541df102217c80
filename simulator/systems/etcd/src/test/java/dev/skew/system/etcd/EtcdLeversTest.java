package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.lever.TestLevers;
import org.junit.jupiter.api.Test;

class EtcdLeversTest {
  private static final String SYSTEM =
      """
      topology: { regions: [a, b, c], nodes: [{ role: etcd, count: 3, regions: [a, a, b] }] }
      """;

  @Test
  void moreMembersAreLinkedOnlyIfTheFaultDoesNotGrowWithThem() {
    assertThat(TestLevers.of(SYSTEM, "chaos node crash --nodes etcd-0,etcd-1").choices())
        .startsWith("topology.nodes[etcd].count=5");
    assertThat(TestLevers.of(SYSTEM, "chaos node crash --nodes majority").keys())
        .contains("consensus.election")
        .doesNotContain("topology.nodes[etcd].count");
  }

  @Test
  void placementIsLinkedOnlyToTheLossOfARegion() {
    assertThat(TestLevers.of(SYSTEM, "chaos node crash --nodes region:a").choices())
        .contains("topology.nodes[etcd].regions=[a, b, c]");
    assertThat(TestLevers.of(SYSTEM, "chaos node crash --nodes etcd-0").keys())
        .doesNotContain("topology.nodes[etcd].regions");
  }

  @Test
  void electionsComeSoonerAfterAPauseAndLaterUnderDelay() {
    assertThat(TestLevers.of(SYSTEM, "chaos node pause --nodes leader").choices())
        .contains("consensus.election=500ms");
    assertThat(TestLevers.of(SYSTEM, "chaos network delay --latency 1s --nodes leader").choices())
        .contains("consensus.election=5s");
  }

  @Test
  void preVoteIsOfferedOnlyToMembersWhoseVersionLacksIt() {
    String partition = "chaos network partition --nodes follower";
    String older = SYSTEM.replace("count: 3", "count: 3, version: 3.4.23");

    assertThat(TestLevers.of(older, partition).choices()).contains("consensus.preVote=true");
    assertThat(TestLevers.of(SYSTEM, partition).choices()).doesNotContain("consensus.preVote=true");
  }

  @Test
  void aResponseHasNoLevers() {
    assertThat(TestLevers.of(SYSTEM, "chaos node restart --nodes etcd-0").keys()).isEmpty();
  }
}
