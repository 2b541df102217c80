package dev.skew.system.etcd;

import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdImage;
import dev.skew.system.etcd.server.KeyValue;
import dev.skew.system.etcd.server.RaftWal;
import dev.skew.world.kv.Operation;
import dev.skew.world.raft.Entry;
import dev.skew.world.raft.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys on the disk of a stopped member: its snapshot, and the last log entry for each key. */
final class SavedKeys {

  private final long version;
  private final Snapshot snapshot;
  private final Map<String, List<String>> logged = new HashMap<>(); // never iterated

  SavedKeys(RaftWal wal) {
    RaftWal.Backup contents = wal.backup();
    this.version = wal.version();
    this.snapshot = contents.snapshot();
    for (Entry entry : contents.entries()) {
      Operation operation = EtcdEntries.operationOf(entry.payload());
      if (operation != null && entry.index() > snapshot.index()) {
        for (String key : operation.keys()) {
          copyIn(entry, key).ifPresent(copy -> logged.put(key, copy));
        }
      }
    }
  }

  /** Whether the disk has not changed since it was read. */
  boolean isOf(RaftWal wal) {
    return wal.version() == version;
  }

  /** The value of a key, or none if it is absent. */
  List<String> copyOf(String key) {
    List<String> copy = logged.get(key);
    return copy == null ? copyIn(snapshot, key) : copy;
  }

  static List<String> copyIn(Snapshot snapshot, String key) {
    KeyValue found = EtcdImage.of(snapshot).store().keys().get(key);
    return found == null ? List.of() : List.of(found.value());
  }

  /** What a log entry makes of a key; empty if it does not write the key. */
  static Optional<List<String>> copyIn(Entry entry, String key) {
    return EtcdEntries.deletes(entry.payload(), key)
        ? Optional.of(List.of())
        : EtcdEntries.valueOf(entry.payload(), key).map(List::of);
  }
}
