package dev.skew.serve.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.sqlite.JDBC;

/** SQLite with a write-ahead log that is synced at every commit. */
final class FileJournal extends JournalSettings {

  // Result codes, see https://sqlite.org/rescode.html
  private static final int READONLY = 8;
  private static final int CANTOPEN = 14;
  private static final int NOTADB = 26;

  private final Path folder;
  private final Path file;

  FileJournal(Path folder) {
    this.folder = folder.toAbsolutePath();
    file = this.folder.resolve("journal.db");
  }

  /**
   * The driver is named, since {@link java.sql.DriverManager} would first start all that there are.
   */
  @Override
  public Connection connect() throws SQLException {
    // Without a folder the driver says why it cannot write there.
    folder.toFile().mkdirs();
    // The first connection switches the file to WAL mode, which ignores busy_timeout.
    synchronized (FileJournal.class) {
      return new JDBC().connect(url(), driverProperties());
    }
  }

  /** SQLite would let both write, and each would have its own idea of every sandbox. */
  @Override
  public Closeable claim() throws JournalException {
    // Creates the directory, and explains why it cannot be used.
    try {
      connect().close();
    } catch (SQLException e) {
      throw explain(e);
    }
    try {
      FileChannel channel =
          FileChannel.open(
              folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() == null) {
        channel.close();
        throw inUse();
      }
      return channel;
    } catch (OverlappingFileLockException e) {
      throw inUse();
    } catch (IOException e) {
      throw new JournalException(folder + ": cannot be locked: " + e.getMessage());
    }
  }

  private JournalException inUse() {
    return new JournalException(
        folder
            + ": in use by another server; stop that server or use a different --data directory");
  }

  @Override
  String url() {
    return "jdbc:sqlite:" + file;
  }

  /** Who begins a transaction means to write, so that two never wait for each other. */
  @Override
  Map<String, String> properties() {
    return Map.of(
        "journal_mode", "WAL",
        "synchronous", "FULL",
        "transaction_mode", "IMMEDIATE",
        "busy_timeout", "5000",
        "foreign_keys", "true");
  }

  /** There is one writer at a time anyway, and more connections halve what it gets done. */
  @Override
  int connections() {
    return 1;
  }

  @Override
  String slickProfile() {
    return "slick.jdbc.SQLiteProfile$";
  }

  @Override
  String script() {
    return "sqlite.sql";
  }

  /** An immediate transaction has the lock from its first statement on. */
  @Override
  public void lock(Statement sql) throws SQLException {
    sql.execute("SELECT 1");
  }

  @Override
  JournalException explain(SQLException reason) {
    return new JournalException(
        file
            + ": "
            + switch (reason.getErrorCode()) {
              case READONLY, CANTOPEN -> "not writable; choose a writable directory with --data";
              case NOTADB ->
                  "not a SQLite database; move the file or use a different --data directory";
              default -> reason.getMessage();
            });
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
