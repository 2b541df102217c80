package dev.skew.world.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.kernel.SimTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The timing of TCP loss detection, with a default one-way latency of 5 ms. */
class LossRecoveryTest {

  private static final Duration LATENCY = Duration.ofMillis(5);
  private static final long MILLI = SimTime.MILLISECOND;
  private static final Channel CHANNEL = Channel.STORE;

  @Test
  void aLoneLostPacketWaitsForTheMinimumTimeout() {
    TestNetwork net = connected();

    double elapsedMillis = loseThenSend(net, 1, 0);

    // RTO = srtt + 200 ms = 210 ms, rounded up to jiffies of 4 ms, plus one latency.
    assertThat(elapsedMillis).isBetween(215.0, 225.0);
    assertThat(net.counters(0, 1).retransmittedPackets()).isEqualTo(1);
  }

  @Test
  void laterTrafficOnTheConnectionRevealsALossAfterOneRoundTrip() {
    TestNetwork net = connected();

    double elapsedMillis = loseThenSend(net, 1, 50);

    // Sent 50 ms later, acknowledged 10 ms after that, and retransmitted in one more latency.
    assertThat(elapsedMillis).isEqualTo(65.0);
    assertThat(net.received(1)).containsExactly(1L, 2L);
  }

  @Test
  void dataAfterALossIsBlockedAndDeliveredInOrder() {
    TestNetwork net = connected();

    loseThenSend(net, 1, 50);

    List<TestNetwork.Notification> notifications = net.notifications(1, "message");
    assertThat(notifications.get(0).atNanos()).isEqualTo(notifications.get(1).atNanos());
  }

  @Test
  void aLostTailOfSeveralIsProbedAfterTwoRoundTrips() {
    TestNetwork net = connected();
    long sentNanos = net.queue.nowNanos();
    net.send(0, 1, CHANNEL, 1);
    OverlayId loss = dropAllPackets(net);
    net.send(0, 1, CHANNEL, 2);
    net.runFor(MILLI);
    net.network.removeOverlay(loss);
    net.drain();

    // The first acknowledgment resets the timer; with one packet in flight, it is as long as an
    // RTO.
    double elapsedMillis = (net.notifications(1, "message").get(1).atNanos() - sentNanos) / 1e6;
    assertThat(elapsedMillis).isBetween(215.0, 240.0);
  }

  @Test
  void twoLostPacketsAreRepairedByTheProbe() {
    TestNetwork net = connected();
    long sentNanos = net.queue.nowNanos();
    OverlayId loss = dropAllPackets(net);
    net.send(0, 1, CHANNEL, 1);
    net.send(0, 1, CHANNEL, 2);
    net.runFor(MILLI);
    net.network.removeOverlay(loss);
    net.drain();

    // The probe follows after 2 srtt + 2 ms; its SACK reveals the first loss, which is
    // retransmitted.
    double elapsedMillis = (net.notifications(1, "message").get(0).atNanos() - sentNanos) / 1e6;
    assertThat(elapsedMillis).isBetween(37.0, 45.0);
    assertThat(net.received(1)).containsExactly(1L, 2L);
  }

  @Test
  void timeoutsDoubleWhileNothingComesThrough() {
    TestNetwork net = connected();
    long sentNanos = net.queue.nowNanos();
    PartitionId cut = net.network.partition(Partition.isolate("cut", List.of(net.node(0))));
    net.send(0, 1, CHANNEL, 1);
    net.runFor(1000 * MILLI);
    net.network.heal(cut);
    net.drain();

    // Probe at 0.21 s, timeouts 0.21, 0.42 and 0.84 s later: the one at about 1.7 s gets through.
    double elapsedMillis = (net.notifications(1, "message").get(0).atNanos() - sentNanos) / 1e6;
    assertThat(elapsedMillis).isBetween(1650.0, 1850.0);
  }

  @Test
  void lostAcknowledgmentDelaysNothingIfLaterOnesArrive() {
    TestNetwork net = connected();
    OverlayId loss =
        net.network.addOverlay(
            "acks", LinkSelector.link(net.node(1), net.node(0)), LinkProfile.CLEAN.withLoss(1));
    net.send(0, 1, CHANNEL, 1);
    net.runFor(20 * MILLI);
    net.network.removeOverlay(loss);
    net.send(0, 1, CHANNEL, 2);
    net.drain();

    assertThat(net.notifications(1, "message").get(0).atNanos()).isLessThan(net.queue.nowNanos());
    assertThat(net.received(1)).containsExactly(1L, 2L);
    assertThat(net.counters(0, 1).retransmittedPackets()).isZero();
  }

  @Test
  void lostAcknowledgmentsRaiseTheTimeout() {
    TestNetwork net = connected();
    for (int i = 0; i < 5; i++) {
      OverlayId loss =
          net.network.addOverlay(
              "acks", LinkSelector.link(net.node(1), net.node(0)), LinkProfile.CLEAN.withLoss(1));
      net.send(0, 1, CHANNEL, 1);
      net.runFor(20 * MILLI);
      net.network.removeOverlay(loss);
      net.runFor(80 * MILLI);
      net.send(0, 1, CHANNEL, 2);
      net.runFor(100 * MILLI);
    }

    long sentNanos = net.queue.nowNanos();
    OverlayId loss = dropAllPackets(net);
    net.send(0, 1, CHANNEL, 3);
    net.runFor(MILLI);
    net.network.removeOverlay(loss);
    net.drain();

    // Every second acknowledgment is for a message 110 ms old; otherwise this would take 220 ms.
    List<TestNetwork.Notification> notifications = net.notifications(1, "message");
    double elapsedMillis =
        (notifications.get(notifications.size() - 1).atNanos() - sentNanos) / 1e6;
    assertThat(elapsedMillis).isBetween(270.0, 350.0);
  }

