package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitClusteredTest {
  private final InitRepository repository;

  InitClusteredTest(@TempDir Path directory) {
    repository = new InitRepository(directory);
  }

  @Test
  void aDraftNamesTheStoresThatItMovesOutOfTheCluster() throws Exception {
    repository.write(
        "all.yaml",
        InitRepository.server("web")
            + InitRepository.server("postgres").replace("example/postgres", "postgres:16"));

    assertThat(repository.read().report().draft().scenario()).contains("clustered: [postgres]");
  }

  @Test
  void aComposeFileHasNoCluster() throws Exception {
    repository.write("compose.yaml", "services: { web: { build: . }, db: { image: postgres } }");

    assertThat(repository.read().report().draft().scenario()).doesNotContain("clustered");
  }
}
