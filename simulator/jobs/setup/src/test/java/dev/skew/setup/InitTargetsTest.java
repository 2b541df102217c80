package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.setup.draft.Starter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A draft has no targets that the team's Prometheus cannot have. */
class InitTargetsTest {
  private final InitRepository repository;

  InitTargetsTest(@TempDir Path directory) {
    repository = new InitRepository(directory);
  }

  /** The machines that a job of the draft scrapes. */
  private List<String> machinesOf(ScrapeJob job) throws BadFileException, ScenarioException {
    Starter draft = repository.read().report().draft();
    MonitoringProfile profile = MonitoringProfile.read("profile.yml", draft.profile());
    return DiscoveredTarget.of(ScenarioReader.read("scenario.yaml", draft.scenario())).stream()
        .filter(each -> each.job().equals(job) && each.resolve(profile).isPresent())
        .map(DiscoveredTarget::node)
        .toList();
  }

  @Test
  void theSimulatedUsersAreNotScraped() throws IOException, BadFileException, ScenarioException {
    repository.write("app.yaml", InitRepository.server("web"));

    String profile = repository.read().report().draft().profile();

    assertThat(MonitoringProfile.read("profile.yml", profile).job(ScrapeJob.CLIENT).scraping())
        .matches(each -> !each.isScraped());
  }

  private void writeCompose(String databaseHost) throws IOException {
    repository.write(
        "compose.yaml",
        """
        services:
          web:
            build: .
            ports: ["80:80"]
            environment:
              DATABASE_URL: postgres://%s:5432/shop
              REDIS_URL: redis://sessions.cache.amazonaws.com:6379
              MONGO_URL: mongodb://documents:27017
          documents: { image: mongo }
        """
            .formatted(databaseHost));
  }

  @Test
  void onlyDeployedComponentsHaveANodeExporter()
      throws IOException, BadFileException, ScenarioException {
    writeCompose("shop.rds.amazonaws.com");

    assertThat(machinesOf(ScrapeJob.NODE)).containsExactlyInAnyOrder("web-0", "documents-0");
  }

  @Test
  void anOutsideMachineThatAJobNamesHasANodeExporter()
      throws IOException, BadFileException, ScenarioException {
    writeCompose("db1.shop.io");
    repository.write(
        "prometheus.yml",
        "scrape_configs: [{ job_name: node, static_configs: [{ targets: ['db1.shop.io:9100'] }] }]");

    assertThat(machinesOf(ScrapeJob.NODE)).contains("postgres-0").doesNotContain("redis-0");
  }

  @Test
  void aStoreOnTheDockerHostHasItsNodeExporter()
      throws IOException, BadFileException, ScenarioException {
    writeCompose("host.docker.internal");

    assertThat(machinesOf(ScrapeJob.NODE)).contains("postgres-0");
  }
}
