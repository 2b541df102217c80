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
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.input.CourseReader;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Syllabus;
import dev.skew.training.review.ScoreDocument;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
          "Submit a diagnosis in a live drill: the kind of fault and its nodes, such as "
              + "'partition node-1,node-2', or 'nothing' if the system is healthy.")
  private @Nullable String claim;

  @Option(names = "--hint", description = "Request a hint in a live drill (adds a time penalty).")
  private boolean hint;

  @Option(
      names = "--host",
      description =
          "Host SCENARIO or a drill of the server's course for a team: create it paused, with a fresh seed, and print its links.")
  private boolean hosts;

  @Mixin private RemoteOptions remote = new RemoteOptions();

  /** Whether the options select a drill on a server. */
  boolean isSelected() {
    return remote.isSpecified() || hosts || claim != null || hint;
  }

  /**
   * Starts a drill and prints how to join it.
   *
   * @param scenario a local file, or a name that the server knows
   */
  int start(
      Console console,
      Path scenario,
      @Nullable Long seed,
      @Nullable Model model,
      MonitoringOptions options) {
    RemoteSandbox server = openServer(console);
    if (hosts
        && !Files.exists(scenario)
        && Syllabus.read(server.get("/api/course")).names().contains(scenario.toString())) {
      options.requireAbsent("a course has its own rules, routing and profile");
      if (model != null) {
        throw new BadInputException(
            "a drill of the server's course has its own model; remove --model");
      }
      return announce(HostedDrill.ofCourse(server, scenario.toString(), seed), console);
    }
    return create(
        console, scenarioFields(console, scenario, model, options), seedOrDefault(seed), model);
  }

  /** Starts a drill on a generated incident. */
  int start(Console console, Assignment incident, MonitoringOptions options) {
    CourseDrill drill = incident.drill();
    return create(
        console, drillFields(console, drill, options), incident.seed(), drill.scenario().model());
  }

  long seedOrDefault(@Nullable Long seed) {
    if (seed != null) {
      return seed;
    }
    return hosts ? Attempt.freshSeed() : 1;
  }

  private RemoteSandbox openServer(Console console) {
    if (claim != null || hint) {
      throw new BadInputException("--claim and --hint apply to a running drill; omit SCENARIO");
    }
    return remote.openServer(console);
  }

  private int create(Console console, Map<String, Object> files, long seed, @Nullable Model model) {
    Map<String, Object> body = new HashMap<>(files);
    body.putAll(Map.of("seed", seed, "drill", true, "speed", hosts ? 0 : 1));
    if (model != null) {
      body.put("model", model.number());
    }
    return announce(HostedDrill.ofScenario(openServer(console), body), console);
  }

  private int announce(HostedDrill drill, Console console) {
    if (hosts) {
      console.printf(
          "Drill %s is paused. Start it from the desk when everyone has joined.%n", drill.id());
    } else {
      console.printf("Drill %s started.%n", drill.id());
      drill.printCommands(console);
    }
    drill.printLinks(console);
    return ExitCode.MET;
  }

  static Map<String, Object> scenarioFields(
      Console console, Path scenario, @Nullable Model model, MonitoringOptions options) {
    ScenarioFile file = Files.exists(scenario) ? ScenarioFile.read(scenario, model) : null;
    if (file != null && CourseReader.playsInCourse(file, options.team().inUse(), console)) {
      return drillFields(console, CourseReader.drill(file, options.overrides(), console), options);
    }
    Map<String, Object> fields = new HashMap<>(options.requestFields(console));
    fields.put("scenario", file == null ? scenario.toString() : file.text());
    return fields;
  }

  private static Map<String, Object> drillFields(
      Console console, CourseDrill drill, MonitoringOptions options) {
    options.requireNoHistory();
    options.overrides().lookbackWarning(drill).ifPresent(console::warn);
    DrillFiles files = drill.files();
    Map<String, Object> fields =
        new HashMap<>(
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
    return fields;
  }

  /**
   * Submits a claim, requests a hint or prints the score.
   *
   * @param files where to write the debrief and the postmortem
   */
  int participate(Console console, boolean isJson, List<DebriefFile> files) {
    if (hosts) {
      throw new BadInputException("--host requires SCENARIO, or a drill from skew train --list");
    }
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
      return score(console, isJson, sandbox, files);
    }
    console.println(isJson ? response : text);
    return ExitCode.MET;
  }

  private static int score(
      Console console, boolean isJson, RemoteSandbox sandbox, List<DebriefFile> files) {
    JsonNode score = sandbox.get("/drill/score");
    if (isJson) {
      console.println(score);
    } else {
      console.print(ScoreDocument.of(ScoreReader.read(score.toString())));
    }
    files.forEach(file -> file.download(sandbox));
    return score.path("medal").asText().equals("fail") ? ExitCode.FAILED : ExitCode.MET;
  }

  private static String clock(JsonNode seconds) {
    return DisplayText.clock(Math.round(seconds.asDouble() * 1e9));
  }
}
