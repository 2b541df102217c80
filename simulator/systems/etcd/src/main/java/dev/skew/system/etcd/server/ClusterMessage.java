package dev.skew.system.etcd.server;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.raft.RaftMessage;

/**
 * A Raft message with the IDs of its cluster, sender and recipient, which messages between a
 * scenario's initial members omit.
 *
 * @param toGeneration the generation of the member that the sender expects at the address
 */
record ClusterMessage(Identity from, int toGeneration, RaftMessage message) implements WireMessage {

  private static final int ID_BYTES = 32;

  static WireMessage of(Identity from, int toGeneration, RaftMessage message) {
    return toGeneration == 0 && from.equals(Identity.INITIAL)
        ? message
        : new ClusterMessage(from, toGeneration, message);
  }

  /** The channel that rafthttp's {@code peer.pick} selects while all streams are healthy. */
  static Channel channelOf(RaftMessage message) {
    if (message instanceof RaftMessage.AppendEntries) {
      return Channel.RAFT_APPEND;
    }
    return message instanceof RaftMessage.InstallSnapshot
        ? Channel.RAFT_PIPELINE
        : Channel.RAFT_MESSAGE;
  }

  @Override
  public String kind() {
    return message.kind();
  }

  @Override
  public int sizeBytes() {
    return ID_BYTES + message.sizeBytes();
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("cluster", from.cluster());
    message.describe(fields);
  }
}
