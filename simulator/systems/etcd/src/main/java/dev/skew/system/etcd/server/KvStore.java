package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The contents of etcd's database: keys with their revisions ({@code mvcc/kvstore.go}), alarms and
 * members. Its public methods only read.
 */
public final class KvStore {

  static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
  public static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
  public static final String FUTURE_REVISION =
      "etcdserver: mvcc: required revision is a future revision";

  static final String COMPARE_FAILED =
      Completion.COMPARISON + " failed: the key holds another value";
  static final String NO_LEASE = "etcdserver: requested lease not found";
  static final String LEASE_EXISTS = "etcdserver: lease already exists";
  static final long PAGE_BYTES = 4_096;

  /** The pages in use in a new database. */
  private static final long EMPTY_BYTES = 4 * PAGE_BYTES;

  /** A version's revision key, leaf header and protobuf fields. */
  private static final int VERSION_BYTES = 48;

  /** The result of applying an operation. */
  record Applied(Outcome outcome, List<String> values, long revision, String error) {}

  private final TreeMap<String, KeyValue> keys;
  private final RevisionHistory history;
  private final TreeSet<String> alarms = new TreeSet<>();
  private Roster roster = Roster.EMPTY;
  private long revision = 1;
  private long liveBytes;

  /**
   * An empty store.
   *
   * @param initialBytes live data that is counted but has no keys
   */
  KvStore(long initialBytes) {
    this.keys = new TreeMap<>();
    this.history = new RevisionHistory();
    this.liveBytes = initialBytes;
  }

  private KvStore(KvStore other) {
    keys = new TreeMap<>(other.keys);
    history = other.history.copy();
    alarms.addAll(other.alarms);
    roster = other.roster;
    revision = other.revision;
    liveBytes = other.liveBytes;
  }

  KvStore copy() {
    return new KvStore(this);
  }

  /** The revision of the newest write; an empty store is at 1. */
  public long revision() {
    return revision;
  }

  /** The revision of the last compaction, 0 if there was none. */
  public long compactedRevision() {
    return history.compactedRevision();
  }

  public Map<String, KeyValue> keys() {
    return Collections.unmodifiableMap(keys);
  }

  /** The keys at an earlier revision; empty if the simulation no longer has their values. */
  public Optional<Map<String, KeyValue>> keysAt(long earlier) {
    if (earlier < history.oldestReadable()) {
      return Optional.empty();
    }
    Map<String, KeyValue> then = new TreeMap<>(keys);
    List<Change> changes = history.changes();
    for (int i = changes.size() - 1; i >= 0 && changes.get(i).revision() > earlier; i--) {
      Change change = changes.get(i);
      then.compute(change.key(), (key, now) -> change.before());
    }
    return Optional.of(then);
  }

  /** The changes from a revision on; empty if the simulation no longer has them all. */
  public Optional<List<Change>> changesFrom(long first) {
    return Math.max(first, 2) <= history.oldestReadable()
        ? Optional.empty()
        : Optional.of(history.changes().stream().filter(each -> each.revision() >= first).toList());
  }

  /** The IDs of the members that have raised NOSPACE. */
  public List<String> alarms() {
    return List.copyOf(alarms);
  }

  public Roster roster() {
    return roster;
  }

  /** The pages that hold current and superseded versions. */
  public long inUseBytes() {
    return EMPTY_BYTES + (liveBytes + history.bytes()) / PAGE_BYTES * PAGE_BYTES;
  }

  /** The versions of all keys, including tombstones. */
  public long versions() {
    return keys.size() + history.versions();
  }

  /** A checksum of the revision and the current keys. */
  public long hash() {
    return hash(revision, keys);
  }

  /** The checksum of a store that has these keys at a revision. */
  public static long hash(long revision, Map<String, KeyValue> keys) {
    CRC32C hash = new CRC32C();
    hash.update(String.valueOf(revision).getBytes(StandardCharsets.UTF_8));
    keys.forEach(
        (key, entry) ->
            hash.update((key + "=" + entry.value() + "\n").getBytes(StandardCharsets.UTF_8)));
    return hash.getValue();
  }

  Map<String, KeyValue> withPrefix(String prefix) {
    return keys.subMap(prefix, prefix + Character.MAX_VALUE);
  }

  /** The revision of a key's last write; 0 if it does not exist. */
  long revisionOf(String key) {
    KeyValue found = keys.get(key);
    return found == null ? 0 : found.modRevision();
  }

  long liveBytes() {
    return liveBytes;
  }

  boolean isCapped() {
    return !alarms.isEmpty();
  }

