package dev.skew.world.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The burst that a TCP sender may send after a loss, with a one-way latency of 5 ms. */
class CongestionControlTest {

  private static final Channel CHANNEL = Channel.STORE;
  private static final int BURST = 9;

  @Test
  void cubicHoldsBackPartOfABurstAfterALoss() {
    TestNetwork net = connected(CongestionControl.CUBIC);

    loseOneAndRepairIt(net);

    assertThat(firstFlightSize(net)).isBetween(2, BURST - 1);
  }

  @Test
  void bbrSendsAFullBurstAfterALoss() {
    TestNetwork net = connected(CongestionControl.BBR);

    loseOneAndRepairIt(net);

    assertThat(firstFlightSize(net)).isEqualTo(BURST);
  }

  private static void loseOneAndRepairIt(TestNetwork net) {
    OverlayId loss =
        net.network.addOverlay(
            "loss", LinkSelector.link(net.node(0), net.node(1)), LinkProfile.CLEAN.withLoss(1));
    net.send(0, 1, CHANNEL, 1);
    net.runFor(SimTime.MILLISECOND);
    net.network.removeOverlay(loss);
    net.send(0, 1, CHANNEL, 2);
    net.runFor(100 * SimTime.MILLISECOND);
    assertThat(net.received(1)).containsExactly(1L, 2L);
  }

  private static int firstFlightSize(TestNetwork net) {
    int before = net.received(1).size();
    for (int i = 0; i < BURST; i++) {
      net.send(0, 1, CHANNEL, 10 + i);
    }
    net.runFor(6 * SimTime.MILLISECOND);
    List<Long> received = net.received(1);
    return received.size() - before;
  }

  private static TestNetwork connected(CongestionControl control) {
    TestNetwork net = TestNetwork.withLatency(2, Duration.ofMillis(5));
    net.network.setCongestionControl(control);
    net.connect(0, 1, CHANNEL);
    net.runFor(100 * SimTime.MILLISECOND);
    return net;
  }
}
