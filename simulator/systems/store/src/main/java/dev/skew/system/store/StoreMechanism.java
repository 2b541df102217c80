package dev.skew.system.store;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.scene.Internals;
import dev.skew.rehearse.scene.Mechanism;
import dev.skew.rehearse.shell.Dates;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeActor.Deliver;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.quorum.KeyedRow;
import dev.skew.world.quorum.KeyspaceSettings;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.quorum.StoreMessage;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.quorum.WriteProgress;
import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The replicas' versions of a key, and why a write replaces one or does not. */
final class StoreMechanism implements Mechanism {

  @Override
  public String writeRule() {
    return "There is no leader: a write succeeds wherever enough replicas of its key confirm it.";
  }

  @Override
  public boolean canRead(NodeProcess process) {
    return process instanceof StoreServer;
  }

  @Override
  public Internals inspect(NodeProcess process, String key, long nowNanos) {
    Optional<Row> row = storeOf(process).row(key);
    return new Internals.KeyCopy(
        key,
        row.map(Row::values).orElse(List.of()),
        row.map(each -> Instant.EPOCH.plusNanos(each.changedAtNanos())),
        List.of(),
        storeOf(process).isReplicaOf(key));
  }

  @Override
  public Optional<String> firstKey(NodeProcess process) {
    return storeOf(process).rows().stream().map(KeyedRow::key).min(Comparator.naturalOrder());
  }

  @Override
  public Narration beforeInput(
      NodeId node, NodeProcess process, @Nullable Deliver message, long nowNanos) {
    StoreNode store = storeOf(process);
    if (message == null) {
      return events -> coordination(store, events);
    }
    WireMessage content = StoreServer.decoded(message.message());
    if (content instanceof StoreMessage.Mutate mutate && mutate.standsInFor() < 0) {
      String key = mutate.keyed().key();
      Optional<Row> before = store.row(key);
      return events ->
          Optional.of(
              write(
                  key,
                  "%s receives %s of %s from %s. %s"
                      .formatted(
                          node,
                          subject(mutate.cause()),
                          key,
                          message.from(),
                          merge(store, mutate.keyed(), before))));
    } else if (content instanceof StoreMessage.Mutated done
        && done.isStored()
        && done.cause() == StoreMessage.Cause.WRITE) {
      Optional<WriteProgress> before = store.writeProgress(done.id());
      return events ->
          before
              .filter(each -> !before.equals(store.writeProgress(done.id())))
              .map(
                  each ->
                      write(
                          each.key(),
                          "%s confirms the write of %s to %s. %s"
                              .formatted(message.from(), each.key(), node, tally(store, each))));
    }
    return events -> coordination(store, events);
  }

  private static Optional<Explanation> coordination(StoreNode store, List<TraceEvent> events) {
    return events.stream()
        .filter(StoreEvent.WriteVersioned.class::isInstance)
        .map(StoreEvent.WriteVersioned.class::cast)
        .reduce((earlier, later) -> later)
        .flatMap(
            event -> store.latestWriteProgress().map(write -> versioning(store, event, write)));
  }

  private static Explanation versioning(
      StoreNode store, StoreEvent.WriteVersioned event, WriteProgress write) {
    KeyspaceSettings keyspace = store.keyspaceFor(event.key());
    String version =
        switch (keyspace.versioning()) {
          case LAST_WRITE_WINS ->
              write.clientTimestampNanos() == 0
                  ? "stamps it by its own clock, which reads " + time(event.wallNanos())
                  : "keeps the timestamp that the client gave it, "
                      + time(write.clientTimestampNanos());
          case HLC -> "stamps it by its hybrid logical clock";
          case DB_TIMESTAMP -> "stamps it by the clock of the timestamp authority";
          case VECTOR_CLOCK -> "records which versions the client had seen";
          case CRDT -> "makes it an update that merges with any other";
        };
    return write(
        event.key(),
        "%s coordinates a write of %s and %s. It needs confirmations from %d of %d replicas."
            .formatted(
                event.node(),
                event.key(),
                version,
                write.neededAcks(),
                keyspace.replication().copies()));
  }

  private static String subject(StoreMessage.Cause cause) {
    return switch (cause) {
      case WRITE -> "a write";
      case READ_REPAIR -> "a read repair";
      case HINT -> "a missed write (a hint)";
      case ANTI_ENTROPY -> "a background repair";
    };
  }

  private static String merge(StoreNode store, KeyedRow incoming, Optional<Row> held) {
    Optional<Row> result = store.row(incoming.key());
    if (result.isEmpty()) {
      return "It does not store it.";
    } else if (held.isEmpty()) {
      return "It had no version, so it stores this one.";
    }
    Row before = held.get();
    Row after = result.get();
    boolean isKept = after.hash() == before.hash();
    long stamp = incoming.row().changedAtNanos();
    boolean isByTimestamp = store.keyspaceFor(incoming.key()).versioning().isByTimestamp();
    if (isByTimestamp && isKept && stamp < before.changedAtNanos()) {
      return "It discards it without an error: its timestamp, %s, is earlier than the stored %s, and the later timestamp wins."
          .formatted(time(stamp), time(before.changedAtNanos()));
    } else if (isKept) {
      return incoming.row().hash() == before.hash()
          ? "It already has this version."
          : "It keeps the version that it has.";
    } else if (isByTimestamp && stamp > before.changedAtNanos()) {
      return "It stores it, because its timestamp, %s, is later than the stored %s."
          .formatted(time(stamp), time(before.changedAtNanos()));
    }
    return after.versionCount() > 1
        ? "It now keeps %d versions as siblings, because their writers had not seen each other's."
            .formatted(after.versionCount())
        : "It updates its version.";
  }

  private static String tally(StoreNode store, WriteProgress before) {
    if (before.isAnswered()) {
      return "The client has already been sent the result.";
    }
    int acks = before.acks() + 1;
    return "That makes %d of %d replicas, %s."
        .formatted(
            acks,
            store.keyspaceFor(before.key()).replication().copies(),
            acks >= before.neededAcks()
                ? "so the client is told that the write succeeded"
                : "and it needs " + before.neededAcks());
  }

  private static Explanation write(String key, String sentence) {
    return new Explanation(Topic.WRITES, sentence, key);
  }

  private static String time(long wallNanos) {
    return Dates.format(wallNanos, "%T.%3N");
  }

  private static StoreNode storeOf(NodeProcess process) {
    return ((StoreServer) process).node();
  }
}
