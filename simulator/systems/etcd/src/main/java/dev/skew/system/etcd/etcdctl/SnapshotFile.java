package dev.skew.system.etcd.etcdctl;

import dev.skew.system.etcd.server.EtcdImage;
import dev.skew.system.etcd.server.KvStore;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The {@code snapshot status} of a saved database.
 *
 * @param keys counts every version that has not been compacted
 * @param savedNanos the time of saving, since the epoch
 */
public record SnapshotFile(long hash, long revision, long keys, long bytes, long savedNanos) {

  /** The names that a snapshot file can have. */
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9_./][A-Za-z0-9_./:+-]{0,199}");

  public static SnapshotFile of(EtcdImage saved, long savedNanos) {
    KvStore store = saved.store();
    return new SnapshotFile(
        store.hash(), store.revision(), store.versions(), saved.sizeBytes(), savedNanos);
  }

  /** The output of {@code chaos etcd snapshot-status}. */
  public String text() {
    return "hash " + hash + ", revision " + revision + ", " + keys + " keys, " + bytes + " bytes";
  }

  String print(EtcdctlText.Format format) {
    List<String> cells =
        List.of(
            Long.toHexString(hash),
            String.valueOf(revision),
            String.valueOf(keys),
            EtcdctlText.bytes(bytes));
    return switch (format) {
      case SIMPLE -> String.join(", ", cells);
      case TABLE ->
          AsciiTable.of(List.of("HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"), List.of(cells));
      case FIELDS ->
          new Fields()
              .add("Hash", hash)
              .add("Revision", revision)
              .add("Keys", keys)
              .add("Size", bytes)
              .toString();
      case JSON ->
          "{\"hash\":%d,\"revision\":%d,\"totalKey\":%d,\"totalSize\":%d}"
              .formatted(hash, revision, keys, bytes);
    };
  }
}
