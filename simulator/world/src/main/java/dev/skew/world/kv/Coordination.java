package dev.skew.world.kv;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An operation of a store with leases, as used for leader election. Checkers do not see it. */
public sealed interface Coordination {

  /** The revision of a key that does not exist. */
  long ABSENT = 0;

  /** Makes a write unconditional. */
  long ANY_REVISION = -1;

  /** Reads all keys with a prefix from the server's own state, which needs no quorum. */
  record Range(String prefix) implements Coordination {}

  /**
   * Sets a key if it was last written at a revision.
   *
   * @param lease deletes the key when it expires; 0 for none
   */
  record Put(String key, String value, long lease, long ifRevision) implements Coordination {}

  /** Deletes a key if it was last written at a revision. */
  record Delete(String key, long ifRevision) implements Coordination {}

  /** Creates a lease. */
  record Grant(long lease, long ttlNanos) implements Coordination {}

  /** Restarts the lifetime of a lease. */
  record KeepAlive(long lease) implements Coordination {}

  /** Completes once one of the keys has another revision than the one that is given. */
  record Watch(List<Entry> known) implements Coordination {}

  /** A key, with the revision of its last write and its lease. */
  record Entry(String key, String value, long revision, long lease) {
    private static final int FIELDS = 4;

    /** The values of the response to a {@link Range}. */
    public static List<String> encode(List<Entry> entries) {
      return entries.stream()
          .flatMap(each -> Stream.of(each.key, each.value, "" + each.revision, "" + each.lease))
          .toList();
    }

    public static List<Entry> decode(List<String> values) {
      return IntStream.range(0, values.size() / FIELDS)
          .mapToObj(index -> values.subList(index * FIELDS, (index + 1) * FIELDS))
          .map(
              each ->
                  new Entry(
                      each.get(0),
                      each.get(1),
                      Long.parseLong(each.get(2)),
                      Long.parseLong(each.get(3))))
          .toList();
    }
  }

  /** An operation on the wire. A {@link ClientResponse} with the same ID answers it. */
  record Request(long id, Coordination operation) implements WireMessage {
    @Override
    public String kind() {
      return "coordination-request";
    }

    @Override
    public int sizeBytes() {
      return 120 + (operation instanceof Put put ? put.value.length() : 0);
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("request", id).put("operation", operation.getClass().getSimpleName());
      fields.put("key", operation instanceof Put put ? put.key : "");
    }
  }
}
