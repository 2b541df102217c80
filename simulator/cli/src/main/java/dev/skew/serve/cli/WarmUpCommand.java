package dev.skew.serve.cli;

import com.typesafe.config.ConfigFactory;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.project.FilesUsed;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.result.FinishedRun;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.OutputFormat;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.Server;
import dev.skew.serve.journal.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Loads the commonly used classes, for the launcher's class data sharing archive. */
@Command(name = "warm-up", hidden = true, description = "Used by the launcher.")
final class WarmUpCommand extends CliCommand {

  private static final long UNTIL_NANOS = 5 * SimTime.SECOND;

  @Parameters(paramLabel = "SCENARIO", description = "A scenario file.")
  private Path scenario = Path.of("");

  @Option(names = "--server", description = "Also load the classes of the server.")
  private boolean includesServer;

  @Override
  public Integer call() {
    ScenarioFile file = ScenarioFile.read(scenario, null);
    RunRequest request =
        new RunRequest(file.scenario(), 1, List.of(), OptionalLong.of(UNTIL_NANOS));
    FinishedRun run = new FinishedRun(services.runner().run(request, RunListener.NONE), 1);
    for (OutputFormat format : OutputFormat.values()) {
      format.results(console, "", FilesUsed.NONE).writeSingle(run);
    }
    String name = scenario.toString();
    Console terminal =
        new Console(console.in(), console.out(), console.err(), true, true, false, 80);
    new Main(services, terminal).run("run", name, "--until", "150s");
    new Main(services, console)
        .run("query", "sum by (job) (up)", "--scenario", name, "--at", "16s");
    try {
      Path directory = Files.createTempDirectory("skew");
      try {
        map(directory, terminal);
        if (includesServer) {
          serve(file.text(), directory.resolve("journal"));
        }
      } finally {
        delete(directory);
      }
    } catch (IOException | JournalException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
    return ExitCode.MET;
  }

  /** Maps a few faults of a small system, and then again from the cache of runs. */
  private void map(Path directory, Console terminal) throws IOException {
    String rules = copy("warm-up-rules.yml", directory);
    String system = copy("warm-up-system.yaml", directory);
    Services own =
        new Services(
            services.runner(),
            services.version(),
            services.program(),
            services.wallNanos(),
            directory,
            Optional.of(directory.resolve("runs")),
            services.interrupts());
    new Main(own, terminal).run("audit", rules);
    List<String> tune =
        List.of(
            "tune",
            rules,
            "--system",
            system,
            "--faults",
            "app-outage-web,app-outage-worker",
            "--routine",
            "off");
    new Main(own, terminal).run(tune.toArray(String[]::new));
    new Main(own, console)
        .run(Stream.concat(tune.stream(), Stream.of("--format", "json")).toArray(String[]::new));
  }

  private static String copy(String resource, Path directory) {
    Path file = directory.resolve(resource);
    OutputFile.replace(file, BundledText.read(WarmUpCommand.class, resource));
    return file.toString();
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  /** Starts a server and sends it typical requests. */
  private static void serve(String scenario, Path journal) throws IOException, JournalException {
    Map<String, Object> settings =
        Map.of(
            "skew.http.port", 0, "skew.journal.folder", Files.createDirectory(journal).toString());
    Server server =
        Server.start(ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()), "")
            .toCompletableFuture()
            .join();
    RemoteSandbox remote = new RemoteSandbox(server.uri(), "", "", divergence -> {});
    String id = remote.post("/api/sandboxes", Map.of("scenario", scenario)).path("id").asText();
    remote.forSandbox(id).get("/prometheus/api/v1/query?query=up");
    server.stop();
    server.whenTerminated().toCompletableFuture().join();
  }
}
