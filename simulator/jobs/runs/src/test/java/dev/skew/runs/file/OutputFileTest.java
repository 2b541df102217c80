package dev.skew.runs.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputFileTest {
  private final Path directory;
  private final Path file;

  OutputFileTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.file = Files.writeString(directory.resolve("rules.yml"), "old");
  }

  @Test
  void aFailedWriteKeepsTheOldFileAndLeavesNoOther() {
    assertThatThrownBy(
            () ->
                OutputFile.replace(
                    file,
                    out -> {
                      out.append("half").flush();
                      throw new IOException("No space left on device");
                    }))
        .hasMessage(file + ": cannot be written: No space left on device");

    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("rules.yml");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "longer than before"})
  void aFileThatCannotBeReplacedIsOverwrittenAtTheCommit(String text) throws IOException {
    Path sameFile = Files.createLink(directory.resolve("mounted.yml"), file);
    try (OutputFile output = OutputFile.stagedElsewhere(file, "")) {
      output.writer().append(text).flush();
      assertThat(file).hasContent("old");

      output.commit();
      output.writer().append("!");
      assertThat(output.path()).doesNotExist();
    }

    assertThat(sameFile).hasContent(text + "!");
  }

  @Test
  void theContentsAppearAtTheCommitAndCanThenGrow() throws IOException {
    try (OutputFile output = OutputFile.named(file)) {
      output.writer().append("new").flush();
      assertThat(file).hasContent("old");
      output.commit();
      assertThat(file).hasContent("new");
      output.writer().append("er");
    }
    assertThat(file).hasContent("newer");
  }

  @Test
  void noFileOfASetIsReplacedIfOneFails() {
    Map<Path, String> texts =
        new TreeMap<>(Map.of(file, "new", directory.resolve("z/b.yml"), "new"));

    assertThatThrownBy(() -> OutputFile.replaceAll(texts, OutputFile::named))
        .hasMessageEndingWith("b.yml: cannot be written: its directory does not exist");

    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("rules.yml");
  }

  @Test
  void theCheckBeforeARunCreatesNothing() {
    OutputFile.requireWritable(directory.resolve("report.html"));

    assertThat(directory.toFile().list()).containsExactly("rules.yml");
    assertThatThrownBy(() -> OutputFile.requireWritable(directory))
        .hasMessageContaining("is a directory");
  }

  @Test
  void permissionsAreThoseOfTheOldFileOrOfAnyNewOne() throws IOException {
    Path fresh = directory.resolve("n".repeat(255));
    OutputFile.replace(fresh, "new");
    assertThat(permissions(fresh)).isEqualTo(permissions(file));

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxrw----"));
    OutputFile.replace(file, "new");
    assertThat(permissions(file)).isEqualTo("rwxrw----");

    OutputFile.replaceAll(Map.of(file, "token"), OutputFile::secret);
    assertThat(permissions(file)).isEqualTo("rw-------");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rules.yml", "missing.yml"})
  void aLinkThatTheUserNamesIsFollowed(String target) throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of(target));

    OutputFile.replace(link, "new");

    assertThat(link).isSymbolicLink();
    assertThat(directory.resolve(target)).hasContent("new");
  }

  @Test
  void aLinkInPlaceOfAGeneratedFileIsReplaced() throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);

    OutputFile.replaceAll(Map.of(link, "new"), OutputFile::generated);

    assertThat(link).hasContent("new");
    assertThat(file).hasContent("old");
  }

  @Test
  void aCycleOfLinksIsAnError() throws IOException {
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("link"));

    assertThatThrownBy(() -> OutputFile.replace(link, "new"))
        .hasMessageContaining("symbolic links");
  }

  @Test
  void aNamedPipeIsWrittenDirectly() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process reader = new ProcessBuilder("cat", pipe.toString()).start();
    try {
      OutputFile.requireWritable(pipe);
      OutputFile.replace(pipe, "new");

      assertThat(Files.isRegularFile(pipe)).isFalse();
      assertThat(reader.getInputStream()).hasContent("new");
    } finally {
      reader.destroy();
    }
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
