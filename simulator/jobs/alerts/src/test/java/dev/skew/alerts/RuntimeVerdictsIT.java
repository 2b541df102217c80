package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts of a Spring Boot application, whose real firings are known. */
class RuntimeVerdictsIT {

  private CaseFiles files;

  @BeforeEach
  void create(@TempDir Path directory) throws IOException {
    Files.createDirectory(directory.resolve("spring"));
    files = new CaseFiles(directory);
  }

  /** The verdict and the basis of each alert. */
  private static Map<String, String> verdicts(JsonNode report) {
    Map<String, String> all = new TreeMap<>();
    for (JsonNode rule : report.get("rules")) {
      all.put(
          rule.get("name").asText(),
          rule.get("verdict").asText() + " " + rule.get("basis").asText());
    }
    return all;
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

  private static String withoutRuntimes(String scenario) {
    return scenario.replace("runtime: spring-boot, ", "").replace("runtime: spring-boot", "");
  }

  @Test
  void aDatabaseThatRefusesConnectionsIsDetected() throws IOException {
    files.write("small.yaml", small());

    JsonNode report =
        files
            .tune("spring/rules.yml", "spring/label-rules.yml")
            .profile("spring/profile.yml")
            .onScenario("small.yaml")
            .json();

    assertThat(report.get("summary").toString())
        .contains("The verdicts assume the runtime spring-boot for orders, payments.")
        .doesNotContain("no runtime");
    for (String alert : List.of("PoolPending", "PoolEmpty", "BackendDown", "HealthFailing")) {
      assertThat(verdicts(report)).containsEntry(alert, "detects known");
    }
    assertThat(verdicts(report)).containsEntry("PaymentTimeouts", "not-reached known");
    assertThat(report.toString()).doesNotContain("replacement: /actuator/health");
  }

  @Test
  void withoutTheRuntimeSilenceIsOnlyAssumed() throws IOException {
    files.write("plain.yaml", withoutRuntimes(small()));

    JsonNode report =
        files
            .tune("spring/rules.yml", "spring/label-rules.yml")
            .profile("spring/profile.yml")
            .onScenario("plain.yaml")
            .json();

    assertThat(report.get("summary").toString())
        .contains("has no runtime for orders, payments", "Add runtime: spring-boot");
    assertThat(verdicts(report))
        .containsEntry("PoolPending", "not-reached assumed")
        .containsEntry("BackendDown", "not-reached assumed")
        .containsEntry("InstanceDown", "not-reached assumed")
        .containsEntry("EdgeErrors", "detects known");
  }

  @Test
  void aServiceCanStateThatItHasNoRuntime() throws IOException {
    files.write("none.yaml", small().replace("runtime: spring-boot", "runtime: none"));

    JsonNode report =
        files
            .tune("spring/rules.yml", "spring/label-rules.yml")
            .profile("spring/profile.yml")
            .onScenario("none.yaml")
            .json();

    assertThat(report.get("summary").toString()).doesNotContain("runtime");
    assertThat(verdicts(report)).containsEntry("PoolPending", "not-reached known");
  }

  @Test
  @Tag("soak")
  void theAlertsThatReallyFireDetectTheCrash() throws IOException {
    Map<String, String> verdicts =
        verdicts(
            files
                .tune("spring/rules.yml", "spring/label-rules.yml")
                .profile("spring/profile.yml")
                .onScenario("spring/db-crashed.yaml")
                .json());

    for (String alert :
        "SlowP99 PoolPending PoolTimeouts BackendDown TrafficDrop PoolEmpty Exceptions HealthFailing"
            .split(" ", -1)) {
      assertThat(verdicts).containsEntry(alert, "detects known");
    }
  }

  @Test
  @Tag("soak")
  void aFrozenModelKeepsItsBasis() throws IOException {
    files.write("plain.yaml", withoutRuntimes(small()));

    JsonNode report =
        files
            .tune("spring/rules.yml", "spring/label-rules.yml")
            .profile("spring/profile.yml")
            .onScenario("plain.yaml")
            .model(3)
            .json();

    assertThat(report.get("summary").toString()).doesNotContain("runtime");
    assertThat(verdicts(report)).containsEntry("PoolPending", "not-reached known");
  }

  @Test
  @Tag("soak")
  void thePlanTestsTheLabelsOfMicrometer() throws IOException {
    JsonNode report = files.tune("spring/label-rules.yml").json();

    assertThat(report.get("summary").toString()).contains("assume the runtime spring-boot");
    assertThat(verdicts(report).values()).hasSize(4).containsOnly("detects known");
  }
}
