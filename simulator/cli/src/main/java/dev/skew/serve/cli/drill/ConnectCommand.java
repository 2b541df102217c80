package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.connect.LoopbackCertificate;
import dev.skew.serve.cli.connect.ToolFiles;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.cli.help.OptionGroup;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.server.PrivateServer;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.input.CourseReader;
import dev.skew.training.input.IncidentSource;
import dev.skew.training.live.LocalTraining;
import dev.skew.training.live.Training;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.AttemptRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts or joins a drill, and serves it to real clients. */
@Command(
    name = "connect",
    description = {
      "Play a drill with your own tools, such as kubectl, k9s, amtool or Grafana.",
      "",
      "Starts a drill, or joins a sandbox with --sandbox or a link. Writes a separate kubeconfig,"
          + " prints the addresses of Prometheus, Alertmanager and Jaeger, and serves them until"
          + " the drill ends. It needs no server, and never uses your own kubeconfig. Exits with 0"
          + " if you earn a medal. See docs/training/own-tools.md."
    })
@Example(
    purpose = "Start a drill, and print how to connect to it",
    line = "skew connect pages-unavailable")
@OptionGroup(title = "Everyday options", names = "--surprise --seed --course --report --dir")
@OptionGroup(title = "Scripts and agents", names = "--step --format")
@OptionGroup(title = "Progress", names = "--trainee --progress")
@OptionGroup(title = "On a Skew server", names = "--server --sandbox --token --abandon")
public final class ConnectCommand extends CliCommand {

  private static final Pattern LINK = Pattern.compile("(?i)https?://.*");

  /** An argument with a file extension or a directory separator. */
  private static final Pattern FILE_PATH = Pattern.compile(".*[./\\\\].*");

  private static final Pattern DIRECTORY_OR_EXTENSION = Pattern.compile(".*/|\\.ya?ml$");

  private static final long DEFAULT_SCENARIO_SEED = 1;

  /** Where the sandbox of a scenario runs. */
  private enum Hosting {
    /** On a server that outlives this command. */
    SHARED,
    /** In this process. */
    PRIVATE;

    String earlyExitMessage(String sandboxId) {
      return this == SHARED
          ? "Sandbox " + sandboxId + " stays on the server."
          : LocalTraining.ABANDONED;
    }
  }

  @Parameters(
      paramLabel = "DRILL",
      arity = "0..1",
      description =
          "A drill from skew train --list (default: your next one), a scenario, or an invitation link.")
  private @Nullable String target;

  @Option(
      names = "--course",
      paramLabel = "DIR",
      description = "A course directory or drill file (default: the built-in course).")
  private @Nullable Path course;

