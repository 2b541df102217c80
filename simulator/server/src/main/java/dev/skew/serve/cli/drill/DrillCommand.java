package dev.skew.serve.cli.drill;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillSyntaxException;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.RunProgress;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.ModelOption;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.RecordingFile;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Responder;
import dev.skew.training.input.CourseReader;
import dev.skew.training.input.IncidentSource;
import dev.skew.training.review.Review;
import dev.skew.training.review.ReviewJson;
import dev.skew.training.review.ReviewMarkdown;
import dev.skew.training.review.ReviewPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a scripted drill, or starts or joins a live one on a server. */
@Command(
    name = "drill",
    description = {
      "Run an on-call drill and score detection, resolution, data loss and harm.",
      "",
      "A script supplies diagnoses (claims) and operator actions, one per line, such"
          + " as '2m10s claim partition etcd-3,etcd-4' or '3m ssh store-1 sudo systemctl"
          + " restart ntp'. Exits with 0 if the drill earns a medal. See docs/drills.md for"
          + " claims, hints and scoring. The drill runs until it is resolved or past the bronze"
          + " bound, whatever the scenario's duration.",
      "",
      "With --server, SCENARIO starts a live drill. Trainees use --claim and --hint."
          + " With none of the three, the command prints the current score (requires the"
          + " trainer token)."
    })
