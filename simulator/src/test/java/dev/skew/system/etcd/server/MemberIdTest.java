package dev.skew.system.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;

class MemberIdTest {

  /** Whoever has started an etcd without a flag has seen this number. */
  @Test
  void aMemberHasTheIdThatEtcdGivesIt() {
    String id = MemberId.of(new NodeId(0, "localhost"));

    assertThat(id).isEqualTo("8e9e05c52164694d");
  }
}
