package dev.skew.system.store;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A statement that cqlsh understands. */
sealed interface CqlStatement {

  /**
   * A row of the one table of a keyspace.
   *
   * @param keyspace empty for the current one
   */
  record RowName(String keyspace, String key) {}

  /** What a query can select. */
  enum Column {
    KEY("key"),
    VALUE("value"),
    WRITETIME("writetime(value)");

    private final String heading;

    Column(String heading) {
      this.heading = heading;
    }

    String heading() {
      return heading;
    }
  }

  record Select(RowName row, List<Column> columns) implements CqlStatement {}

  /**
   * An {@code INSERT}, {@code UPDATE} or {@code DELETE}.
   *
   * @param value empty for a deletion
   */
  record Write(RowName row, Optional<String> value, OptionalLong timestampMicros)
      implements CqlStatement {}

  /** Sets the consistency level, or shows it if there is none. */
  record Consistency(Optional<ConsistencyLevel> level) implements CqlStatement {}

  record Use(String keyspace) implements CqlStatement {}

  /** A {@code TRUNCATE}, or the {@code DROP} of a table or keyspace. */
  record Destroy(String verb) implements CqlStatement {}

  /** The statements without arguments. */
  enum Plain implements CqlStatement {
    DESCRIBE_KEYSPACES,
    HELP,
    EXIT
  }
}