  @Test
  void senderWithoutAcknowledgmentsStallsAndTheReaderTimesOut() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);
    net.connect(0, 1, Channel.RAFT_MESSAGE);
    net.runFor(100 * MILLI);
    net.network.partition(Partition.oneWay("deaf", List.of(net.node(1)), List.of(net.node(0))));
    long cutNanos = net.queue.nowNanos();
    for (int i = 0; i < 100; i++) {
      long number = i;
      net.at(cutNanos + i * 100L * MILLI, () -> net.send(0, 1, Channel.RAFT_MESSAGE, number));
    }
    net.runFor(10 * SimTime.SECOND);

    // Nothing new may be sent once the retransmission timer has fired.
    assertThat(net.received(1)).containsExactlyElementsOf(LongStream.range(0, 3).boxed().toList());
    assertThat(net.notifications(1, "disconnect").get(0).atNanos() - cutNanos)
        .isBetween(5000 * MILLI, 5500 * MILLI);
  }

  @Test
  void spuriousRetransmissionIsUndone() {
    TestNetwork net = connected();
    OverlayId delay =
        net.network.addOverlay(
            "delay", LinkSelector.all(), LinkProfile.constant(Duration.ofMillis(400)));
    net.send(0, 1, CHANNEL, 1);
    net.send(0, 1, CHANNEL, 2);
    net.runFor(5 * SimTime.SECOND);
    net.network.removeOverlay(delay);
    net.drain();

    assertThat(net.received(1)).containsExactly(1L, 2L);
    assertThat(net.counters(0, 1).retransmittedPackets()).isPositive();
    assertThat(net.counters(0, 1).duplicatesReceived())
        .isEqualTo(net.counters(0, 1).retransmittedPackets());
  }

  @Test
  void heartbeatsUnderHeavyLossHaveTheTailsOfRealTcp() {
    TestNetwork net = new TestNetwork(42, 2, LinkProfile.constant(LATENCY).withLoss(0.1));
    net.connect(0, 1, CHANNEL);
    List<Long> sent = new ArrayList<>();
    int count = 20_000;
    for (int i = 0; i < count; i++) {
      long number = i;
      long atNanos = 20 * SimTime.SECOND + i * 100L * MILLI;
      sent.add(atNanos);
      net.at(atNanos, () -> net.send(0, 1, CHANNEL, number));
    }
    net.runUntil(20 * SimTime.SECOND + (count + 600L) * 100 * MILLI);

    double[] delays =
        net.notifications(1, "message").stream()
            .mapToDouble(
                notifications ->
                    (notifications.atNanos() - sent.get((int) notifications.number())) / 1e6)
            .toArray();
    assertThat(delays).hasSize(count);
    // A message is late when it is lost, or sent while the one before it is being repaired.
    assertThat(fraction(delays, 0, 5.1)).as("on time").isBetween(0.76, 0.82);
    assertThat(fraction(delays, 15, 15.1)).as("held up for one repair").isBetween(0.04, 0.08);
    assertThat(fraction(delays, 115, 115.1)).as("repaired by the next one").isBetween(0.04, 0.08);
    assertThat(fraction(delays, 5.1, 200)).as("repaired by later traffic").isBetween(0.15, 0.23);
    assertThat(fraction(delays, 215, 240)).as("repaired by the timer").isBetween(0.004, 0.02);
    assertThat(fraction(delays, 400, 100_000)).as("the timer again").isBetween(0.002, 0.04);
  }

  /** Drops one message, sends another after a delay, and returns the first one's latency. */
  private static double loseThenSend(TestNetwork net, long number, long afterMillis) {
    long sentNanos = net.queue.nowNanos();
    OverlayId loss = dropAllPackets(net);
    net.send(0, 1, CHANNEL, number);
    net.runFor(MILLI);
    net.network.removeOverlay(loss);
    if (afterMillis > 0) {
      net.runFor((afterMillis - 1) * MILLI);
      net.send(0, 1, CHANNEL, number + 1);
    }
    net.drain();
    return (net.notifications(1, "message").get(0).atNanos() - sentNanos) / 1e6;
  }

  private static OverlayId dropAllPackets(TestNetwork net) {
    return net.network.addOverlay(
        "loss", LinkSelector.link(net.node(0), net.node(1)), LinkProfile.CLEAN.withLoss(1));
  }

  private static double fraction(double[] values, double from, double to) {
    long inside = Arrays.stream(values).filter(v -> v >= from && v < to).count();
    return (double) inside / values.length;
  }

  private static TestNetwork connected() {
    TestNetwork net = TestNetwork.withLatency(2, LATENCY);
    net.connect(0, 1, CHANNEL);
    net.runFor(100 * MILLI);
    assertThat(net.notifications(0, "connect").get(0).atMillis()).isCloseTo(10.0, within(0.001));
    return net;
  }
}
