package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.project.NamedFiles;
import dev.skew.project.Project;
import dev.skew.project.TeamFiles;
import dev.skew.runs.input.InputMessages;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.serve.http.scenario.ProjectScenario;
import dev.skew.testkit.Soak;
import dev.skew.training.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In a project, every command finds the same rules, names and pages. */
class ProjectParityIT {

  private static final String FAULT = "app-outage-orders";
  private static final String MAP_CALL =
      """
      {"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":{"name":"case","version":"1"}}}
      {"jsonrpc":"2.0","method":"notifications/initialized"}
      {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"map","arguments":{"faults":["%s"],"until":"complete","seconds":600}}}
      """
          .formatted(FAULT);

  private static final InputMessages SILENT =
      new InputMessages() {
        @Override
        public void note(Object message) {}

        @Override
        public void warn(Object message) {}
      };

  @TempDir private Path temporary = Path.of("");

  static LongStream seeds() {
    long first = Long.getLong("skew.seed", 2);
    return LongStream.range(first, first + (Soak.ENABLED ? 18 : 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyCommandPagesOrNoneDoes(long seed) throws IOException {
    RandomProject project = RandomProject.of(seed);
    project.writeTo(root());
    String rules = root().resolve(project.rules()).toString();
    String system = root().resolve("scenario.yaml").toString();
    String profile = "--profile=" + root().resolve("profile.yml");
    String routing = "--routing=" + root().resolve("alertmanager.yml");

    assertThat(
            Map.of(
                "run", runPages(),
                "run with named files", runPages(system, "--rules=" + rules, profile, routing),
                "tune", tunePages(),
                "tune with named files", tunePages(rules, "--system=" + system),
                "import", importPages(),
                "train", drillPages(),
                "HTTP", sandboxPages(),
                "MCP", mapPages()))
        .as("%s", project)
        .allSatisfy((command, pages) -> assertThat(pages).as(command).isEqualTo(project.pages()));
  }

  @Test
  void aCommandThatIgnoresTheProjectSaysSo() throws IOException {
    RandomProject.of(2).writeTo(root());
    String system = root().resolve("scenario.yaml").toString();

    assertThat(type("run", system).err()).contains("not using this project's", "alertmanager.yml");
    assertThat(type("run", system, "--no-project").err()).doesNotContain("project");
  }

  @Test
  void aCheckOfTheProjectsRulesFailsIfTheyAreNotLoaded() throws IOException {
    for (boolean isLoaded : List.of(true, false)) {
      new RandomProject("orders", "alerts.yml", isLoaded, RandomProject.Receiver.PAGER)
          .writeTo(root());

      assertThat(type("check", root().resolve("alerts.yml").toString()).exitCode())
          .isEqualTo(isLoaded ? 0 : 1);
    }
  }

  @Test
  void aSandboxNamesTheAlertsThatItsNamesKeepFromFiring() throws IOException {
    RandomProject project =
        new RandomProject("backend", "alerts.yml", true, RandomProject.Receiver.PAGER);
    project.writeTo(root());
    Map<String, String> files =
        Map.of(
            "scenario", Files.readString(root().resolve("scenario.yaml")),
            "rules", Files.readString(root().resolve(project.rules())));
    Map<String, String> withProfile = new HashMap<>(files);
    withProfile.put("profile", Files.readString(root().resolve("profile.yml")));

    try (RunningServer server = new RunningServer(temporary.resolve("data"), "")) {
      assertThat(server.post("/api/sandboxes", JsonText.of(files)).path("notes").toString())
          .contains(RandomProject.ALERT, "backend");
      assertThat(server.post("/api/sandboxes", JsonText.of(withProfile)).path("notes")).isEmpty();
    }
  }

  private Path root() {
    return temporary.resolve("project");
  }

  private Terminal.Answer type(String... arguments) {
    return terminal().type(arguments);
  }

  private Terminal terminal() {
    return Terminal.real().in(root()).cachingIn(temporary);
  }

  private Terminal.Answer type(List<String> command, String... further) {
    List<String> all = new ArrayList<>(command);
    all.addAll(List.of(further));
    return type(all.toArray(String[]::new));
  }

  private boolean runPages(String... options) {
    return hasPage(
        JsonText.parse(type(List.of("run", "--alerts", "--format=json"), options).out()));
  }

  private static boolean hasPage(JsonNode report) {
    assertThat(report.toString()).as("the alert fires in any case").contains(RandomProject.ALERT);
    return report.get("pageCount").asInt() > 0;
  }

  private boolean tunePages(String... options) {
    List<String> command =
        List.of(
            "tune",
            "--faults=" + FAULT,
            "--routine=off",
            "--require=coverage>=100%",
            "--allow-assumed");
    Terminal.Answer answer = type(command, options);
    assertThat(answer.exitCode()).as(answer.err()).isBetween(0, 1);
    return answer.exitCode() == 0;
  }

  private boolean importPages() throws IOException {
    Path postmortem =
        Files.writeString(
            temporary.resolve("postmortem.md"),
            """
            # Orders were down, 2025-02-11
            - 14:00 UTC All requests to orders fail with 503
            - 14:06 UTC On-call is paged
            - 14:08 UTC Restarted the servers, and the error rate is back to normal
            """);
    Terminal.Answer answer =
        type(
            "import",
            postmortem.toString(),
            "--affected=orders",
            "--write=" + temporary.resolve("incident.yaml"),
            "--no-input",
            "--check-rules");
    assertThat(answer.out()).as(answer.err()).contains("Would these rules have paged sooner?");
    return answer.unwrapped().out().contains("These rules would have paged");
  }

  private boolean drillPages() {
    Terminal.Answer answer =
        terminal()
            .piped("wait\nexit\n")
            .type(
                "train",
                "--fault=" + FAULT,
                "--seed=1",
                "--progress=" + temporary.resolve("progress"));
    assertThat(answer.out()).as(answer.err()).contains("On call for shop");
    return answer.out().contains("PAGE " + RandomProject.ALERT);
  }

  private boolean sandboxPages() {
    TeamFiles files = TeamFiles.completedBy(Project.find(root()).orElseThrow(), NamedFiles.NONE);
    ProjectScenario served = ProjectScenario.read(files, SILENT);
    try (RunningServer server =
        new RunningServer(temporary.resolve("data"), "", Course.standard(), served)) {
      JsonNode created =
          server.post("/api/sandboxes", "{\"scenario\": \"project/shop\", \"speed\": 0}");
      String sandbox = "/api/sandboxes/" + created.get("id").asText();
      server.runToEnd(sandbox, created.at("/tokens/trainer").asText());
      return hasPage(server.get(sandbox + "/report"));
    }
  }

  private boolean mapPages() {
    Terminal.Answer answer = terminal().piped(MAP_CALL).type("mcp", "--author", "--from=" + root());
    assertThat(answer.out()).as(answer.err()).contains(FAULT);
    return answer.out().contains("1 paged");
  }
}
