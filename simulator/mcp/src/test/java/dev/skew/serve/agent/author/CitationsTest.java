package dev.skew.serve.agent.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CitationsTest {

  private Path outside;
  private Path repository;
  private Citations citations;

  @BeforeEach
  void write(@TempDir Path directory) throws IOException {
    repository = directory.resolve("shop");
    Files.createDirectories(repository.resolve("src"));
    outside = Files.writeString(directory.resolve("shop-secret.txt"), "a\n");
    Files.writeString(repository.resolve("src/app.js"), "one\r\ntwo\r\nthree");
    Path drafted = Files.writeString(repository.resolve("scenario.yaml"), "name: shop\n");
    citations = new Citations(List.of(repository), List.of(drafted));
  }

  @Test
  void aFileIsCitedUnderItsOwnPathInTheRepository() throws IOException {
    Files.createSymbolicLink(repository.resolve("lib"), Path.of("src"));

    assertThat(List.of("./src/app.js", "lib/app.js", repository + "/src/app.js"))
        .allSatisfy(name -> assertThat(citations.require(name, 3)).isEqualTo("src/app.js"));
  }

  @Test
  void theLineMustExist() {
    assertThatThrownBy(() -> citations.require("src/app.js", 4))
        .hasMessage("src/app.js has 3 lines, so it has no line 4");
  }

  @Test
  void aFileOutsideIsRefusedLikeOneThatDoesNotExist() throws IOException {
    Files.createSymbolicLink(repository.resolve("link.txt"), outside);
    Files.createSymbolicLink(repository.resolve("up"), Path.of(".."));

    for (String name :
        List.of(
            "missing.js",
            "src",
            "",
            "a\0b",
            "link.txt",
            "up/shop-secret.txt",
            "../shop-secret.txt",
            outside.toString())) {
      assertThatThrownBy(() -> citations.require(name, 1))
          .hasMessageStartingWith(name + " is no file in the repository");
    }
  }

  @Test
  void aDraftIsNoEvidenceForItself() {
    assertThatThrownBy(() -> citations.require("scenario.yaml", 1))
        .hasMessageContaining("was written by Skew");
  }
}
