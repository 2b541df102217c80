package dev.skew.system.store;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.writes.Passage;
import dev.skew.rehearse.writes.Write;
import dev.skew.rehearse.writes.WriteProtocol;
import dev.skew.rehearse.writes.WriteSink;
import dev.skew.rehearse.writes.WriteStep.Kind;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Outcome;
import dev.skew.world.quorum.KeyedRow;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.StoreEvent.WriteVersioned;
import dev.skew.world.quorum.StoreMessage;
import dev.skew.world.quorum.StoreMessage.Cause;
import dev.skew.world.quorum.Versioning;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows a write from its coordinator to the replicas of its key. */
final class StoreWriteProtocol implements WriteProtocol {

  private final StoreObservation store;
  private final StorePlan plan;
  private final WriteSink sink;
  private final Map<String, List<Versioned>> versions = new HashMap<>(); // never iterated
  private final Map<Exchange, Write> exchanges = new HashMap<>(); // never iterated

  /**
   * A write to which a coordinator has assigned a version.
   *
   * @param stampNanos 0 in a keyspace without timestamps
   */
  private record Versioned(Write write, NodeId coordinator, long atNanos, long stampNanos) {}

  /** A request from one node to another, which its response names by the ID alone. */
  private record Exchange(NodeId sender, NodeId receiver, long id) {}

  StoreWriteProtocol(StoreObservation store, StorePlan plan, WriteSink sink) {
    this.store = store;
    this.plan = plan;
    this.sink = sink;
  }

  @Override
  public Optional<Requirement> requirement(NodeId server, ClientRequest request) {
    String key = request.operation().keys().get(0);
    int needed = request.options().replicasOr(keyspaceOf(key).replication().writeAcks());
    return Optional.of(new Requirement.Quorum(needed, replicas(key).size()));
  }

  @Override
  public void onEvent(long atNanos, TraceEvent event) {
    if (event instanceof WriteVersioned versioned) {
      sink.latest(
              versioned.key(),
              each -> each.value().map(versioned::isOf).orElse(versioned.isDeletion()))
          .ifPresent(write -> onVersioned(atNanos, versioned, write));
    }
  }

  private void onVersioned(long atNanos, WriteVersioned event, Write write) {
    long stampNanos = 0;
    if (store.versioningOf(event.key()).isByTimestamp()) {
      stampNanos = physicalPart(event.version());
      sink.onStamped(write, event.node(), stampNanos);
    }
    if (sink.isDrawn(event.key())) {
      versions
          .computeIfAbsent(event.key(), absent -> new ArrayList<>())
          .add(new Versioned(write, event.node(), atNanos, stampNanos));
    }
  }

  /** Reads the form of {@code HybridTimestamp.toString}. */
  private static long physicalPart(String version) {
    return Long.parseLong(version, 0, version.indexOf('.'), 10);
  }

  @Override
  public void onMessage(Passage passage) {
    var message = StoreServer.decoded(passage.message());
    if (message instanceof StoreMessage.Mutate mutate) {
      onMutate(passage, mutate);
    } else if (message instanceof StoreMessage.Mutated done && done.cause() == Cause.WRITE) {
      Kind kind = done.isStored() ? Kind.CONFIRMATION : Kind.REFUSAL;
      onResponse(passage, done.id(), kind, done.isStored() ? "confirms" : "refuses it");
    } else if (message instanceof StoreMessage.Forward forward) {
      onForward(passage, forward);
    } else if (message instanceof StoreMessage.Forwarded forwarded) {
      boolean isOk = forwarded.response().outcome() == Outcome.OK;
      onResponse(passage, forwarded.id(), Kind.FORWARD, isOk ? "OK" : "error");
      if (isOk && passage.hasArrived()) {
        writeAnsweredBy(passage, forwarded.id()).ifPresent(each -> sink.onCommitted(each, passage));
      }
    } else if (message instanceof StoreMessage.TreeRows rows) {
      rows.rows().forEach(row -> onRepair(passage, row, "background repair"));
    }
  }

  private void onMutate(Passage passage, StoreMessage.Mutate mutate) {
    switch (mutate.cause()) {
      case WRITE -> {
        String text = mutate.standsInFor() < 0 ? "copy" : "copy, to hold as a hint";
        writeIn(mutate.keyed(), passage, /* isFromCoordinator= */ true)
            .ifPresent(write -> onRequest(passage, mutate.id(), write, Kind.COPY, text));
      }
      case HINT -> onRepair(passage, mutate.keyed(), "missed copy (hint)");
      case READ_REPAIR -> onRepair(passage, mutate.keyed(), "read repair");
      case ANTI_ENTROPY -> onRepair(passage, mutate.keyed(), "background repair");
    }
  }

  private void onRepair(Passage passage, KeyedRow row, String text) {
    writeIn(row, passage, /* isFromCoordinator= */ false)
        .ifPresent(write -> sink.onPassage(write, passage, Kind.REPAIR, text));
  }

  private void onForward(Passage passage, StoreMessage.Forward forward) {
    long sentNanos = passage.sentNanos().orElse(Long.MAX_VALUE);
    Write.valuesOf(forward.request().operation())
        .forEach(
            (key, value) ->
                sink.latest(key, value, sentNanos)
                    .ifPresent(
                        write -> onRequest(passage, forward.id(), write, Kind.FORWARD, "forward")));
  }

  private void onRequest(Passage passage, long id, Write write, Kind kind, String text) {
    exchanges.put(new Exchange(passage.from(), passage.to(), id), write);
    sink.onPassage(write, passage, kind, text);
  }

  private void onResponse(Passage passage, long id, Kind kind, String text) {
    writeAnsweredBy(passage, id).ifPresent(write -> sink.onPassage(write, passage, kind, text));
  }

  private Optional<Write> writeAnsweredBy(Passage response, long id) {
    return Optional.ofNullable(exchanges.get(new Exchange(response.to(), response.from(), id)));
  }

  /** The newest write that a row contains. */
  private Optional<Write> writeIn(KeyedRow row, Passage passage, boolean isFromCoordinator) {
    List<Versioned> candidates = versions.getOrDefault(row.key(), List.of());
    long sentNanos = passage.sentNanos().orElse(Long.MAX_VALUE);
    for (int i = candidates.size() - 1; i >= 0; i--) {
      Versioned each = candidates.get(i);
      boolean isOfSender = !isFromCoordinator || each.coordinator().equals(passage.from());
      if (isOfSender && each.atNanos() <= sentNanos && contains(row, each, isFromCoordinator)) {
        return Optional.of(each.write());
      }
    }
    return Optional.empty();
  }

  /** Without timestamps, a coordinator sends a row as soon as it has assigned its version. */
  private boolean contains(KeyedRow row, Versioned candidate, boolean isFromCoordinator) {
    boolean hasValue = candidate.write().isAmong(row.row().values());
    if (store.versioningOf(row.key()).isByTimestamp()) {
      return hasValue && candidate.stampNanos() == row.row().changedAtNanos();
    }
    boolean showsInRow =
        store.versioningOf(row.key()) != Versioning.CRDT && candidate.write().value().isPresent();
    return hasValue || (isFromCoordinator && !showsInRow);
  }

  @Override
  public boolean isRunning(NodeId server) {
    return store.node(server) != null;
  }

  @Override
  public List<NodeId> replicas(String key) {
    return plan.owners(key);
  }

  private KeyspaceSettings keyspaceOf(String key) {
    return plan.settings().keyspaceFor(key);
  }
}
