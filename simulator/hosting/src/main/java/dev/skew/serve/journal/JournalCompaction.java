package dev.skew.serve.journal;

import java.util.List;

/** Removes journal entries that no longer contribute to any state, and with them their contents. */
public final class JournalCompaction {

  /** The state after an entry of these types does not depend on earlier entries. */
  private static final String LAST_RESETS =
      """
      SELECT persistence_id, max(sequence_number) FROM event_journal
      WHERE NOT deleted AND event_ser_manifest IN
        ('sandbox-deleted', 'sandbox-replaced', 'directory-cleared', 'training-cleared')
      GROUP BY persistence_id
      """;

  private record Reset(String entity, long sequenceNumber) {}

  private JournalCompaction() {}

  /** Blocks, and returns the number of removed rows. Servers can keep running. */
  public static int run(Database database) {
    return database.withConnection(
        connection -> {
          List<Reset> resets =
              Database.query(
                  connection, LAST_RESETS, row -> new Reset(row.getString(1), row.getLong(2)));
          int removed = 0;
          for (Reset reset : resets) {
            // Snapshots go first, so that no recovery starts before the gap.
            for (String table : List.of("snapshot", "event_journal")) {
              removed +=
                  Database.update(
                      connection,
                      "DELETE FROM " + table + " WHERE persistence_id = ? AND sequence_number < ?",
                      reset.entity(),
                      reset.sequenceNumber());
            }
          }
          return removed;
        });
  }
}
