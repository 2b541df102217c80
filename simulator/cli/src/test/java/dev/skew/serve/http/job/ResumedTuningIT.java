package dev.skew.serve.http.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.SmallMap;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tunings on a single server that restarts while they run. */
@Tag("soak")
@Timeout(600)
class ResumedTuningIT {

  @Test
  void aTuningResumesWithTheSameReportOrSaysWhyItCannot(@TempDir Path directory)
      throws IOException {
    Path named = Files.createDirectory(directory.resolve("scenarios")).resolve("site.yaml");
    Files.writeString(named, SmallMap.SYSTEM);
    String settings = "scenarios = \"%s\"".formatted(named.getParent());
    Map<String, String> obstacles = new LinkedHashMap<>();
    String resumable;
    try (RunningServer server = new RunningServer(directory, settings)) {
      obstacles.put(
          submit(server, slow().put("system", "site")),
          "a scenario that it names has other contents");
      obstacles.put(
          submit(
              server,
              slow().putPOJO("monitoring", List.of(new SourceText("rules.yml", SmallMap.RULES)))),
          "its monitoring files are never stored");
      obstacles.put(
          submit(
              server,
              slow()
                  .putPOJO(
                      "history",
                      Map.of("upload", new SourceText("a.om", "up 1 0\nup 1 3600\n# EOF\n")))),
          "its history is never stored");
      obstacles.put(
          submit(
              server,
              slow()
                  .put("routing", "# Nobody.\n\n\n{route: {receiver: a}, receivers: [{name: a}]}")),
          "its audit refers to the original routing file");
      resumable = submit(server, SmallMap.request().put("jobs", 1));
      Poll.until(() -> server.get(resumable).get("runsDone").asInt() > 0);
    }
    Files.writeString(named, SmallMap.SYSTEM.replace("1/s", "2/s"));

    try (RunningServer server = new RunningServer(directory, settings)) {
      obstacles.forEach(
          (job, obstacle) -> {
            Poll.until(() -> server.send("GET", job, "", "").statusCode() != 503);
            HttpResponse<String> response = server.send("GET", job, "", "");
            assertThat(response.body()).contains("cannot resume because " + obstacle);
            assertThat(response.statusCode()).isEqualTo(410);
          });
      Poll.until(() -> server.send("GET", resumable, "", "").statusCode() != 503);
      JsonNode resumed = server.awaitJob(resumable);
      JsonNode undisturbed =
          server.awaitJob(submit(server, SmallMap.request().put("cache", false)));

      assertThat(resumed.path("notes").toString()).contains("resumed");
      assertThat(resumed.get("result")).isNotEmpty().isEqualTo(undisturbed.get("result"));
    }
    assertThat(
            new Database(JournalSettings.file(directory))
                .first(
                    "SELECT job FROM job_result WHERE body LIKE ?",
                    row -> row.getString(1),
                    "%" + SmallMap.CREDENTIAL + "%"))
        .isEmpty();
  }

  @Test
  void theCommandLineWaitsForARestartAndSubmitsAgainWhatCannotResume(@TempDir Path directory)
      throws Exception {
    Path project = Files.createDirectory(directory.resolve("project"));
    Files.writeString(project.resolve("scenario.yaml"), SmallMap.SYSTEM);
    Files.writeString(project.resolve("rules.yml"), SmallMap.RULES);
    Files.writeString(
        project.resolve("prometheus.yml"),
        "rule_files: [rules.yml]\nscrape_configs: [{ job_name: web, static_configs: [{ targets: ['web:80'] }] }]");
    Files.writeString(project.resolve("skew-project.yaml"), "monitoring: [.]");
    Terminal terminal = Terminal.real().in(project);
    String settings = "http.port = " + FreePorts.next();
    CompletableFuture<Answer> command;
    try (RunningServer server = new RunningServer(directory, settings)) {
      command =
          CompletableFuture.supplyAsync(
              () ->
                  terminal.type("tune", "--routine=off", "--jobs=1", "--server=" + server.uri("")));
      Poll.until(
          () ->
              command.isDone()
                  || server
                      .send("GET", "/metrics", "", "")
                      .body()
                      .contains("skew_jobs_unfinished 1"));
    }

    RunningServer restarted = new RunningServer(directory, settings);
    try (restarted) {
      assertThat(command.get().err()).contains("submitted again");
    }
    assertThat(command.get().out())
        .contains("cannot notify anyone")
        .isEqualTo(terminal.type("tune", "--routine=off").out());
  }

  private static ObjectNode slow() {
    return SmallMap.request("all").put("jobs", 1).put("lastSeed", 50).put("exhaustive", true);
  }

  private static String submit(RunningServer server, JsonNode request) {
    JsonNode started = server.post("/api/tunings", request.toString());
    assertThat(started.has("id")).as("%s", started).isTrue();
    return "/api/tunings/" + started.get("id").asText();
  }
}
