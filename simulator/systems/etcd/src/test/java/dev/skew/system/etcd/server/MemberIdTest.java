package dev.skew.system.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;

class MemberIdTest {

  /** The well-known ID of an etcd that is started without flags. */
  @Test
  void aMemberHasTheIdThatEtcdGivesIt() {
    String id = MemberId.of(new NodeId(0, "localhost"));

    assertThat(id).isEqualTo("8e9e05c52164694d");
  }
}
