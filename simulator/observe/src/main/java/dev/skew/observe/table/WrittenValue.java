package dev.skew.observe.table;

import dev.skew.world.kv.Operation;
import dev.skew.world.quorum.Hashing;
import java.util.List;

/**
 * The key and value hash of a write.
 *
 * @param hash the hash of the value, or {@link #DELETED}
 */
public record WrittenValue(String key, long hash) {

  static final long DELETED = 0;

  /** One value for each key that the operation may change. */
  static List<WrittenValue> of(Operation operation) {
    if (operation instanceof Operation.Put put) {
      return List.of(new WrittenValue(put.key(), Hashing.of(put.value())));
    }
    if (operation instanceof Operation.CompareAndSet swap) {
      return List.of(new WrittenValue(swap.key(), Hashing.of(swap.value())));
    }
    if (operation instanceof Operation.Delete delete) {
      return List.of(new WrittenValue(delete.key(), DELETED));
    }
    if (operation instanceof Operation.Transaction transaction) {
      return transaction.puts().stream().flatMap(put -> of(put).stream()).toList();
    }
    return List.of();
  }

  boolean isDeletion() {
    return hash == DELETED;
  }

  public static void hashTo(RowSink row, long hash) {
    if (hash == DELETED) {
      row.none();
    } else {
      row.number(hash);
    }
  }
}
