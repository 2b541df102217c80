package dev.skew.serve.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

class FileJournalTest extends JournalContract {

  /** SQLite takes the file's present size where the limit is below it. */
  private static final Config NO_MORE_PAGES =
      ConfigFactory.parseString(
          "pekko-persistence-jdbc.shared-databases.slick.db.properties.max_page_count = 1");

  @TempDir Path folder = Path.of("");

  @Override
  JournalSettings newPlace() {
    return JournalSettings.file(folder.resolve("new/with some name"));
  }

  @Test
  void aJournalThatCannotBeWrittenIsNamed() throws IOException {
    // Unlike permissions, a directory in the file's place also stops root.
    Path file = Files.createDirectory(folder.resolve("journal.db"));

    assertThatThrownBy(() -> JournalSchema.prepare(JournalSettings.file(folder)))
        .isInstanceOf(JournalException.class)
        .hasMessage(file + ": not writable; choose a writable directory with --data");
  }

  @Test
  void anotherFileIsNotTakenForAJournal() throws IOException {
    Path file = Files.writeString(folder.resolve("journal.db"), "Dear diary, ".repeat(100));

    assertThatThrownBy(() -> JournalSchema.prepare(JournalSettings.file(folder)))
        .isInstanceOf(JournalException.class)
        .hasMessage(
            file + ": not a SQLite database; move the file or use a different --data directory");
    assertThat(file).content().startsWith("Dear diary");
  }

  @Test
  @ExtendWith(SilentLog.class)
  void aFullDiskTakesNothingThatWasAcknowledged() throws Exception {
    JournalSettings settings = newPlace();
    JournalSchema.prepare(settings);
    execute(settings, "CREATE TABLE ballast AS SELECT zeroblob(1000000)");
    Integer[] many = IntStream.range(0, 500).boxed().toArray(Integer[]::new);

    try (Library library = Library.open(settings, NO_MORE_PAGES)) {
      library.write("a", 1000).join();
      assertThat(library.tryWrite("a", many)).isFalse();
      assertThat(library.read("a")).containsExactly(1000);

      execute(settings, "DROP TABLE ballast");
      library.insist("a", many);
      assertThat(library.read("a")).hasSize(501);
    }
  }

  @Test
  void belongsToOneServerAtATime(@TempDir Path folder) throws IOException, JournalException {
    JournalSettings journal = JournalSettings.file(folder);
    Closeable claim = journal.claim();

    assertThatThrownBy(journal::claim)
        .isInstanceOf(JournalException.class)
        .hasMessageContaining("in use by another server");
    claim.close();
    journal.claim().close();
  }
}
