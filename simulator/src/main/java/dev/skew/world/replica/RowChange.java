package dev.skew.world.replica;

import org.jspecify.annotations.Nullable;

/**
 * What a transaction does to its row, in row format: {@code Write_rows}, {@code Update_rows} or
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

  /** What was done, which says what must have been there before. */
  public enum Kind {
    INSERT,
    UPDATE,
    DELETE
  }

  /** What is changed. */
  public enum Target {
    KV,
    /** The key is a {@code server_id}, and the timestamp is that of the transaction. */
    HEARTBEAT,
    /** {@code ALTER TABLE}. */
    DEFINITION,
    /** An empty transaction. */
    NOTHING
  }

  boolean isOfRow() {
    return target == Target.KV || target == Target.HEARTBEAT;
  }
}
