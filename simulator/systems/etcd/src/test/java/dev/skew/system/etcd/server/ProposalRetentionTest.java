package dev.skew.system.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.raft.RaftInput;
import org.junit.jupiter.api.Test;

class ProposalRetentionTest {

  @Test
  void aMemberWithoutALeaderKeepsOnlyWantedAndForwardedProposals() {
    ProposalQueue queue = new ProposalQueue();
    RaftInput input = new RaftInput.Tick();
    queue.addForwarded(input);

    for (long id = 1; id <= 10_000; id++) {
      queue.dropAbandoned(each -> each == 7);
      queue.addLocal(id, input);
    }

    assertThat(queue.size()).isLessThan(100);
    assertThat(queue.contains(7)).isTrue();
    assertThat(queue.poll(each -> false)).isSameAs(input);
  }
}
