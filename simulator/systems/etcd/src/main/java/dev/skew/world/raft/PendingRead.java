package dev.skew.world.raft;

import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A read that waits for a majority to confirm the leadership.
 *
 * @param context the requester's id for the read
 * @param from the requesting member
 * @param index the commit index when it arrived
 * @param confirmedBy the members that acknowledged a heartbeat with this context, the leader first
 */
record PendingRead(long context, NodeId from, long index, List<NodeId> confirmedBy) {

  PendingRead withConfirmation(NodeId member) {
    if (confirmedBy.contains(member)) {
      return this;
    }
    List<NodeId> more = new ArrayList<>(confirmedBy);
    more.add(member);
    return new PendingRead(context, from, index, List.copyOf(more));
  }
}
