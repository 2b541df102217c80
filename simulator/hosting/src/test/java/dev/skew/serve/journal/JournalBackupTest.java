package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalBackupTest {

  private final Path data;
  private final Path file;
  private final JournalSettings journal;
  private final JournalBackup backup;

  JournalBackupTest(@TempDir Path directory) throws JournalException {
    data = directory.resolve("data");
    file = directory.resolve("it's 100% a backup?.db");
    journal = JournalSettings.file(data);
    backup = new JournalBackup(journal);
    JournalSchema.prepare(journal);
  }

  @Test
  void aBackupIsPrivateAndHasOnlyCommittedWrites() throws Exception {
    try (Connection writer = journal.connect()) {
      Database.update(writer, "UPDATE journal_probe SET writes = 7");
      writer.setAutoCommit(false);
      Database.update(writer, "UPDATE journal_probe SET writes = 8");
      backup.writeTo(file);
      writer.commit();
    }

    backup.restoreFrom(file);

    assertThat(
            new Database(journal).first("SELECT writes FROM journal_probe", row -> row.getInt(1)))
        .hasValue(7);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void replacesADamagedJournalAndKeepsIt() throws Exception {
    backup.writeTo(file);
    Files.writeString(data.resolve("journal.db"), "damaged");

    Path previous = backup.restoreFrom(file).orElseThrow();

    assertThat(previous.resolve("journal.db")).hasContent("damaged");
    assertThat(new JournalProbe(journal, Runnable::run).check())
        .isCompletedWithValueMatching(JournalProbe.Result::isWritable);
  }

  @Test
  void aTruncatedBackupChangesNothing() throws Exception {
    backup.writeTo(file);
    byte[] whole = Files.readAllBytes(file);
    byte[] before = Files.readAllBytes(data.resolve("journal.db"));

    for (int length : List.of(0, 10, whole.length / 2)) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertThatThrownBy(() -> backup.restoreFrom(file))
          .hasMessageContaining("damaged, or not a Skew journal");
    }

    assertThat(data.resolve("journal.db")).hasBinaryContent(before);
    assertThat(data).isDirectoryNotContaining("glob:**.partial");
  }

  @Test
  void explainsWhatItCannotDo() throws Exception {
    backup.writeTo(file);
    Path missing = data.resolve("missing");
    Closeable server = journal.acquireExclusive();

    try (server) {
      assertThatThrownBy(() -> backup.restoreFrom(file)).hasMessageContaining("stop that server");
    }
    assertThatThrownBy(() -> backup.writeTo(file)).hasMessageContaining("already exists");
    assertThatThrownBy(() -> backup.writeTo(missing.resolve("file")))
        .hasMessageContaining("directory exists");
    assertThatThrownBy(() -> backup.restoreFrom(missing))
        .hasMessageContaining("readable by this user");
    assertThatThrownBy(() -> new JournalBackup(JournalSettings.file(missing)).writeTo(file))
        .hasMessageContaining("--data");
    assertThatThrownBy(
            () -> new JournalBackup(JournalSettings.postgres("jdbc:postgresql://db/skew", "", "")))
        .hasMessageContaining("pg_dump");
  }
}