  Applied apply(Operation operation, long lease, int valueBytes) {
    if (operation instanceof Operation.Get get) {
      return read(get.key());
    }
    if (operation instanceof Operation.Delete delete) {
      delete(keys.containsKey(delete.key()) ? List.of(delete.key()) : List.of());
      return emptyResult();
    }
    if (isCapped()) {
      return failure(NO_SPACE);
    }
    if (operation instanceof Operation.Put put) {
      return put(put.key(), put.value(), lease, valueBytes);
    }
    if (operation instanceof Operation.CompareAndSet cas) {
      return compareAndSet(cas, valueBytes);
    }
    List<Operation.Put> puts = ((Operation.Transaction) operation).puts();
    if (!puts.isEmpty()) { // a transaction that changes nothing makes no revision
      revision++;
      puts.forEach(put -> set(put.key(), put.value(), 0, valueBytes));
      history.onRevision(revision);
    }
    return emptyResult();
  }

  Applied read(String key) {
    KeyValue found = keys.get(key);
    return success(found == null ? List.of() : List.of(found.value()));
  }

  /** The result of a committed command that fails. */
  Applied failure(String error) {
    return new Applied(Outcome.FAILED, List.of(), revision, error);
  }

  /** A successful result without values. */
  Applied emptyResult() {
    return success(List.of());
  }

  /** Removes the keys of a lease, all in one revision. */
  void revoke(long lease) {
    delete(
        keys.entrySet().stream()
            .filter(each -> each.getValue().lease() == lease)
            .map(Map.Entry::getKey)
            .toList());
  }

  Applied delete(KeyRange range) {
    delete(keys.keySet().stream().filter(range::contains).toList());
    return emptyResult();
  }

  Applied compact(long upTo) {
    if (upTo <= history.compactedRevision()) {
      return failure(COMPACTED);
    }
    if (upTo > revision) {
      return failure(FUTURE_REVISION);
    }
    history.compact(upTo, revision);
    return emptyResult();
  }

  /** Skips revisions and marks them compacted, so that watchers of a restored store start over. */
  void bumpRevision(long by) {
    revision += by;
    history.compact(revision, revision);
  }

  /** Returns the member's ID if its alarm is new. */
  Applied raiseAlarm(String member) {
    return success(alarms.add(member) ? List.of(member) : List.of());
  }

  /** Returns the IDs whose alarms were active. */
  Applied disarm() {
    Applied result = success(alarms());
    alarms.clear();
    return result;
  }

  void setRoster(Roster changed) {
    roster = changed;
  }

  private Applied compareAndSet(Operation.CompareAndSet cas, int valueBytes) {
    KeyValue found = keys.get(cas.key());
    @Nullable String value = found == null ? null : found.value();
    if (!Objects.equals(cas.expected(), value)) {
      return new Applied(
          Outcome.FAILED, value == null ? List.of() : List.of(value), revision, COMPARE_FAILED);
    }
    return put(cas.key(), cas.value(), 0, valueBytes);
  }

  private Applied put(String key, String value, long lease, int valueBytes) {
    revision++;
    set(key, value, lease, valueBytes);
    history.onRevision(revision);
    return emptyResult();
  }

  private void set(String key, String value, long lease, int valueBytes) {
    KeyValue old = keys.get(key);
    long modified = old == null ? 0 : old.modRevision();
    check(modified <= revision, "revision %d overwrites revision %d", revision, modified);
    KeyValue next =
        old == null
            ? new KeyValue(value, revision, revision, 1, lease, valueBytes)
            : new KeyValue(
                value, old.createRevision(), revision, old.version() + 1, lease, valueBytes);
    keys.put(key, next);
    long oldBytes = old == null ? 0 : bytesOf(key, old.valueBytes());
    liveBytes += bytesOf(key, valueBytes) - oldBytes;
    history.add(new Change(revision, key, old, next), oldBytes, old == null ? 0 : 1);
  }

  /** Deletes existing keys in one revision. Each leaves its last version and a tombstone. */
  private void delete(List<String> existing) {
    if (existing.isEmpty()) {
      return;
    }
    revision++;
    for (String key : existing) {
      KeyValue old = Objects.requireNonNull(keys.remove(key));
      long oldBytes = bytesOf(key, old.valueBytes());
      liveBytes -= oldBytes;
      check(liveBytes >= 0, "deleting %d bytes left %d live bytes", oldBytes, liveBytes);
      history.add(new Change(revision, key, old, null), oldBytes + bytesOf(key, 0), 2);
    }
    history.onRevision(revision);
  }

  /** etcd fills its pages to 90%. */
  private static long bytesOf(String key, int valueBytes) {
    return (VERSION_BYTES + key.length() + (long) valueBytes) * 10 / 9;
  }

  Applied success(List<String> values) {
    return new Applied(Outcome.OK, values, revision, "");
  }

  /** Estimated heap of the keys, their history and their copy in a snapshot. */
  public long estimatedBytes() {
    return keys.size() * 160L + history.estimatedBytes();
  }
}
