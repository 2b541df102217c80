package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.drill.ScoreReader;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.input.CourseReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A live drill on a server: the trainer starts and scores it, and trainees submit claims and
 * request hints.
 */
final class RemoteDrill {

  @Option(
      names = "--claim",
      paramLabel = "DIAGNOSIS",
      description =
          "Submit a diagnosis in a live drill as 'CLASS NODES', or"
              + " 'nothing' if the cluster is healthy.")
  private @Nullable String claim;

  @Option(names = "--hint", description = "Request a hint in a live drill (adds a time penalty).")
  private boolean hint;

  @Mixin private RemoteOptions remote = new RemoteOptions();

  /** Whether the options select a drill on a server. */
  boolean isSelected() {
    return remote.isSpecified() || claim != null || hint;
  }

  /**
   * Starts a drill and prints the trainee and trainer commands.
   *
   * @param scenario a local file, or a name that the server knows
   */
  int start(
      Console console, Path scenario, long seed, @Nullable Model model, MonitoringOptions options) {
    if (claim != null || hint) {
      throw new BadInputException("--claim and --hint apply to a running drill; omit SCENARIO");
    }
    RemoteSandbox server = remote.openServer(console);
    Map<String, Object> body = new HashMap<>(Map.of("seed", seed, "drill", true));
    body.putAll(scenarioFields(console, scenario, model, options));
    if (model != null) {
      body.put("model", model.number());
    }
    JsonNode created = server.post("/api/sandboxes", body);
    String id = created.path("id").asText();
    String target =
        "--server %s --sandbox %s --token "
            .formatted(DisplayText.quoted(server.server().toString()), id);
    String onCall = target + created.path("tokens").path("onCall").asText();
    String trainer = target + created.path("tokens").path("trainer").asText();

    console.printf("Drill %s started.%n%n", id);
    console.println("Trainee commands (investigate, submit a diagnosis, request a hint):");
    console.println("  skew shell " + onCall);
    console.println("  skew query 'up == 0' " + onCall);
    console.println("  skew drill --claim 'CLASS NODES' " + onCall);
    console.println("  skew drill --hint " + onCall);
    console.paragraph("Trainer commands (inject a fault, show the score, write the debrief):");
    console.println("  skew chaos " + trainer + " node pause --nodes 1");
    console.println("  skew drill " + trainer);
    console.println("  skew drill --report drill.html " + trainer);
    return ExitCode.MET;
  }

  static Map<String, Object> scenarioFields(
      Console console, Path scenario, @Nullable Model model, MonitoringOptions options) {
    ScenarioFile file = Files.exists(scenario) ? ScenarioFile.read(scenario, model) : null;
    Map<String, Object> fields = new HashMap<>();
    fields.put("scenario", file == null ? scenario.toString() : file.text());
    if (file != null && CourseReader.playsInCourse(file, options.overrides(), console)) {
      options.requireNoHistory();
      CourseDrill drill = CourseReader.drill(file, options.overrides(), console);
      options.overrides().lookbackWarning(drill).ifPresent(console::warn);
      DrillFiles files = drill.files();
      fields.putAll(
          Map.of(
              "scenario",
              drill.text(),
              "rules",
              files.rules(),
              "routing",
              files.routing(),
              "profile",
              files.profile(),
              "runbooks",
              files.runbooks(),
              "dashboards",
              files.dashboards()));
      fields.values().removeAll(List.of("", List.of()));
    } else {
      fields.putAll(options.requestFields(console));
    }
    return fields;
  }

  /**
   * Submits a claim, requests a hint or prints the score.
   *
   * @param report where to write the debrief
   */
  int participate(Console console, boolean isJson, Optional<DebriefFile> report) {
    RemoteSandbox sandbox = remote.open(console);
    String user = System.getenv().getOrDefault("USER", "");
    JsonNode response;
    String text;
    if (claim != null) {
      response = sandbox.post("/drill/claim", Map.of("who", user, "claim", claim));
      text = clock(response.path("at")) + "  " + response.path("claim").asText();
    } else if (hint) {
      response = sandbox.post("/drill/hint", Map.of("who", user));
      text = response.path("hint").asText();
    } else {
      return score(console, isJson, sandbox, report);
    }
    console.println(isJson ? response : text);
    return ExitCode.MET;
  }

  private static int score(
      Console console, boolean isJson, RemoteSandbox sandbox, Optional<DebriefFile> report) {
    JsonNode score = sandbox.get("/drill/score");
    if (isJson) {
      console.println(score);
    } else {
      new ScorePrinter(console).print(ScoreReader.read(score.toString()));
    }
    report.ifPresent(file -> file.download(sandbox));
    return score.path("medal").asText().equals("fail") ? ExitCode.FAILED : ExitCode.MET;
  }

  private static String clock(JsonNode seconds) {
    return DisplayText.clock(Math.round(seconds.asDouble() * 1e9));
  }
}
