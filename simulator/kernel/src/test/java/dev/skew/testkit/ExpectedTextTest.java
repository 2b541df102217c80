package dev.skew.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpectedTextTest {

  @ParameterizedTest
  @ValueSource(strings = {"new\n", "old", "old\nmore\n"})
  void anotherTextFailsAndLeavesTheFile(String actual, @TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("page.md"), "old\n");

    assertThatThrownBy(() -> ExpectedText.assertFile(file, actual, false))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(".ci/update");
    assertThat(file).hasContent("old\n");
  }

  @Test
  void onlyAnUpdateCreatesAMissingFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("wording/new.txt");
    assertThatThrownBy(() -> ExpectedText.assertFile(file, "new\n", false))
        .isInstanceOf(AssertionError.class);

    ExpectedText.assertFile(file, "new\n", true);

    assertThat(file).hasContent("new\n");
  }

  @Test
  void aSectionNeedsBothMarkers(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("page.md"), "<!-- rows -->\na\n");

    assertThatThrownBy(() -> ExpectedText.assertSection(file, "rows", "a\n"))
        .hasMessageContaining("the section markers");
  }

  @Test
  void silenceIsNotAWording() {
    assertThatThrownBy(() -> ExpectedText.assertWording(ExpectedTextTest.class, "none", List.of()))
        .hasMessageContaining("the sentences of none");
  }
}
