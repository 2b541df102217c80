package dev.skew.serve.cli;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSyntaxException;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.rehearse.review.Review;
import dev.skew.rehearse.review.ReviewJson;
import dev.skew.rehearse.review.ReviewMarkdown;
import dev.skew.rehearse.review.ReviewPage;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lives through a drill in which everything that is said and done was written down beforehand. */
@Command(
    name = "drill",
    description = {
      "Score a drill: what was broken, who found it and when, and how it ended.",
      "",
      "Claims and acts come from a script, a line each, as in '2m10s claim partition etcd-3,etcd-4'"
          + " or '3m ssh store-1 sudo systemctl restart ntp'. docs/drills.md explains claims, hints"
          + " and medals. Exit code 0 when there is a medal.",
      "",
      "With --server a drill is live: SCENARIO begins one there, --claim and --hint are for whoever"
          + " is on call, and without them its trainer gets the score."
    })
final class DrillCommand implements Callable<Integer> {

  private final Services services;
  private final Console console;

  @Parameters(paramLabel = "SCENARIO", arity = "0..1", description = "A scenario file.")
  private @Nullable Path scenario;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "The seed of the scenario's run; 1 unless told.")
  private @Nullable Long seed;

  @Option(
      names = "--recording",
      paramLabel = "FILE",
      description = "A file that run --record has written, instead of a scenario.")
  private @Nullable Path recording;

  @Option(
      names = "--script",
      paramLabel = "FILE",
      description = "What people on call say and do; nothing unless told.")
  private @Nullable Path script;

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write what is read afterwards to this .html, .md or .json file: the timeline, the"
              + " medals, and what each act was worth. A .jsonl file gets the timeline alone, as"
              + " import reads it.")
  private @Nullable Path review;

  @Mixin private RemoteDrill remote = new RemoteDrill();

  DrillCommand(Services services, Console console) {
    this.services = services;
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException {
    Path reviewFile = review;
    if (reviewFile != null && !reviewFile.toString().matches(".*\\.(html|md|jsonl?)")) {
      throw new BadInputException(
          "--report must end in .html, .md, .json or .jsonl, got " + reviewFile);
    }
    if (remote.isNamed()) {
      if (recording != null || script != null) {
        throw new BadInputException("--recording and --script are for a drill without a server");
      }
      if (scenario != null) {
        return remote.begin(console, scenario, seed == null ? 1 : seed, model.value());
      }
      model.requireAbsent();
      return remote.takePart(console, format.isJson(), reviewFile);
    }
    InputRun input = input();
    RunRequest base = input.request();
    DrillScript playbook = playbook(base.scenario());
    RunProgress progress = new RunProgress(console, input.endNanos(), services.wallNanos());
    RunListener listener = playbook.typed().isEmpty() ? input.comparing(base, progress) : progress;
    PlayedDrill drill = PlayedDrill.of(base, playbook, listener);
    console.clearLive();
    boolean diverged = input.reportDivergence(services, console);
    Report report = drill.report();
    Score score = drill.score();
    if (format.isJson()) {
      new JsonResults(console.out(), "")
          .line(
              json -> {
                json.writeStringField("scenario", report.scenario());
                json.writeNumberField("seed", report.seed());
                json.writeStringField("traceHash", report.traceHash());
                ScoreJson.write(json, score);
              });
    } else {
      new DrillText(console).write(drill, score);
    }
    if (reviewFile != null) {
      write(drill, reviewFile);
    }
    return diverged || score.medal() == Medal.FAIL ? ExitCode.FAILED : ExitCode.MET;
  }

  private void write(PlayedDrill drill, Path file) throws BadInputException {
    boolean tellsWorths = !file.toString().endsWith(".jsonl");
    Review written =
        Review.of(
            services.runner(),
            drill.request(),
            drill.log(),
            drill.request().scenario().model().rules(),
            tellsWorths);
    try {
      Files.writeString(file, text(file, written));
    } catch (IOException e) {
      throw new BadInputException(file + ": cannot be written: " + InputFiles.reason(file, e));
    }
    if (!format.isJson()) {
      console.out().println("report written to " + file);
    }
  }

  private static String text(Path file, Review written) {
    String name = file.toString();
    if (name.endsWith(".jsonl")) {
      return TimelineJson.of(written);
    }
    if (name.endsWith(".json")) {
      return ReviewJson.of(written);
    }
    return name.endsWith(".html") ? ReviewPage.of(written) : ReviewMarkdown.of(written);
  }

  private InputRun input() throws BadInputException {
    if ((scenario == null) == (recording == null)) {
      throw new BadInputException("say which run: SCENARIO with --seed N, or --recording FILE");
    }
    if (scenario != null) {
      return new InputRun(
          RunRequest.of(
              ScenarioFile.read(scenario, services.parser(), model.value()).scenario(),
              seed == null ? 1 : seed));
    }
    if (seed != null) {
      throw new BadInputException("--seed goes with a scenario; a recording has its own");
    }
    model.requireAbsent();
    return RecordingFile.read(Objects.requireNonNull(recording)).open(services, console);
  }

  private DrillScript playbook(Scenario played) throws BadInputException {
    Path file = script;
    if (file == null) {
      return DrillScript.IDLE;
    }
    try {
      return DrillScript.read(file.toString(), InputFiles.scriptText(file), played);
    } catch (DrillSyntaxException e) {
      throw new BadInputException(e.problems());
    }
  }
}
