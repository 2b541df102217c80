package dev.skew.system.pekko.node;

import com.typesafe.config.Config;
import dev.skew.system.pekko.process.SimulatedProcess;
import dev.skew.system.pekko.process.StoredData;
import dev.skew.system.pekko.process.StoredData.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.util.Try;

/** A journal in the database that all nodes share. */
public final class DatabaseJournal extends AsyncWriteJournal {

  private final StoredData database = PekkoProgram.current().host().database();
  private final Storage storage = new Storage(context().system());
  private final boolean overwrites;

  private record Row(String persistenceId, long sequenceNumber, Entry entry) {}

  public DatabaseJournal(Config config) {
    this.overwrites = config.getBoolean("overwrites");
  }

  /** A write that cannot be serialized is rejected. A conflict fails the whole batch. */
  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    List<Row> rows = new ArrayList<>();
    List<Optional<Exception>> rejections = new ArrayList<>();
    for (AtomicWrite write : writes) {
      Try<List<Row>> serialized =
          Try.apply(
              () -> CollectionConverters.asJava(write.payload()).stream().map(this::row).toList());
      if (serialized.isSuccess()) {
        rows.addAll(serialized.get());
        rejections.add(Optional.empty());
      } else {
        Throwable cause = serialized.failed().get();
        rejections.add(Optional.of(cause instanceof Exception e ? e : new Exception(cause)));
      }
    }
    return storage.request(
        () -> {
          insert(rows);
          return rejections;
        });
  }

  private Row row(PersistentRepr event) {
    long nowMillis = TimeUnit.NANOSECONDS.toMillis(SimulatedProcess.current().wallNanos());
    PersistentRepr plain =
        event.payload() instanceof Tagged tagged ? event.withPayload(tagged.payload()) : event;
    return new Row(
        event.persistenceId(),
        event.sequenceNr(),
        new Entry(storage.serialize(plain.withTimestamp(nowMillis)), nowMillis));
  }

  private void insert(List<Row> rows) {
    for (Row row : rows) {
      if (!overwrites && log(row.persistenceId()).entries().containsKey(row.sequenceNumber())) {
        throw new IllegalStateException(
            "duplicate key: %s already has an event with sequence number %d"
                .formatted(row.persistenceId(), row.sequenceNumber()));
      }
    }
    rows.forEach(row -> log(row.persistenceId()).put(row.sequenceNumber(), row.entry()));
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
    return storage.perform(() -> log(persistenceId).entries().headMap(to, true).clear());
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return storage.perform(
        () ->
            log(persistenceId).entries().tailMap(from).entrySet().stream()
                .takeWhile(stored -> stored.getKey() <= to)
                .limit(max)
                .map(stored -> (PersistentRepr) storage.deserialize(stored.getValue().payload()))
                .forEach(replay));
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    return storage.request(() -> log(persistenceId).highest());
  }

  private StoredData.Log log(String persistenceId) {
    return database.log(StoredData.Table.EVENTS, persistenceId);
  }
}
