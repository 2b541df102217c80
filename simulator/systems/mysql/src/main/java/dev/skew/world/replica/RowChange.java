package dev.skew.world.replica;

import org.jspecify.annotations.Nullable;

/**
 * A transaction's change to its row, in row format: {@code Write_rows}, {@code Update_rows} or
 * {@code Delete_rows}.
 *
 * @param value null for a deletion
 */
public record RowChange(Kind kind, String key, @Nullable String value, Target target) {

  static final RowChange ALTER = new RowChange(Kind.UPDATE, "", null, Target.DEFINITION);
  static final RowChange EMPTY = new RowChange(Kind.UPDATE, "", null, Target.NOTHING);

  /** A change of a row of {@code app.kv}. */
  public RowChange(Kind kind, String key, @Nullable String value) {
    this(kind, key, value, Target.KV);
  }

  /** The type of change, which implies whether the row existed before. */
  public enum Kind {
    INSERT,
    UPDATE,
    DELETE
  }

  /** The changed object. */
  public enum Target {
    KV,
    /** The key is a {@code server_id}, and the timestamp is that of the transaction. */
    HEARTBEAT,
    /** {@code ALTER TABLE}. */
    DEFINITION,
    /** An empty transaction. */
    NOTHING
  }

  boolean changesRow() {
    return target == Target.KV || target == Target.HEARTBEAT;
  }
}
