package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.MatchOption;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.HistoryConnection;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.read.Inputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code skew init} that say what to read. */
final class InitInputs {

  /**
   * What has been read.
   *
   * @param projectFiles the texts of the project's files besides the scenario and the profile, by
   *     their paths in it
   */
  record Read(
      Inputs inputs,
      Measurements measurements,
      Map<String, String> projectFiles,
      boolean hasRules) {}

  @Option(
      names = "--from",
      paramLabel = "PATH_OR_URL",
      arity = "1..*",
      description =
          "Files or directories with manifests, charts, kustomizations, Compose files, rules, an"
              + " Alertmanager configuration, Grafana"
              + " dashboards, /metrics pages or OpenMetrics dumps; or the URL of a /metrics page or"
              + " a Prometheus server.")
  private List<String> sources = new ArrayList<>();

  @Option(
      names = "--match",
      paramLabel = "LABEL=REGEX",
      description = "Ignore series that have this label with another value. Repeatable.")
  private List<String> matches = new ArrayList<>();

  @Option(
      names = "--env",
      paramLabel = "NAME",
      description =
          "The environment to read, such as staging (default: the nearest to production).")
  private String environment = "";

  @Option(
      names = "--render",
      description =
          "Render charts and kustomizations with your helm or kustomize, without downloads.")
  private boolean renders;

  @Option(
      names = "--values",
      paramLabel = "FILE",
      description = "Further values for the charts. Repeatable.")
  private List<Path> values = new ArrayList<>();

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "The namespace of the charts (default: the name of the first).")
  private String namespace = "";

  @Mixin private HistoryConnection connection = new HistoryConnection();

  /** Whether there is anything to read. Refuses options that need {@code --from} without it. */
  boolean areGiven() {
    if (connection.isGiven() && sources.stream().noneMatch(InitSources::isUrl)) {
      throw new BadInputException("the options for a connection require --from with a URL");
    }
    if (sources.isEmpty() && !matches.isEmpty()) {
      throw new BadInputException("--match requires --from with metrics");
    }
    if (sources.isEmpty() && (renders || !environment.isEmpty())) {
      throw new BadInputException("--env and --render require --from");
    }
    if (!renders && !(values.isEmpty() && namespace.isEmpty())) {
      throw new BadInputException("--values and --namespace require --render");
    }
    return !sources.isEmpty();
  }

  /**
   * Reads all inputs.
   *
   * @param directory that of the project, which need not exist yet
   * @throws InitException if they are invalid
   */
  Read read(Path directory, Notes notes, Console console) throws BadFileException {
    String path = System.getenv().getOrDefault("PATH", "");
    Inputs inputs =
        new Inputs(
            notes, environment, renders ? new InitRenderer(path, values, namespace, notes) : null);
    Measurements measurements = new Measurements(MatchOption.parse(matches));
    InitSources opened =
        new InitSources(
            inputs, measurements, notes, url -> connection.client(url, System.getenv(), console));
    for (String source : sources) {
      opened.add(source);
    }
    opened.finish(directory);
    InitManifest manifest = InitManifest.of(inputs, sources, notes);
    return new Read(inputs, measurements, manifest.files(directory), !inputs.ruleFiles().isEmpty());
  }
}
