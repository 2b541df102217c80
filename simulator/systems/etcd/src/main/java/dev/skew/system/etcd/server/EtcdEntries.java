package dev.skew.system.etcd.server;

import dev.skew.world.kv.Operation;
import dev.skew.world.network.WireMessage;
import dev.skew.world.raft.Payload;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Extracts client requests from log entries. */
public final class EtcdEntries {

  private EtcdEntries() {}

  /** A digest of the client request in a log entry, or 0 if it has none. */
  public static long requestOf(Payload payload) {
    return payload instanceof EtcdCommand.Kv kv ? kv.request() : 0;
  }

  /** The client operation in a log entry, or null if it has none. */
  public static @Nullable Operation operationOf(Payload payload) {
    return payload instanceof EtcdCommand.Kv kv ? kv.operation() : null;
  }

  /** The same, or an operator's deletion of one key. */
  public static Optional<Operation> writeOf(Payload payload) {
    return payload instanceof EtcdCommand.DeleteRange delete && delete.range().end().isEmpty()
        ? Optional.of(new Operation.Delete(delete.range().from()))
        : Optional.ofNullable(operationOf(payload)).filter(Operation::isWrite);
  }

  /** A message without the cluster and member IDs that may surround it. */
  public static WireMessage unwrap(WireMessage message) {
    return message instanceof ClusterMessage addressed ? addressed.message() : message;
  }
}
