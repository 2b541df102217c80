package dev.skew.system.pekko.node;

import dev.skew.system.pekko.process.StoredData;
import dev.skew.system.pekko.process.StoredData.Entry;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** A store for durable state in the shared database. It fails a write of an outdated revision. */
public final class DatabaseStates
    implements DurableStateStoreProvider, DurableStateUpdateStore<Object> {

  private final StoredData database = PekkoProgram.current().host().database();
  private final Storage storage;

  public DatabaseStates(ExtendedActorSystem system) {
    this.storage = new Storage(system);
  }

  @Override
  public DurableStateUpdateStore<Object> scaladslDurableStateStore() {
    return this;
  }

  @Override
  public DurableStateStore<Object> javadslDurableStateStore() {
    return persistenceId ->
        FutureConverters.asJava(
            getObject(persistenceId)
                .map(GetObjectResult::toJava, ExecutionContext.parasitic$.MODULE$));
  }

  @Override
  public Future<GetObjectResult<Object>> getObject(String persistenceId) {
    return storage.request(
        () -> {
          StoredData.Log log = log(persistenceId);
          Map.Entry<Long, Entry> stored = log.entries().lastEntry();
          Option<Object> value =
              stored == null
                  ? Option.empty()
                  : Option.apply(storage.deserialize(stored.getValue().payload()));
          return new GetObjectResult<>(value, log.highest());
        });
  }

  @Override
  public Future<Done> upsertObject(String persistenceId, long revision, Object value, String tag) {
    Entry entry = new Entry(storage.serialize(value), 0);
    return storage.request(
        () -> {
          cleared(persistenceId, revision).put(revision, entry);
          return Done.done();
        });
  }

  @Override
  @Deprecated
  public Future<Done> deleteObject(String persistenceId) {
    return deleteObject(persistenceId, log(persistenceId).highest() + 1);
  }

  @Override
  public Future<Done> deleteObject(String persistenceId, long revision) {
    return storage.request(
        () -> {
          cleared(persistenceId, revision).skipTo(revision);
          return Done.done();
        });
  }

  /** Removes the stored state to make way for the next revision. */
  private StoredData.Log cleared(String persistenceId, long revision) {
    StoredData.Log log = log(persistenceId);
    if (revision <= log.highest()) {
      throw new IllegalStateException(
          "outdated revision: %s is at %d, and cannot get %d"
              .formatted(persistenceId, log.highest(), revision));
    }
    log.entries().clear();
    return log;
  }

  private StoredData.Log log(String persistenceId) {
    return database.log(StoredData.Table.STATES, persistenceId);
  }
}