public final class DrillCommand extends CliCommand {

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "0..1",
      description = "Scenario file or built-in name.")
  private @Nullable Path scenario;

  @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: 1).")
  private @Nullable Long seed;

  @Option(
      names = "--recording",
      paramLabel = "FILE",
      description = "Use a recording from run --record instead of a scenario.")
  private @Nullable Path recording;

  @Option(
      names = "--script",
      paramLabel = "FILE",
      description = "Drill script file or built-in name (default: no claims or actions).")
  private @Nullable Path script;

  @Option(
      names = "--responder",
      paramLabel = "FILE",
      description =
          "Shell script that starts at the first page and runs at 15 s a command, instead of"
              + " --script. It finds the page in $ALERT, $NODE and $NODES.")
  private @Nullable Path responder;

  @Option(
      names = "--generate",
      description =
          "Replace the scenario's timeline with the incident that skew train generates for the seed.")
  private boolean generates;

  @Option(
      names = "--fault",
      paramLabel = "NAME",
      description = "With --generate, the fault of the incident, such as app-outage-web.")
  private @Nullable String fault;

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Mixin private TextOrJson format = new TextOrJson();

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write a debrief with the scorecard, timeline and impact of each action to a"
              + " .html, .md or .json file. A .jsonl file contains only the timeline, for skew"
              + " import.")
  private @Nullable Path review;

  @Mixin private RemoteDrill remote = new RemoteDrill();

  @Override
  public Integer call() {
    Path reviewFile = review;
    if (reviewFile != null && !reviewFile.toString().matches(".*\\.(html|md|jsonl?)")) {
      throw new BadInputException(
          "--report must end in .html, .md, .json or .jsonl, got " + reviewFile);
    }
    if (fault != null && !generates) {
      throw new BadInputException("--fault requires --generate");
    }
    if (generates && (scenario == null || remote.isSelected())) {
      throw new BadInputException(
          "--generate requires SCENARIO and no server; to host an incident, write it to a file with skew train SCENARIO --save");
    }
    if (remote.isSelected()) {
      if (recording != null || script != null) {
        throw new BadInputException("--recording and --script cannot be used with a live drill");
      }
      if (responder != null) {
        throw new BadInputException("--responder cannot be used with a live drill");
      }
      if (scenario != null) {
        return remote.start(console, scenario, seed == null ? 1 : seed, model.value(), options);
      }
      model.requireAbsent();
      options.requireAbsentForSandbox();
      return remote.participate(console, format.isJson(), reviewFile);
    }
    return playLocally(reviewFile);
  }

  private int playLocally(@Nullable Path reviewFile) {
    List<String> historyWarnings = options.deferHistoryWarnings();
    ScenarioFile file = scenarioFile();
    CourseDrill own = file == null ? null : generates ? generated() : ownDrill(file);
    if (own != null) {
      options.overrides().lookbackWarning(own).ifPresent(historyWarnings::add);
    }
    InputRun input =
        options.apply(
            file == null ? recorded() : run(own == null ? file.scenario() : own.scenario()),
            console);
    AlertingConfig alerting = own == null ? options.alerting(input, console) : own.alerting();
    PlayedDrill drill =
        play(input, alerting, own == null ? RunbookPack.standard() : own.runbooks());
    List<DrillScript.ShellLine> reference =
        format.isJson() && reviewFile == null ? List.of() : reference(drill.request(), own);
    console.clearLive();
    historyWarnings.forEach(console::warn);
    boolean diverged = input.reportDivergence(services, console);
    Report report = drill.report();
    Score score = drill.score();
    if (format.isJson()) {
      console.printJson(
          json -> {
            json.put("scenario", report.scenario())
                .put("seed", report.seed())
                .put("traceHash", report.traceHash())
                .putUnlessEmpty("assumptions", report.assumptions());
            ScoreJson.write(json, score);
          });
    } else {
      new DrillText(console).write(drill, score, reference);
    }
    if (reviewFile != null) {
      write(drill, alerting, reference, reviewFile);
    } else if (options.customizesAlerting(input)) {
      console.note("alerts and notifications are listed in the debrief; add --report FILE");
    }
    return diverged || score.medal() == Medal.FAIL ? ExitCode.FAILED : ExitCode.MET;
  }

  /** The incident has a seed of its own, which replaces that of the option. */
  private CourseDrill generated() {
    IncidentSource source =
        IncidentSource.read(
            Objects.requireNonNull(scenario), model.value(), options.overrides(), console);
    Assignment incident =
        TrainCommand.generate(source, seed == null ? 1 : seed, Set.of(), fault, console);
    seed = incident.seed();
    return incident.drill();
  }

  /** The drill with its team's files; null for a built-in name or another kind of scenario. */
  private @Nullable CourseDrill ownDrill(ScenarioFile file) {
    return file.file().equals(scenario)
            && CourseReader.playsInCourse(file, options.overrides(), console)
        ? CourseReader.drill(file, options.overrides(), console)
        : null;
  }

  private static List<DrillScript.ShellLine> reference(
      RunRequest request, @Nullable CourseDrill own) {
    return own == null || own.responder().isEmpty()
        ? Responder.reference(request)
        : own.reference(request.seed());
  }

  private PlayedDrill play(InputRun input, AlertingConfig alerting, List<Runbook> runbooks) {
    RunRequest base = input.request();
    RunRequest request = Drills.request(base);
    RunProgress progress =
        new RunProgress(
            console, request.untilNanos().orElse(input.endNanos()), services.wallNanos());
    if (responder != null) {
      if (script != null) {
        throw new BadInputException("specify either --script or --responder, not both");
      }
      Responder.Response response =
          readResponder(responder).play(base, alerting, runbooks, progress);
      if (response.pages().isEmpty()) {
        console.clearLive();
        console.note("nothing paged, so the responder did not run");
      }
      return response.drill();
    }
    DrillScript playbook = playbook(base.scenario());
    boolean isReplay = playbook.typed().isEmpty() && request.equals(base);
    return PlayedDrill.of(
        base,
        playbook,
        alerting,
        runbooks,
        isReplay ? input.withComparison(base, progress) : progress);
  }

  static Responder readResponder(Path file) {
    try {
      return Responder.read(file.toString(), InputFiles.scriptText(file));
    } catch (IllegalArgumentException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  private void write(
      PlayedDrill drill,
      AlertingConfig alerting,
      List<DrillScript.ShellLine> reference,
      Path file) {
    boolean includesImpact = !file.toString().endsWith(".jsonl");
    Review written =
        Review.of(services.runner(), drill.request(), drill.log(), alerting, includesImpact)
            .withReference(reference);
    OutputFile.replace(file, text(file, written));
    if (!format.isJson()) {
      console.println("report written to " + file);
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

  private @Nullable ScenarioFile scenarioFile() {
    if ((scenario == null) == (recording == null)) {
      throw new BadInputException("specify either SCENARIO or --recording FILE");
    }
    return scenario == null ? null : ScenarioFile.read(scenario, model.value());
  }

  private InputRun run(Scenario played) {
    return new InputRun(RunRequest.of(played, seed == null ? 1 : seed));
  }

  private InputRun recorded() {
    if (seed != null) {
      throw new BadInputException(
          "--seed cannot be used with --recording, which includes its seed");
    }
    model.requireAbsent();
    return RecordingFile.read(Objects.requireNonNull(recording)).open(services, console);
  }

  private DrillScript playbook(Scenario target) {
    Path file = script;
    if (file == null) {
      return DrillScript.IDLE;
    }
    try {
      return DrillScript.read(file.toString(), InputFiles.scriptText(file), target);
    } catch (DrillSyntaxException e) {
      throw new BadInputException(e.problems());
    }
  }
}
