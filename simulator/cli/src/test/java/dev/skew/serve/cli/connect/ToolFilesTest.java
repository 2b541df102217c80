package dev.skew.serve.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.runs.input.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ToolFilesTest {

  /** As kubectl rewrites the file when the user changes the namespace. */
  private static final String REFORMATTED =
      """
      clusters:
      - cluster:
          server: https://127.0.0.1:40000
        name: skew-drill
      contexts:
      - context:
          namespace: other
        name: skew-drill
      users:
      - name: skew-drill
      """;

  private final Path directory;

  ToolFilesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static void assertRefused(Path path, String reason) {
    assertThatThrownBy(() -> ToolFiles.reserve(path))
        .isInstanceOf(BadInputException.class)
        .hasMessageContainingAll(reason, "--dir");
  }

  @Test
  void aDirectoryWithOtherFilesIsLeftAlone() throws IOException {
    Path own = Files.writeString(directory.resolve("kubeconfig"), REFORMATTED);

    assertRefused(directory, "has files that skew connect did not write");
    assertRefused(own, "is not a directory");
    assertThat(directory.toFile().list()).containsExactly("kubeconfig");
  }

  @Test
  void theDirectoryOfKubectlIsRefusedEvenThroughALink() throws IOException {
    Path kube = Files.createDirectory(directory.resolve(".kube"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), kube);

    assertRefused(kube, "your own configuration");
    assertRefused(link.resolve("drill"), "your own configuration");
    assertRefused(directory.resolve("config:drill"), "has a colon");
    assertThat(kube).isEmptyDirectory();
  }

  @Test
  void aKubeconfigIsReplacedOnlyWhileItHasNoOtherCluster() throws IOException {
    ToolFiles.reserve(directory).close();
    Path file = Files.writeString(directory.resolve("kubeconfig"), REFORMATTED);
    ToolFiles.reserve(directory).close();

    Files.writeString(file, REFORMATTED + "- name: production\n");
    assertRefused(directory, "has entries");

    Files.writeString(file, REFORMATTED.replace("127.0.0.1", "k8s.example.org"));
    assertRefused(directory, "has entries");

    Files.delete(file);
    Files.createSymbolicLink(file, Files.writeString(directory.resolve("other"), REFORMATTED));
    assertRefused(directory, "has entries");
  }

  @Test
  void twoConnectionsCannotShareADirectory() throws IOException {
    try (ToolFiles first = ToolFiles.reserve(directory)) {
      assertRefused(first.kubeconfig().resolveSibling(""), "is in use");
    }
  }
}
