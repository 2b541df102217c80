package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A draft has no targets that the team's Prometheus cannot have. */
class InitTargetsTest {
  private final InitRepository repository;

  InitTargetsTest(@TempDir Path directory) {
    repository = new InitRepository(directory);
  }

  @Test
  void theSimulatedUsersAreNotScraped() throws IOException, BadFileException, ScenarioException {
    repository.write("app.yaml", InitRepository.server("web"));

    String profile = repository.read().report().draft().profile();

    assertThat(MonitoringProfile.read("profile.yml", profile).job(ScrapeJob.CLIENT).scraping())
        .matches(each -> !each.isScraped());
  }
}
