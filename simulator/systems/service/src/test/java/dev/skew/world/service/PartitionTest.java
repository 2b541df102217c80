package dev.skew.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import org.junit.jupiter.api.Test;

class PartitionTest {
  private final Partition partition = new Partition();

  @Test
  void aLongBacklogKeepsItsDepthAndAgeInLittleMemory() {
    for (int second = 0; second < 100_000; second++) {
      partition.append(1, false, second * SimTime.SECOND);
    }

    assertThat(partition.depth()).isEqualTo(100_000);
    assertThat(partition.ageNanos(100_000 * SimTime.SECOND)).isEqualTo(100_000 * SimTime.SECOND);
    assertThat(partition.estimatedBytes()).isLessThan(100_000);
  }

  @Test
  void poisonIsRemovedFromAnyPosition() {
    partition.append(1, true, 0);
    partition.append(5, false, 0);
    partition.append(1, true, 0);

    assertThat(partition.removePoison()).isEqualTo(2);
    assertThat(partition.depth()).isEqualTo(5);
    assertThat(partition.startsWithPoison()).isFalse();
  }
}
