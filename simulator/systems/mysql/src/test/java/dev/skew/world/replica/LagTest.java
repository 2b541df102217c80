package dev.skew.world.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code Seconds_Behind_Source}, including the cases in which it is wrong (manual 13.7.7.35).
 */
class LagTest {

  private final ReplicationBench bench = new ReplicationBench(2);

  @Test
  void lagIsZeroWhenCaughtUp() {
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(5));

    assertThat(bench.status(1).secondsBehindSource()).isZero();
  }

  @Test
  void lagIsTheAgeOfTheCurrentTransaction() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(30).toNanos()));
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(7));

    assertThat(bench.status(1).secondsBehindSource()).isEqualTo(7);
  }

  @Test
  void lagIsNullWhileTheApplierIsStopped() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.SQL));
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(7));

    assertThat(bench.status(1).secondsBehindSource()).isNull();
  }

  /** As in MySQL since 5.6, for an idle applier without a connected receiver. */
  @Test
  void lagIsNullWithAStoppedReceiverAndAnEmptyRelayLog() {
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(7));

    assertThat(bench.status(1).secondsBehindSource()).isNull();
  }

  @Test
  void lagGrowsWithAStoppedReceiverAndABacklog() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(30).toNanos()));
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(1));
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.run(Duration.ofSeconds(6));

    assertThat(bench.status(1).secondsBehindSource()).isEqualTo(7);
  }

  /** The receiver reports a connection until it detects the partition. */
  @Test
  void lagIsZeroDuringAnUndetectedPartition() {
    bench.isolate(1);
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(9));

    assertThat(bench.status(1).secondsBehindSource()).isZero();
    assertThat(bench.node(1).rows()).isEmpty();
  }

  @Test
  void clockOffsetAtConnectionTimeIsCompensated() {
    bench.step(1, Duration.ofMinutes(5));
    bench.order(1, new ReplicaOrder.Stop(ReplicaThread.IO));
    bench.order(1, new ReplicaOrder.Start(ReplicaThread.IO));
    bench.run(Duration.ofSeconds(1));
    bench.order(1, new ReplicaOrder.Delay(Duration.ofSeconds(30).toNanos()));
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(7));

    assertThat(bench.status(1).secondsBehindSource()).isBetween(6L, 8L);
  }

  /** {@code clock_diff_with_master} is taken once, when the receiver connects. */
  @Test
  void clockStepWhileConnectedIsReportedAsLag() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofHours(1).toNanos()));
    bench.put(0, "k", "v");
    bench.run(Duration.ofSeconds(1));

    bench.step(1, Duration.ofMinutes(5));

    assertThat(bench.status(1).secondsBehindSource()).isBetween(300L, 302L);
  }

  @Test
  void aClockThatIsSetBackHidesAllLag() {
    bench.order(1, new ReplicaOrder.Delay(Duration.ofHours(1).toNanos()));
    bench.put(0, "k", "v");
    bench.run(Duration.ofMinutes(2));

    bench.step(1, Duration.ofMinutes(-5));

    assertThat(bench.status(1).secondsBehindSource()).isZero();
  }
}
