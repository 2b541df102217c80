package dev.skew.system.store;

import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.kernel.Trace;
import dev.skew.observe.log.SiteClocks;
import dev.skew.observe.table.RowSink;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.table.TableSchema;
import dev.skew.observe.table.WriteLog;
import dev.skew.observe.table.WrittenValue;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.quorum.StoreEvent.ConflictDetected;
import dev.skew.world.quorum.StoreEvent.ConflictMerged;
import dev.skew.world.quorum.StoreEvent.ConflictQueued;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code conflicts} table: one row per conflicting version, with the resolution of its
 * conflict.
 */
public final class ConflictTable implements Table, TableAgent {

  private static final int MAX_CONFLICTS = 100_000;

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "conflicts",
          "Conflicts in the quorum store, one row per sibling of each conflict.",
          text("entity_id", "key"),
          number("version", "sibling number within the conflict, starting at 1"),
          number("value_hash", "hash of the value, as in write_log; NULL for a deletion"),
          text("node_id", "replica that detected the conflict"),
          time("detected_at", "detection time"),
          time("resolved_at", "resolution time; NULL while unresolved"),
          text("resolved_by", "policy, writer or operator; NULL while unresolved"),
          text("ticket", "ticket for a manual merge; NULL if none is needed"));

  /** A conflict, from detection to resolution. */
  private static final class Conflict {

    final String key;
    final String node;
    final long[] valueHashes;
    final long detectedNanos;
    long resolvedNanos;
    ConflictMerged.@Nullable By resolvedBy;
    @Nullable String ticket;

    Conflict(ConflictDetected detected, long detectedNanos) {
      this.key = detected.key();
      this.node = detected.node().name();
      this.valueHashes = detected.valueHashes().stream().mapToLong(Long::longValue).toArray();
      this.detectedNanos = detectedNanos;
    }
  }

  private final SiteClocks clocks;
  private final WriteLog writes;
  private final ArrayDeque<Conflict> conflicts = new ArrayDeque<>();
  private final Map<String, List<Conflict>> open = new HashMap<>(); // never iterated
  private long droppedRows;
  private long writtenRows;

  public ConflictTable(SiteClocks clocks, WriteLog writes) {
    this.clocks = clocks;
    this.writes = writes;
  }

  @Override
  public List<Table> tables() {
    return List.of(this);
  }

  @Override
  public void listenTo(Trace trace) {
    trace.on(ConflictDetected.class, this::onDetected);
    trace.on(ConflictQueued.class, (atNanos, queued) -> onQueued(queued));
    trace.on(ConflictMerged.class, this::onMerged);
    trace.on(
        StoreEvent.WriteVersioned.class,
        (atNanos, write) ->
            writes.onLogged(
                atNanos,
                StoreSystem.ROLE,
                write.node(),
                write.wallNanos(),
                new WrittenValue(write.key(), write.valueHash()),
                write.version()));
  }

  public void onDetected(long atNanos, ConflictDetected detected) {
    if (conflicts.size() == MAX_CONFLICTS) {
      dropOldest();
    }
    Conflict conflict = new Conflict(detected, clocks.rightNanos(atNanos));
    conflicts.addLast(conflict);
    writtenRows += detected.valueHashes().size();
    open.computeIfAbsent(detected.key(), key -> new ArrayList<>()).add(conflict);
  }

  private void dropOldest() {
    Conflict oldest = conflicts.removeFirst();
    droppedRows += oldest.valueHashes.length;
    if (oldest.resolvedBy == null) {
      List<Conflict> keyConflicts = openConflicts(oldest.key);
      keyConflicts.remove(0);
      if (keyConflicts.isEmpty()) {
        open.remove(oldest.key);
      }
    }
  }

  void onQueued(ConflictQueued queued) {
    openConflicts(queued.key()).forEach(conflict -> conflict.ticket = queued.ticket());
  }

  /** A merge resolves all open conflicts of its key. */
  void onMerged(long atNanos, ConflictMerged merged) {
    for (Conflict conflict : openConflicts(merged.key())) {
      conflict.resolvedNanos = clocks.rightNanos(atNanos);
      conflict.resolvedBy = merged.by();
    }
    open.remove(merged.key());
  }

  private List<Conflict> openConflicts(String key) {
    return open.getOrDefault(key, List.of());
  }

  @Override
  public TableSchema schema() {
    return SCHEMA;
  }

  @Override
  public long dropped() {
    return droppedRows;
  }

  @Override
  public void writeTo(RowSink sink) {
    for (Conflict conflict : conflicts) {
      long version = 0;
      for (long hash : conflict.valueHashes) {
        WrittenValue.hashTo(sink.text(conflict.key).number(++version), hash);
        sink.text(conflict.node).time(conflict.detectedNanos);
        writeResolution(conflict, sink);
      }
    }
  }

  private static void writeResolution(Conflict conflict, RowSink sink) {
    ConflictMerged.By by = conflict.resolvedBy;
    (by == null ? sink.none() : sink.time(conflict.resolvedNanos))
        .text(by == null ? null : by.label())
        .text(conflict.ticket)
        .endRow();
  }

  @Override
  public long estimatedBytes() {
    return conflicts.size() * 80L + (writtenRows - droppedRows) * 8 + open.size() * 120L;
  }
}
