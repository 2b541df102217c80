package dev.skew.world.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A paused process runs no code, while its kernel keeps working. */
class FrozenProcessTest {

  private static final Duration LATENCY = Duration.ofMillis(1);
  private static final long MILLI = SimTime.MILLISECOND;
  private static final Channel CHANNEL = Channel.RAFT_MESSAGE;

  @Test
  void sendsNoLinkHeartbeatsSoItsReaderTimesOut() {
    TestNetwork net = connected();
    long frozenNanos = net.queue.nowNanos();

    net.network.processFrozen(net.node(0));
    net.runFor(20 * SimTime.SECOND);

    // The last heartbeat arrived up to a third of the 5 s read timeout earlier.
    assertThat(net.notifications(1, "disconnect")).isNotEmpty();
    assertThat(net.notifications(1, "disconnect").get(0).atNanos() - frozenNanos)
        .isBetween(3333 * MILLI, 5001 * MILLI);
  }

  @Test
  void keepsItsStreamIfItResumesInTime() {
    TestNetwork net = connected();

    net.network.processFrozen(net.node(0));
    net.runFor(3 * SimTime.SECOND);
    net.network.processThawed(net.node(0));
    net.runFor(60 * SimTime.SECOND);

    assertThat(net.notifications(1, "disconnect")).isEmpty();
  }

  @Test
  void acceptsNoStreamUntilItResumes() {
    TestNetwork net = connected();
    net.network.processFrozen(net.node(0));
    net.runFor(20 * SimTime.SECOND);
    int before = net.notifications(1, "connect").size();
    long resumedNanos = net.queue.nowNanos();

    net.network.processThawed(net.node(0));
    net.runFor(SimTime.SECOND);
    net.send(0, 1, CHANNEL, 7);
    net.runFor(SimTime.SECOND);

    assertThat(before).isEqualTo(1);
    assertThat(net.notifications(1, "connect")).hasSize(2);
    assertThat(net.notifications(1, "connect").get(1).atNanos() - resumedNanos)
        .isLessThan(120 * MILLI);
    assertThat(net.received(1)).containsExactly(7L);
  }

  @Test
  void itsKernelReceivesAndAcknowledgesData() {
    TestNetwork net = connected();
    net.network.processFrozen(net.node(1));

    for (int second = 0; second < 20; second++) {
      net.send(0, 1, CHANNEL, second);
      net.runFor(SimTime.SECOND);
    }

    assertThat(net.received(1)).hasSize(20);
    assertThat(net.notifications(0, "disconnect")).isEmpty();
    assertThat(net.notifications(1, "disconnect")).isEmpty();
  }

  @Test
  void readTimeoutFiresOnlyAfterItResumes() {
    TestNetwork net = connected();
    net.network.processFrozen(net.node(1));
    net.network.partition(Partition.isolate("cut", List.of(net.node(0))));

    net.runFor(20 * SimTime.SECOND);
    int whileFrozen = net.notifications(1, "disconnect").size();
    net.network.processThawed(net.node(1));
    net.runFor(10 * MILLI);

    assertThat(whileFrozen).isZero();
    assertThat(net.notifications(1, "disconnect")).hasSize(1);
  }

  @Test
  void dialsNothing() {
    TestNetwork net = connected();
    net.network.processFrozen(net.node(1));
    net.network.processDown(net.node(0));
    net.runFor(SimTime.SECOND);

    net.network.processUp(net.node(0));
    net.runFor(20 * SimTime.SECOND);
    int whileFrozen = net.notifications(1, "connect").size();
    net.network.processThawed(net.node(1));
    net.runFor(SimTime.SECOND);

    assertThat(whileFrozen).isEqualTo(1);
    assertThat(net.notifications(1, "connect")).hasSize(2);
  }

  @Test
  void isAnOrdinaryProcessAgainAfterItWasKilled() {
    TestNetwork net = connected();

    net.network.processFrozen(net.node(0));
    net.network.processDown(net.node(0));
    net.runFor(SimTime.SECOND);
    net.network.processUp(net.node(0));
    net.runFor(60 * SimTime.SECOND);

    assertThat(net.notifications(1, "connect")).hasSize(2);
    assertThat(net.notifications(1, "disconnect")).hasSize(1);
  }

  private static TestNetwork connected() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);
    net.connect(0, 1, CHANNEL);
    net.runFor(100 * SimTime.SECOND);
    return net;
  }
}
