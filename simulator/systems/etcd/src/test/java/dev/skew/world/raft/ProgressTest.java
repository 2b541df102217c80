package dev.skew.world.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ProgressTest {

  private final Progress unknown = Progress.unknown(Fixtures.N2, false, 11);
  private final Progress replicating = unknown.acknowledged(10).replicating();

  @Test
  void probingAMemberThatLostItsLogGoesBelowTheMatchIndex() {
    Progress rejected = replicating.probing().rejected(10, 0);

    rejected.checkCanFollow(replicating);

    assertThat(rejected.next()).isEqualTo(1);
    assertThat(rejected.match()).isEqualTo(10);
  }

  @Test
  void aBrokenInvariantIsReportedWithItsValues() {
    assertBroken(unknown, "match index went back from 10 to 0");
    assertBroken(replicating.sent(9), "next index 10 is not after match index 10");
    assertBroken(replicating.probing().sent(12), "1 messages in flight outside mode REPLICATE");
    assertBroken(replicating.withProbeSent(true), "a probe at 11 is pending outside mode PROBE");
    assertBroken(probing(0, 0), "next index 0 is before the log");
    assertBroken(probing(11, 20), "snapshot 20 is pending outside mode SNAPSHOT");
  }

  private static Progress probing(long next, long pendingSnapshot) {
    return new Progress(
        Fixtures.N2,
        false,
        Progress.Mode.PROBE,
        10,
        next,
        pendingSnapshot,
        true,
        false,
        Inflights.EMPTY,
        0);
  }

  private void assertBroken(Progress progress, String message) {
    assertThatThrownBy(() -> progress.checkCanFollow(replicating)).hasMessage(message);
  }
}
