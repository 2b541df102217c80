package dev.skew.world.topology;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAddressesTest {

  @ParameterizedTest
  @CsvSource({
    "0, 10.0.0.10, 10.244.0.10, 10.0.0.10",
    "245, 10.0.0.255, 10.244.0.255, 10.0.0.255",
    "246, 10.0.1.0, 10.244.1.0, 10.0.0.256",
    "1999, 10.0.7.217, 10.244.7.217, 10.0.0.2009"
  })
  void addressesContinueInTheThirdOctet(int index, String machine, String pod, String former) {
    NodeId node = new NodeId(index, "store-" + index);

    assertThat(NodeAddresses.ofMachine(node)).isEqualTo(machine);
    assertThat(NodeAddresses.ofPod(node)).isEqualTo(pod);
    assertThat(NodeAddresses.withoutCarry(node)).isEqualTo(former);
  }

  @Test
  void theSubnetGrowsBeforeAMachineHasItsBroadcastAddress() {
    assertThat(NodeAddresses.subnet(245).prefixBits()).isEqualTo(24);
    assertThat(NodeAddresses.subnet(246).prefixBits()).isEqualTo(16);
  }
}
