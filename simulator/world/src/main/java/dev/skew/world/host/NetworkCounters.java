package dev.skew.world.host;

import dev.skew.world.network.LinkCounters;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** The traffic of a host's one interface. Pure acknowledgments are not counted. */
public record NetworkCounters(
    long sentBytes,
    long sentPackets,
    long sendDrops,
    long retransmissions,
    long receivedBytes,
    long receivedPackets,
    long receiveDrops,
    long checksumErrors) {

  public static final NetworkCounters ZERO = new NetworkCounters(0, 0, 0, 0, 0, 0, 0, 0);

  private static final int SEGMENT_BYTES = 1448;

  /** Ethernet, IPv4 and TCP with timestamps. */
  private static final int HEADER_BYTES = 66;

  /** Sums the links from and to a node since the run began. */
  static NetworkCounters of(
      VirtualNetwork network, NodeId self, List<NodeId> nodes, long receiveDrops) {
    long sentBytes = 0;
    long sent = 0;
    long drops = 0;
    long retransmissions = 0;
    long receivedBytes = 0;
    long received = 0;
    long errors = 0;
    for (NodeId peer : nodes) {
      if (peer.index() == self.index()) {
        continue;
      }
      LinkCounters out = network.countersIfUsed(self, peer);
      if (out != null) {
        sentBytes += out.sentBytes();
        sent += out.sentMessages() + out.sentBytes() / SEGMENT_BYTES + out.retransmittedPackets();
        drops += out.tailDroppedPackets();
        retransmissions += out.retransmittedPackets();
      }
      LinkCounters in = network.countersIfUsed(peer, self);
      if (in != null) {
        receivedBytes += in.receivedBytes();
        received +=
            in.receivedMessages()
                + in.receivedBytes() / SEGMENT_BYTES
                + in.duplicatesReceived()
                + in.corruptedReceived();
        errors += in.corruptedReceived();
      }
    }
    return new NetworkCounters(
        sentBytes + sent * HEADER_BYTES,
        sent,
        drops,
        retransmissions,
        receivedBytes + received * HEADER_BYTES,
        received,
        receiveDrops,
        errors);
  }

  public NetworkCounters minus(NetworkCounters other) {
    return new NetworkCounters(
        sentBytes - other.sentBytes,
        sentPackets - other.sentPackets,
        sendDrops - other.sendDrops,
        retransmissions - other.retransmissions,
        receivedBytes - other.receivedBytes,
        receivedPackets - other.receivedPackets,
        receiveDrops - other.receiveDrops,
        checksumErrors - other.checksumErrors);
  }
}
