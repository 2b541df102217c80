package dev.skew.world.replica;

import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * Serves reads of committed rows. A read with a session's GTID set waits until the server has
 * executed it ({@code WAIT_FOR_EXECUTED_GTID_SET} without a timeout, manual 12.19.1), and every
 * response carries the server's set ({@code session_track_gtids = ALL_GTIDS}).
 */
final class ReadRule {

  private record WaitingRead(
      NodeId client, long request, int count, String key, GtidSet required) {}

  private final ServerContext context;
  private final ServerState state;
  private final List<WaitingRead> waiting = new ArrayList<>();

  ReadRule(ServerContext context, ServerState state) {
    this.context = context;
    this.state = state;
  }

  void onRead(NodeId client, ClientRequest request, String key) {
    GtidSet required = GtidSet.parse(request.context());
    if (state.executed.containsAll(required)) {
      respond(client, request.id(), request.weight().count(), key);
    } else {
      waiting.add(new WaitingRead(client, request.id(), request.weight().count(), key, required));
    }
  }

  /** Returns whether the read was waiting. */
  boolean onCancelled(NodeId client, long request) {
    return waiting.removeIf(each -> each.request() == request && each.client().equals(client));
  }

  /** Fails a waiting read. */
  void interrupt(String host, long request) {
    waiting.stream()
        .filter(each -> each.request() == request && each.client().name().equals(host))
        .findFirst()
        .ifPresent(
            read -> {
              waiting.remove(read);
              context.reject(read.client(), request, SqlError.interrupted());
            });
  }

  /** Serves the waiting reads whose transactions are now executed. */
  void onCommitted() {
    for (int i = 0; i < waiting.size(); ) {
      WaitingRead each = waiting.get(i);
      if (state.executed.containsAll(each.required())) {
        waiting.remove(i);
        respond(each.client(), each.request(), each.count(), each.key());
      } else {
        i++;
      }
    }
  }

  private void respond(NodeId client, long request, int count, String key) {
    String value = state.table.get(key);
    context.counters.add(ServerCounter.LOOKUPS, count);
    context.counters.add(ServerCounter.READ_ONLY_COMMITS, count);
    context.counters.add(ServerCounter.ROWS_READ, value == null ? 0 : count);
    context.respond(
        client,
        new ClientResponse(
            request,
            Outcome.OK,
            value == null ? List.of() : List.of(value),
            state.executed.toString(),
            state.committedIndex,
            ""));
  }

  /** Estimated heap of the reads that wait for a position. */
  long estimatedBytes() {
    return waiting.size() * 250L;
  }
}
