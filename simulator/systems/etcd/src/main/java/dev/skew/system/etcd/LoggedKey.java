package dev.skew.system.etcd;

import dev.skew.rehearse.scene.Internals.KeyCopy;
import dev.skew.rehearse.scene.Internals.LoggedWrite;
import dev.skew.system.etcd.server.EtcdEntries;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.raft.Payload;
import dev.skew.world.raft.RaftLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One key on one member: the value that it has applied, and the entries of its log that write it.
 *
 * @param writes oldest first
 */
record LoggedKey(KeyCopy copy, List<LoggedWrite> writes) {

  /** How many of the latest entries are searched, which bounds the cost of a look. */
  private static final int MAX_ENTRIES = 10_000;

  /** The most writes that one search of the log returns. */
  private static final int MAX_WRITES = 2;

  static LoggedKey of(EtcdServer server, String key) {
    RaftLog log = server.state().log();
    long commit = Math.min(server.state().commit(), log.lastIndex());
    List<LoggedWrite> committed = latestWrites(log, key, log.firstIndex(), commit);
    List<LoggedWrite> pending = latestWrites(log, key, commit + 1, log.lastIndex());
    KeyCopy copy =
        new KeyCopy(
            key,
            Stream.ofNullable(server.valueOf(key)).toList(),
            Optional.empty(),
            pending.stream().flatMap(each -> each.value().stream()).toList(),
            /* isReplica= */ true);
    return new LoggedKey(copy, Stream.concat(committed.stream(), pending.stream()).toList());
  }

  /** Both indexes are inclusive. */
  private static List<LoggedWrite> latestWrites(RaftLog log, String key, long first, long last) {
    List<LoggedWrite> writes = new ArrayList<>();
    long oldest = Math.max(Math.max(first, log.firstIndex()), last - MAX_ENTRIES + 1);
    for (long index = last; index >= oldest && writes.size() < MAX_WRITES; index--) {
      Payload payload = log.entryAt(index).payload();
      Optional<String> value = EtcdEntries.valueOf(payload, key);
      if (value.isPresent() || EtcdEntries.deletes(payload, key)) {
        writes.add(0, new LoggedWrite(index, value));
      }
    }
    return writes;
  }
}
