package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import dev.skew.world.fault.Direction;
import dev.skew.world.fault.FaultTargets.Links;
import dev.skew.world.fault.FaultTargets.Mending;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Reach;
import dev.skew.world.network.Channel;
import dev.skew.world.network.LinkProfile;
import dev.skew.world.network.TestNetwork;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LinkFaultsTest {

  private static final Reach OUTBOUND = new Reach(Direction.OUTBOUND, NodeSelector.REST, false);
  private static final NetworkFault DELAY =
      new NetworkFault.Delay(
          Duration.ofMillis(100), Duration.ZERO, 0, NetworkFault.Spread.UNIFORM, OUTBOUND);
  private static final NetworkFault REORDER = new NetworkFault.Reorder(0.5, 0, 1, OUTBOUND);

  private final TestNetwork net = new TestNetwork(1, 2, LinkProfile.CLEAN);
  private final Links links = new Links(net.nodes.subList(0, 1), net.nodes.subList(1, 2), false);
  private final LinkFaults faults = new LinkFaults(net.network, Model.DEFAULT);

  @Test
  void reorderedPacketsSkipTheDelayOfTheirLinks() {
    faults.add(DELAY, links);
    faults.add(REORDER, links);

    assertThat(millisOfPackets()).containsExactly(0L, 100L);
  }

  @Test
  void aDelayOutlastsItsReordering() {
    faults.add(DELAY, links);
    faults.add(REORDER, links).mend();

    assertThat(millisOfPackets()).containsExactly(100L);
  }

  @Test
  void aReorderingWithoutADelayBringsItsOwn() {
    Mending delay = faults.add(DELAY, links);
    faults.add(REORDER, links);
    delay.mend();

    assertThat(millisOfPackets()).containsExactly(0L, 10L);
  }

  /** The distinct times that a hundred packets take. */
  private Set<Long> millisOfPackets() {
    for (int number = 0; number < 100; number++) {
      net.send(0, 1, Channel.GOSSIP, number);
    }
    net.drain();
    return net.notifications(1, "message").stream()
        .map(each -> Duration.ofNanos(each.atNanos()).toMillis())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
