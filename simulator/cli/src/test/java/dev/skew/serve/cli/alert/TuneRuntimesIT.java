package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.TuneFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts of a Spring Boot application, whose real firings are known. */
class TuneRuntimesIT {

  private static final String TUNE =
      "tune spring/rules.yml spring/label-rules.yml --seeds 1..2 --routine off";
  private static final String OWN = TUNE + " --profile spring/profile.yml --scenario ";

  private TuneFixture files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    Files.createDirectory(directory.resolve("spring"));
    files = new TuneFixture(directory);
  }

  /** The scenario with a tenth of its traffic, and half of its time. */
  private String small() throws IOException {
    return files
        .read("spring/db-crashed.yaml")
        .replace("rate: 30/s", "rate: 3/s")
        .replace("duration: 6m", "duration: 3m")
        .replace("at: 120s", "at: 70s")
        .replace("--duration 2m", "--duration 100s");
  }

  @Test
  void aStoppedDatabaseIsRefusedWithTheCommandToUse() throws IOException {
    files.write("stopped.yaml", small().replace("node crash --kind kill", "unit stop"));

    assertThat(files.run(OWN + "stopped.yaml").err())
        .contains(
            "timeline entry 1 (chaos unit stop --nodes postgres-0",
            "use chaos node crash --kind kill");
  }

  @Test
  void checkNamesTheRuntimeAndKeepsTheRouteOfUsers() throws IOException {
    String check = "check spring/label-rules.yml";

    assertThat(files.run(check).out())
        .contains("4 of 4 alerts can be exercised", "assume the runtime spring-boot", "--save-plan")
        .doesNotContain("uri=");
    assertThat(files.json(check).get("runtime").asText()).contains("spring-boot");
    assertThat(files.run(check + " --no-adopt").out()).doesNotContain("/actuator/health }");
    assertThat(files.run(check + " --model 3").out()).doesNotContain("runtime");
  }
}
