package dev.skew.rehearse.scene;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.WireMessage;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs writes from delivered messages: the copies sent, their acknowledgments and the time
 * of quorum.
 */
public final class WriteReader {

  private static final long NEVER = -1;

  /** Messages delivered before this time may be missing. */
  private final long sinceNanos;

  private final List<SceneSource> sources = Plugins.of(SceneSource.class);

  private final Map<Call, PendingWrite> stored = new LinkedHashMap<>();
  private final Map<NodeId, NavigableMap<Long, PendingWrite>> logged = new TreeMap<>();
  private final Map<WriteKey, Call> writeRequests = new HashMap<>();
  private final Map<Call, Response> responses = new HashMap<>();

  /** A request between two nodes; the caller assigns the ID. */
  private record Call(NodeId caller, NodeId callee, long id) {}

  /** A key that a node was requested to write. */
  private record WriteKey(NodeId node, String key) {}

  private record Response(long sentNanos, boolean isOk) {}

  /** A partially reconstructed write. */
  private static final class PendingWrite {

    private final String subject;
    private final @Nullable Call cause;
    private final Map<NodeId, long[]> copies = new LinkedHashMap<>(); // sent, arrived, acknowledged
    private long startNanos = Long.MAX_VALUE;
    private long quorumNanos = NEVER;

    /**
     * @param cause the client request, if known
     */
    PendingWrite(String subject, @Nullable Call cause) {
      this.subject = subject;
      this.cause = cause;
    }

    void send(NodeId to, long sentNanos, long arrivedNanos) {
      startNanos = Math.min(startNanos, sentNanos);
      copies.putIfAbsent(to, new long[] {sentNanos, arrivedNanos, NEVER});
    }

    void acknowledge(NodeId from, long atNanos) {
      long[] copy = copies.get(from);
      if (copy != null && copy[2] == NEVER) {
        copy[2] = atNanos;
      }
    }

    void reachQuorum(long atNanos) {
      quorumNanos = quorumNanos == NEVER ? atNanos : Math.min(quorumNanos, atNanos);
    }

    WriteTrace toTrace(NodeId coordinator) {
      List<WriteTrace.Copy> result = new ArrayList<>();
      copies.forEach(
          (to, copy) -> result.add(new WriteTrace.Copy(to, copy[0], copy[1], optional(copy[2]))));
      return new WriteTrace(coordinator, subject, startNanos, optional(quorumNanos), result);
    }

    private static OptionalLong optional(long nanos) {
      return nanos == NEVER ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
  }

  /**
   * @param sinceNanos the time from which no message is missing
   */
  WriteReader(long sinceNanos) {
    this.sinceNanos = sinceNanos;
  }

  /** Processes a message; must be called in arrival order. */
  void read(MessageDelivered event, long atNanos) {
    WireMessage message = event.message();
    if (message instanceof ClientRequest request) {
      onRequest(event, request.id(), request);
    } else if (message instanceof ClientResponse response) {
      onResponse(event, response.id(), response);
    } else {
      sources.forEach(each -> each.readWrites(this, event, atNanos));
    }
  }

  /** A coordinator has sent a write to a replica. */
  public void onCopySent(MessageDelivered event, long id, String key, long atNanos) {
    stored
        .computeIfAbsent(
            new Call(event.from(), event.from(), id),
            call -> new PendingWrite(key, writeRequests.get(new WriteKey(event.from(), key))))
        .send(event.to(), event.sentNanos(), atNanos);
  }

  public void onCopyStored(MessageDelivered event, long id, long atNanos) {
    PendingWrite write = stored.get(new Call(event.to(), event.to(), id));
    if (write != null) {
      write.acknowledge(event.from(), atNanos);
    }
  }

  /** A leader has sent the log entries with these indexes. */
  public void onEntriesSent(MessageDelivered event, long first, long last, long atNanos) {
    NavigableMap<Long, PendingWrite> log = logOf(event.from());
    log.computeIfAbsent(last, index -> new PendingWrite("entry " + index, null));
    log.subMap(first, true, last, true)
        .values()
        .forEach(write -> write.send(event.to(), event.sentNanos(), atNanos));
  }

  /** A leader has announced its commit index. */
  public void onCommitted(MessageDelivered event, long index) {
    logOf(event.from())
        .headMap(index, true)
        .values()
        .forEach(write -> write.reachQuorum(event.sentNanos()));
  }

  public void onEntriesStored(MessageDelivered event, long index, long atNanos) {
    logOf(event.to())
        .headMap(index, true)
        .values()
        .forEach(write -> write.acknowledge(event.from(), atNanos));
  }

  private NavigableMap<Long, PendingWrite> logOf(NodeId leader) {
    return logged.computeIfAbsent(leader, node -> new TreeMap<>());
  }

  public void onRequest(MessageDelivered event, long id, ClientRequest request) {
    Call call = new Call(event.from(), event.to(), id);
    if (request.operation().isWrite()) {
      writeRequests.put(new WriteKey(call.callee(), request.operation().keys().get(0)), call);
    }
  }

  public void onResponse(MessageDelivered event, long id, ClientResponse response) {
    responses.put(
        new Call(event.to(), event.from(), id),
        new Response(event.sentNanos(), response.outcome() == Outcome.OK));
  }

  /** The latest fully observed write of each coordinator. */
  List<WriteTrace> latest() {
    Map<NodeId, WriteTrace> found = new TreeMap<>();
    stored.forEach(
        (call, write) -> {
          Response response = responses.get(write.cause);
          if (response != null) {
            if (response.isOk()) {
              write.reachQuorum(response.sentNanos());
            }
            keepBest(found, write.toTrace(call.caller()));
          }
        });
    logged.forEach(
        (leader, log) ->
            log.values().stream()
                .filter(write -> write.quorumNanos != NEVER)
                .forEach(write -> keepBest(found, write.toTrace(leader))));
    return List.copyOf(found.values());
  }

  private void keepBest(Map<NodeId, WriteTrace> found, WriteTrace trace) {
    WriteTrace best = found.get(trace.coordinator());
    boolean isBetter =
        best == null
            || (trace.isFullyAcknowledged() == best.isFullyAcknowledged()
                ? trace.startNanos() > best.startNanos()
                : trace.isFullyAcknowledged());
    if (trace.startNanos() >= sinceNanos && isBetter) {
      found.put(trace.coordinator(), trace);
    }
  }
}
