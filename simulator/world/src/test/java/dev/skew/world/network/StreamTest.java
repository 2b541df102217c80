package dev.skew.world.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Streams on healthy links, and their behavior when a process exits. */
class StreamTest {

  private static final Duration LATENCY = Duration.ofMillis(5);
  private static final long MILLI = SimTime.MILLISECOND;

  @Test
  void messageOnTheFastPathCostsOneEvent() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    long before = net.eventsRun();

    for (int i = 0; i < 1000; i++) {
      net.send(0, 1, Channel.RAFT_MESSAGE, i);
      net.runFor(2 * MILLI);
    }
    net.runFor(10 * MILLI);

    assertThat(net.eventsRun() - before).isEqualTo(1000);
    assertThat(net.received(1)).hasSize(1000).isSorted();
    assertThat(net.queue.isEmpty()).isTrue();
  }

  @Test
  void idleConnectionOnHealthyLinksSurvivesWithoutEvents() {
    TestNetwork net = connected(Channel.RAFT_APPEND);

    net.runFor(60 * SimTime.MINUTE);
    net.send(0, 1, Channel.RAFT_APPEND, 1);
    net.drain();

    assertThat(net.received(1)).containsExactly(1L);
    assertThat(net.notifications(1, "disconnect")).isEmpty();
  }

  @Test
  void theFirstMessageWaitsForTheHandshake() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);

    net.send(0, 1, Channel.CLIENT_REQUEST, 1);
    net.drain();

    assertThat(net.notifications(1, "message").get(0).atMillis()).isEqualTo(15.0);
  }

  @Test
  void messageSentWhileTheFirstIsInFlightArrivesAfterIt() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);

    net.send(0, 1, Channel.STORE, 1);
    net.runFor(12 * MILLI);
    net.send(0, 1, Channel.STORE, 2);
    net.drain();

    assertThat(net.notifications(1, "message"))
        .extracting(TestNetwork.Notification::number, TestNetwork.Notification::atMillis)
        .containsExactly(tuple(1L, 15.0), tuple(2L, 17.0));
  }

  @Test
  void firstMessageIsLostIfItsReceiverCrashes() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);

    net.send(0, 1, Channel.STORE, 1);
    net.runFor(12 * MILLI);
    net.network.processDown(net.node(1));
    net.network.processUp(net.node(1));
    net.drain();

    assertThat(net.received(1)).isEmpty();
    assertThat(net.notifications(0, "disconnect")).hasSize(1);
    assertThat(net.counters(0, 1).droppedMessages()).isEqualTo(1);
  }

  @Test
  void theFirstMessageStillArrivesWhenItsSenderHasCrashed() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);

    net.send(0, 1, Channel.STORE, 1);
    net.runFor(12 * MILLI);
    net.network.processDown(net.node(0));
    net.drain();

    assertThat(net.received(1)).containsExactly(1L);
    assertThat(net.notifications(1, "disconnect")).hasSize(1);
  }

  @Test
  void aReplyTakesTheConnectionOfItsRequest() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);

    net.send(1, 0, Channel.CLIENT_REPLY, 99);
    net.send(0, 1, Channel.CLIENT_REQUEST, 1);
    net.runFor(20 * MILLI);
    net.send(1, 0, Channel.CLIENT_REPLY, 2);
    net.drain();

    assertThat(net.received(0)).containsExactly(2L);
    assertThat(net.notifications(1, "unreachable"))
        .extracting(TestNetwork.Notification::number)
        .containsExactly(99L);
  }

  @Test
  void aLargeMessageNeedsSeveralRoundTrips() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    long sentNanos = net.queue.nowNanos();

    net.network.send(
        net.node(0), net.node(1), Channel.RAFT_MESSAGE, new TestNetwork.Numbered(1, 1_000_000));
    net.drain();

    // 691 packets from a window of 10 that doubles: seven flights, or 6.5 round trips.
    double elapsedMillis = (net.notifications(1, "message").get(0).atNanos() - sentNanos) / 1e6;
    assertThat(elapsedMillis).isCloseTo(65, within(10.0));
  }

  @Test
  void bandwidthSpreadsABurst() {
    TestNetwork net = connected(Channel.STORE);
    net.network.addOverlay(
        "narrow", LinkSelector.all(), LinkProfile.CLEAN.withBandwidth(Bandwidth.of(1_000_000)));
    long sentNanos = net.queue.nowNanos();

    for (int i = 0; i < 100; i++) {
      net.network.send(net.node(0), net.node(1), Channel.STORE, new TestNetwork.Numbered(i, 1250));
    }
    net.drain();

    // 125 kB at 1 Mbit/s.
    double elapsedMillis = (net.notifications(1, "message").get(99).atNanos() - sentNanos) / 1e6;
    assertThat(net.received(1)).hasSize(100).isSorted();
    assertThat(elapsedMillis).isBetween(1000.0, 1100.0);
  }

  @Test
  void aCrashIsSeenByThePeerAfterOneLatencyAndDialsAreRefused() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    long crashedNanos = net.queue.nowNanos();

    net.network.processDown(net.node(0));
    net.runFor(500 * MILLI);

    assertThat(net.notifications(1, "disconnect")).hasSize(1);
    assertThat(net.notifications(1, "disconnect").get(0).atNanos())
        .isEqualTo(crashedNanos + 5 * MILLI);
    assertThat(net.notifications(1, "connect")).hasSize(1);
    assertThat(net.notifications(0, "disconnect")).isEmpty();
  }

  @Test
  void messagesSentBeforeACrashStillArrive() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);

    net.send(0, 1, Channel.RAFT_MESSAGE, 1);
    net.network.processDown(net.node(0));
    net.runFor(100 * MILLI);

    assertThat(net.received(1)).containsExactly(1L);
  }

  @Test
  void aStreamIsBackWithinARedialOfTheRestart() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    net.network.processDown(net.node(0));
    net.runFor(730 * MILLI);
    long restartedNanos = net.queue.nowNanos();

    net.network.processUp(net.node(0));
    net.runFor(SimTime.SECOND);

    List<TestNetwork.Notification> connects = net.notifications(0, "connect");
    long elapsedNanos = connects.get(connects.size() - 1).atNanos() - restartedNanos;
    assertThat(elapsedNanos).isBetween(0L, 120 * MILLI);
  }

  @Test
  void aRestartedReaderDialsAtOnce() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    net.network.processDown(net.node(1));
    net.runFor(730 * MILLI);
    long restartedNanos = net.queue.nowNanos();

    net.network.processUp(net.node(1));
    net.runFor(SimTime.SECOND);

    List<TestNetwork.Notification> connects = net.notifications(1, "connect");
    long elapsedNanos = connects.get(connects.size() - 1).atNanos() - restartedNanos;
    assertThat(elapsedNanos).isEqualTo(20 * MILLI);
  }

  @Test
  void messagesToACrashedNodeAreReportedUnreachable() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    net.network.processDown(net.node(1));
    net.runFor(100 * MILLI);

    net.send(0, 1, Channel.RAFT_MESSAGE, 1);
    net.runFor(100 * MILLI);

    assertThat(net.notifications(0, "unreachable"))
        .extracting(TestNetwork.Notification::number)
        .containsExactly(1L);
    assertThat(net.counters(0, 1).messagesInFlight()).isZero();
  }

  @Test
  void messageWithoutAStreamTakesThePipeline() {
    TestNetwork net = connected(Channel.RAFT_MESSAGE);
    net.network.processDown(net.node(1));
    net.runFor(100 * MILLI);
    net.network.processUp(net.node(1));

    // The stream needs three latencies until the sender may write; the pipeline carries this.
    net.send(0, 1, Channel.RAFT_MESSAGE, 1);
    net.runFor(100 * MILLI);

    assertThat(net.received(1)).containsExactly(1L);
    assertThat(net.notifications(1, "message").get(0).channel()).isEqualTo(Channel.RAFT_MESSAGE);
  }

  @Test
  void abandonedConnectionIsRedialed() {
    TestNetwork net = connected(Channel.CLIENT_REQUEST);

    net.network.abandon(net.node(0), net.node(1), Channel.CLIENT_REQUEST);
    net.send(0, 1, Channel.CLIENT_REQUEST, 1);
    net.drain();

    assertThat(net.notifications(0, "connect")).hasSize(2);
    assertThat(net.notifications(0, "disconnect")).isEmpty();
    assertThat(net.notifications(1, "disconnect")).hasSize(1);
    assertThat(net.received(1)).containsExactly(1L);
  }

  private static TestNetwork connected(Channel channel) {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);
    net.connect(0, 1, channel);
    net.runFor(100 * MILLI);
    return net;
  }
}
