package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitTimesTest {

  private final CommitTimes times = new CommitTimes();

  @Test
  void anEntryKeepsTheTimeOfItsFirstCommit() {
    times.onCommitted(3, 10);
    times.onCommitted(2, 15);
    times.onCommitted(5, 20);

    assertThat(times.nanosOf(3)).isEqualTo(10);
    assertThat(times.nanosOf(4)).isEqualTo(20);
  }

  @Test
  void aTruncatedIndexIsCommittedAgain() {
    times.onCommitted(3, 10);
    times.onCommitted(9, 20);

    times.truncateAfter(3);
    times.onCommitted(4, 30);

    assertThat(times.nanosOf(4)).isEqualTo(30);
  }

  @Test
  void aLongLogNeedsLittleMemoryAndKeepsAgesWithinOnePercent() {
    long last = 1_000_000;
    for (long index = 1; index <= last; index++) {
      times.onCommitted(index, index);
    }

    assertThat(times.estimatedBytes()).isLessThan(200_000);
    for (long age = 1; age < last; age *= 3) {
      assertThat(last - times.nanosOf(last - age)).isBetween(age, age + age / 100 + 1);
    }
  }
}
