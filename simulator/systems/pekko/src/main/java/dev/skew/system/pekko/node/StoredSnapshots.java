package dev.skew.system.pekko.node;

import com.typesafe.config.Config;
import dev.skew.system.pekko.process.NodeHost;
import dev.skew.system.pekko.process.StoredData;
import dev.skew.system.pekko.process.StoredData.Entry;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;

/** A snapshot store in the shared database, or on the machine's own disk. */
public final class StoredSnapshots extends SnapshotStore {

  private final Storage storage = new Storage(context().system());
  private final StoredData data;

  public StoredSnapshots(Config config) {
    NodeHost host = PekkoProgram.current().host();
    this.data = config.getBoolean("local") ? host.disk() : host.database();
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return storage.request(
        () ->
            log(persistenceId).entries().descendingMap().entrySet().stream()
                .filter(stored -> criteria.matches(metadataOf(persistenceId, stored)))
                .findFirst()
                .map(
                    stored ->
                        SelectedSnapshot.create(
                            metadataOf(persistenceId, stored),
                            storage.deserialize(stored.getValue().payload()))));
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
    Entry entry = new Entry(storage.serialize(snapshot), metadata.timestamp());
    return storage.perform(() -> log(metadata.persistenceId()).put(metadata.sequenceNr(), entry));
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    return storage.perform(
        () -> log(metadata.persistenceId()).entries().remove(metadata.sequenceNr()));
  }

  @Override
  public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    return storage.perform(
        () ->
            log(persistenceId)
                .entries()
                .entrySet()
                .removeIf(stored -> criteria.matches(metadataOf(persistenceId, stored))));
  }

  private static SnapshotMetadata metadataOf(String persistenceId, Map.Entry<Long, Entry> stored) {
    return new SnapshotMetadata(
        persistenceId, stored.getKey(), stored.getValue().timestampMillis());
  }

  private StoredData.Log log(String persistenceId) {
    return data.log(StoredData.Table.SNAPSHOTS, persistenceId);
  }
}
