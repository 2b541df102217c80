package dev.skew.observe.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.Seed;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.WallTime;
import dev.skew.world.quorum.StoreEvent.ConflictDetected;
import dev.skew.world.quorum.Versioning;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogRetentionIT {

  @Test
  void droppedLinesAreCountedByNodeAndExcludedFromTheHeapEstimate() {
    WallTime time = new WallTime(0);
    NodeClock clock =
        new NodeClock(time, new ClockProfile(0, 0, ClockProfile.Walk.NONE), new Seed(1).random());
    EventLog log = new EventLog(new SiteClocks(time, node -> clock), 10);
    NodeId node = new NodeId(0, "store-0");

    for (int i = 0; i < 25; i++) {
      log.onTraceEvent(
          i,
          new ConflictDetected(
              node, "key", Versioning.VECTOR_CLOCK, List.of(0, 1), List.of(1L, 2L)));
    }

    assertThat(log.droppedOf("store-0")).isEqualTo(15);
    assertThat(log.droppedOf("store-1")).isZero();
    assertThat(log.estimatedBytes()).isEqualTo(10 * EventLog.bytesOf(log.records().get(0)));
  }
}