  @Option(names = "--surprise", description = "Play a random drill without its briefing.")
  private boolean isSurprise;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Repeat the incident that had this seed. The result does not count toward your "
              + "progress (default: a fresh seed, or 1 for a scenario).")
  private @Nullable Long seed;

  @Option(
      names = "--step",
      paramLabel = "DURATION",
      description =
          "Stop the clock, and advance it by this much, such as 15s, for each change that you"
              + " make.")
  private @Nullable String step;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Directory for the kubeconfig and the manifests (default: ~/.local/share/skew/connect).")
  private @Nullable Path directory;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the debrief to a .html, .md, .json or .jsonl file.")
  private @Nullable Path report;

  @Mixin private TraineeOptions trainee = new TraineeOptions();
  @Mixin private RemoteOptions remote = new RemoteOptions();
  @Mixin private MonitoringOptions monitoring = new MonitoringOptions();
  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws IOException {
    if (target != null && LINK.matcher(target).matches()) {
      remote.useLink(target);
      target = null;
    }
    validate();
    Optional<DebriefFile> debriefFile = Optional.ofNullable(report).map(DebriefFile::of);
    Path toolDirectory = directory == null ? TraineeOptions.dataFile("connect") : directory;
    try (ToolFiles files = ToolFiles.reserve(toolDirectory)) {
      console.live("Starting...");
      ConnectionOutput output =
          format.isJson()
              ? new ConnectionOutput.Events(console)
              : new ConnectionOutput.Text(console);
      Connection connection =
          new Connection(console, output, files, LoopbackCertificate.create(), debriefFile);
      if (remote.hasSandbox()) {
        return connection.join(joinByName(remote.open(console)));
      }
      Debrief debrief = remote.isSpecified() ? playOnServer(connection) : playHere(connection);
      return debrief != null && debrief.passes() ? ExitCode.MET : ExitCode.FAILED;
    }
  }

  /** With {@code --trainee}, exchanges the invitation to a hosted drill for a personal token. */
  private RemoteSandbox joinByName(RemoteSandbox sandbox) {
    JsonNode state = sandbox.get("");
    boolean isOpen =
        state.path("hosted").asBoolean() && !state.path("state").asText().equals("over");
    if (!isOpen || sandbox.get("/drill/channel").has("you")) {
      return sandbox;
    }
    console.clearLive();
    if (!trainee.isNamed()) {
      console.note("to take part under your name, add --trainee NAME");
      return sandbox;
    }
    String token =
        sandbox.post("/drill/participants", Map.of("name", trainee.name())).path("token").asText();
    console.note(
        "to reconnect or use a browser, keep your personal link: "
            + HostedDrill.link(sandbox, state.path("id").asText(), token));
    return sandbox.withToken(token);
  }

  private void validate() {
    if (remote.hasSandbox()) {
      monitoring.requireAbsentForSandbox();
      if (target != null || course != null || isSurprise || seed != null || step != null) {
        throw new BadInputException(
            "DRILL, --course, --surprise, --seed and --step start a drill; omit them to join one");
      }
    }
    if (course != null && remote.isSpecified()) {
      throw new BadInputException("a server plays its own course; remove --course");
    }
    if (target != null && isSurprise) {
      throw new BadInputException("specify only one of DRILL and --surprise");
    }
    remote.requireServerForToken();
    trainee.validate(remote.isSpecified());
  }

  private @Nullable Debrief playOnServer(Connection connection) throws IOException {
    RemoteSandbox server = remote.openServer(console);
    RemoteTraining training = new RemoteTraining(server, trainee.abandons(), step, console);
    if (target != null && !training.syllabus().names().contains(target) && isScenario(target)) {
      return playScenario(connection, server, Path.of(target), Hosting.SHARED);
    }
    RemoteTraining.Hosted drill = training.start(request(training));
    return connection.play(drill.sandbox(), Optional.empty(), step, drill.earlyExitMessage());
  }

  private @Nullable Debrief playHere(Connection connection) throws IOException {
    Course played = course == null ? Course.standard() : CourseReader.course(course, null, console);
    if (target != null && played.find(target).isEmpty() && isScenario(target)) {
      try (PrivateServer server = new PrivateServer(played, services.version())) {
        return playScenario(connection, server.client(), Path.of(target), Hosting.PRIVATE);
      }
    }
    return playLocalDrill(connection, played);
  }

  /** The drill and its result are those of {@code skew train}, with the same progress file. */
  private @Nullable Debrief playLocalDrill(Connection connection, Course played)
      throws IOException {
    LocalTraining local = trainee.localTraining(played, console, services);
    AttemptRequest request = request(local);
    Assignment assignment = local.assign(request);
    // The private server does not know the trainee's progress, so it gets only the chosen drill.
    Course onlyChosen = new Course(played.name(), played.title(), List.of(assignment.drill()));
    AttemptRequest hosted =
        new AttemptRequest(request.trainee(), null, isSurprise, assignment.seed());
    try (PrivateServer server = new PrivateServer(onlyChosen, services.version())) {
      RemoteSandbox sandbox =
          new RemoteTraining(server.client(), false, step, console).start(hosted).sandbox();
      Debrief debrief = connection.play(sandbox, Optional.empty(), step, LocalTraining.ABANDONED);
      if (debrief != null) {
        local.record(request, assignment, debrief);
      }
      return debrief;
    }
  }

  private AttemptRequest request(Training training) {
    monitoring.requireAbsent("a course has its own rules, routing and profile");
    AttemptRequest given = new AttemptRequest(trainee.name(training), target, isSurprise, seed);
    return TrainCommand.select(given, training.syllabus(), services.program() + " train");
  }

  private static boolean isScenario(String argument) {
    return FILE_PATH.matcher(argument).matches() || IncidentSource.isScenario(Path.of(argument));
  }

  private @Nullable Debrief playScenario(
      Connection connection, RemoteSandbox server, Path scenario, Hosting hosting)
      throws IOException {
    Map<String, Object> body = RemoteDrill.scenarioFields(console, scenario, null, monitoring);
    body.put("seed", seed == null ? DEFAULT_SCENARIO_SEED : seed);
    body.putAll(step == null ? Map.of("selfPaced", true) : Map.of("step", step));
    JsonNode created = server.post("/api/sandboxes", body);
    String id = created.path("id").asText();
    RemoteSandbox sandbox = server.withToken(created.at("/tokens/onCall").asText()).forSandbox(id);
    String name = DIRECTORY_OR_EXTENSION.matcher(scenario.toString()).replaceAll("");
    return connection.play(sandbox, Optional.of(name), step, hosting.earlyExitMessage(id));
  }
}
