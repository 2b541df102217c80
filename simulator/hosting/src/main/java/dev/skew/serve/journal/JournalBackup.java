package dev.skew.serve.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.sqlite.JDBC;
import org.sqlite.SQLiteErrorCode;

/** Backs up and restores a file journal. */
public final class JournalBackup {

  /** SQLite would apply a log that is left behind to the restored database. */
  private static final List<String> SUFFIXES = List.of("", "-wal", "-shm", "-journal");

  private final FileJournal journal;

  public JournalBackup(JournalSettings settings) throws JournalException {
    if (!(settings instanceof FileJournal file)) {
      throw new JournalException(
          settings + ": use pg_dump and pg_restore for this journal; see docs/server/hosting.md");
    }
    this.journal = file;
  }

  /**
   * Writes a snapshot to a new file. It neither blocks a running server nor migrates the journal.
   */
  public void writeTo(Path backup) throws JournalException {
    requireReadable(journal.file, "give the server's directory with --data, and run as its user");
    if (Files.exists(backup)) {
      throw new JournalException(backup + ": already exists; choose a new file name");
    }
    Path directory = backup.toAbsolutePath().resolveSibling("");
    try (Snapshot snapshot = Snapshot.in(directory)) {
      snapshot.copyFrom(journal.file);
      snapshot.moveTo(backup);
    } catch (IOException e) {
      throw notWritable(directory, e);
    }
  }

  /**
   * Replaces the journal of a stopped server. An invalid backup leaves it as it was.
   *
   * @return the directory with the previous journal, if there was one
   */
  public Optional<Path> restoreFrom(Path backup) throws JournalException {
    requireReadable(backup, "check the path and the owner of the file that skew backup wrote");
    try {
      Files.createDirectories(journal.directory);
      Closeable lock = journal.lockDirectory();
      try (lock;
          Snapshot snapshot = Snapshot.in(journal.directory)) {
        snapshot.copyFrom(backup);
        Optional<Path> previous = moveAside();
        snapshot.moveTo(journal.file);
        return previous;
      }
    } catch (IOException e) {
      throw notWritable(journal.directory, e);
    }
  }

  /** Whether the start of a file is that of an SQLite database with a journal's schema. */
  public static boolean resemblesBackup(byte[] head) {
    String text = new String(head, StandardCharsets.ISO_8859_1);
    return text.startsWith("SQLite format 3") && text.contains("journal_version");
  }

  private Optional<Path> moveAside() throws IOException {
    List<Path> files =
        SUFFIXES.stream()
            .map(suffix -> Path.of(journal.file + suffix))
            .filter(Files::exists)
            .toList();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    Path aside = Files.createTempDirectory(journal.directory, "replaced-");
    for (Path file : files) {
      Files.move(file, aside.resolve(file.getFileName()));
    }
    return Optional.of(aside);
  }

  private static void requireReadable(Path file, String remedy) throws JournalException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new JournalException(file + ": not a file that is readable by this user; " + remedy);
    }
  }

  private static JournalException notWritable(Path directory, IOException cause) {
    return new JournalException(
        "%s: cannot write; check that the directory exists, is writable and has space (%s)"
            .formatted(directory, cause.getMessage()));
  }

  /** A copy that only its owner can read, and that gets its name once it is complete. */
  private record Snapshot(Path directory, Path file) implements Closeable {

    static Snapshot in(Path directory) throws IOException {
      return new Snapshot(directory, Files.createTempFile(directory, ".skew-", ".partial"));
    }

    void copyFrom(Path source) throws JournalException {
      String url = "jdbc:sqlite:" + source.toUri() + "?mode=ro";
      try (Connection connection = new JDBC().connect(url, new Properties())) {
        if (select(connection, "SELECT 1 FROM sqlite_master WHERE name = 'journal_version'")
            .isEmpty()) {
          throw notIntact(source);
        }
        if (!select(connection, "PRAGMA integrity_check").equals(List.of("ok"))) {
          throw notIntact(source);
        }
        Database.update(connection, "VACUUM INTO ?", file.toString());
      } catch (SQLException e) {
        throw switch (SQLiteErrorCode.getErrorCode(e.getErrorCode())) {
          case SQLITE_CORRUPT, SQLITE_NOTADB -> notIntact(source);
          default ->
              new JournalException(
                  "cannot copy %s to %s: %s".formatted(source, directory, e.getMessage()));
        };
      }
    }

    private static List<String> select(Connection connection, String query) throws SQLException {
      return Database.query(connection, query, row -> row.getString(1));
    }

    private static JournalException notIntact(Path source) {
      return new JournalException(
          source
              + ": damaged, or not a Skew journal; check the path, or restore an earlier backup");
    }

    void moveTo(Path target) throws IOException {
      sync(file);
      Files.move(file, target);
      sync(directory);
    }

    private static void sync(Path path) throws IOException {
      try (FileChannel channel = FileChannel.open(path)) {
        channel.force(true);
      }
    }

    @Override
    public void close() throws IOException {
      Files.deleteIfExists(file);
    }
  }
}
