package dev.skew.system.host;

import dev.skew.kernel.Reason;
import dev.skew.world.fault.FaultTargets.Links;
import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.SelectionRefusedException;
import dev.skew.world.fault.spi.Choices;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Determines the links that a network fault on the selected nodes affects. */
final class LinkSelection {

  private LinkSelection() {}

  static Links of(NetworkFault fault, List<NodeId> selected, Choices choices) {
    List<NodeId> peers = peers(fault, selected, choices);
    if (peers.isEmpty()) {
      throw new SelectionRefusedException(Refusal.NO_PEERS.with());
    }
    return switch (fault.reach().direction()) {
      case BOTH -> new Links(selected, peers, /* bothWays= */ true);
      case OUTBOUND -> new Links(selected, peers, /* bothWays= */ false);
      case INBOUND -> new Links(peers, selected, /* bothWays= */ false);
    };
  }

  static Optional<Reason> refusal(NetworkFault fault, List<NodeId> selected, Choices choices) {
    return peers(fault, selected, choices).isEmpty()
        ? Optional.of(Refusal.NO_PEERS.with())
        : Optional.empty();
  }

  private static List<NodeId> peers(NetworkFault fault, List<NodeId> selected, Choices choices) {
    boolean isPartition = fault instanceof NetworkFault.Partition;
    NodeSelector selector = fault.reach().peers();
    List<NodeId> peers = new ArrayList<>();
    if (!selector.equals(NodeSelector.REST)) {
      peers.addAll(choices.of(selector));
    } else {
      for (Member member : choices.scope().members()) {
        if (!isPartition || fault.reach().clients() || !member.isClient()) {
          peers.add(member.id());
        }
      }
    }
    // A partition separates the selected nodes from the rest; other faults also affect the links
    // among them.
    if (isPartition) {
      peers.removeAll(selected);
    }
    return peers;
  }
}
