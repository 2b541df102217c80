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

  final Path directory;
  final Path file;

  FileJournal(Path directory) {
    this.directory = directory.toAbsolutePath();
    file = this.directory.resolve("journal.db");
  }

  /**
   * Uses the driver directly, because {@link java.sql.DriverManager} would first load all drivers.
   */
  @Override
  public Connection connect() throws SQLException {
    // If this fails, the driver reports the reason.
    directory.toFile().mkdirs();
    // The first connection switches the file to WAL mode, which ignores busy_timeout.
    synchronized (FileJournal.class) {
      return new JDBC().connect(url(), driverProperties());
    }
  }

  /** SQLite would allow two servers to write, and their sandbox states would diverge. */
  @Override
  public Closeable acquireExclusive() throws JournalException {
    // Creates the directory, and explains why it cannot be used.
    try {
      connect().close();
    } catch (SQLException e) {
      throw explain(e);
    }
    return lockDirectory();
  }

  /** Does not open the database, which may be damaged. */
  Closeable lockDirectory() throws JournalException {
    try {
      FileChannel channel =
          FileChannel.open(
              directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (channel.tryLock() == null) {
        channel.close();
        throw inUse();
      }
      return channel;
    } catch (OverlappingFileLockException e) {
      throw inUse();
    } catch (IOException e) {
      throw new JournalException(directory + ": cannot be locked: " + e.getMessage());
    }
  }

  private JournalException inUse() {
    return new JournalException(
        directory
            + ": in use by another server; stop that server or use a different --data directory");
  }

  @Override
  String url() {
    return "jdbc:sqlite:" + file;
  }

  /** Immediate transactions take the write lock at the start, which prevents deadlocks. */
  @Override
  Map<String, String> properties() {
    return Map.of(
        "journal_mode", "WAL",
        "synchronous", "FULL",
        "transaction_mode", "IMMEDIATE",
        "busy_timeout", "5000",
        "foreign_keys", "true");
  }

  /** SQLite has a single writer, and more connections halve its throughput. */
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

  @Override
  String sizeQuery() {
    return "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size";
  }

  /** An immediate transaction holds the lock from its first statement. */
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
