package dev.skew.world.replica;

import dev.skew.kernel.text.Keyword;

/** A statement that an administrator runs in a separate session, and that can wait or fail. */
public sealed interface AdminStatement {

  /** Its text in the process list. */
  String sql();

  /** The statements that change a row. */
  enum Verb implements Keyword {
    INSERT,
    UPDATE,
    REPLACE,
    DELETE
  }

  /**
   * Changes one row of {@code app.kv}.
   *
   * @param isLogged false for {@code sql_log_bin = 0}
   * @param isForced whether it ignores {@code super_read_only}
   */
  record Write(Verb verb, String key, String value, boolean isLogged, boolean isForced)
      implements AdminStatement {

    @Override
    public String sql() {
      return switch (verb) {
        case INSERT, REPLACE -> verb + " INTO kv VALUES ('%s', '%s')".formatted(key, value);
        case UPDATE -> "UPDATE kv SET v = '%s' WHERE k = '%s'".formatted(value, key);
        case DELETE -> "DELETE FROM kv WHERE k = '%s'".formatted(key);
      };
    }
  }

  /** Deletes the heartbeat row of one server, or those of all others. */
  record DeleteHeartbeat(int serverId, boolean isOthers, boolean isLogged)
      implements AdminStatement {

    @Override
    public String sql() {
      return "DELETE FROM heartbeat WHERE server_id " + (isOthers ? "<> " : "= ") + serverId;
    }
  }

  /** {@code SET gtid_next = ...; BEGIN; COMMIT}. */
  record CommitEmpty(Gtid gtid) implements AdminStatement {

    @Override
    public String sql() {
      return "COMMIT";
    }
  }

  /**
   * An instant change of the table's definition.
   *
   * @param lockWaitNanos the session's {@code lock_wait_timeout}; 0 for the global value
   */
  record AlterTable(long lockWaitNanos) implements AdminStatement {

    @Override
    public String sql() {
      return "ALTER TABLE kv ADD COLUMN note INT";
    }
  }
}
