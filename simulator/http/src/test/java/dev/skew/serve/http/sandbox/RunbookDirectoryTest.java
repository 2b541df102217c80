package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunbookDirectoryTest {

  @Test
  void markdownIsLeftOutWithAWarning(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("notes.txt"), "");
    assertThat(RunbookDirectory.skippedMarkdown(directory.toString())).isEmpty();

    Files.writeString(directory.resolve("disk-full.md"), "# The disk is full");

    assertThat(RunbookDirectory.read(directory.toString())).isEmpty();
    assertThat(RunbookDirectory.skippedMarkdown(directory.toString()).orElseThrow())
        .startsWith(directory + ": not serving disk-full.md; ");
  }

  @Test
  void noDirectoryHasNoWarning() {
    assertThat(RunbookDirectory.skippedMarkdown("")).isEmpty();
  }
}
