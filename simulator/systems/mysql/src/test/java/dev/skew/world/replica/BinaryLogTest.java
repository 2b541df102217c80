package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class BinaryLogTest {

  @Test
  void transactionsAreSyncedInOrder() {
    BinaryLog log = new BinaryLog(new ReplicaSettings.Log(0, 1 << 20));

    assertThatThrownBy(() -> log.commit(2))
        .isInstanceOf(AssertionError.class)
        .hasMessage("transaction 2 is synced after 0");
  }
}
