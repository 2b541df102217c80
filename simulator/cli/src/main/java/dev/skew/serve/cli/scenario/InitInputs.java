package dev.skew.serve.cli.scenario;

import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.MatchOption;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.input.HistoryConnection;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.project.StoredInputs;
import dev.skew.setup.source.Rendering;
import dev.skew.setup.source.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code skew init} and {@code skew mcp} that say what to draft from. */
public final class InitInputs {

  private static final Pattern URL = Pattern.compile("(?is)[a-z][a-z0-9+.-]+://.*");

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
      description =
          "Ignore series whose LABEL does not match, as in cluster=prod. Series without the "
              + "label are kept. Repeatable.")
  private List<String> matches = new ArrayList<>();

  @Option(
      names = "--env",
      paramLabel = "NAME",
      description =
          "The environment to read, such as staging, or the path of a deployment, such as k8s/blue/ (default: the nearest to production).")
  private String environment = "";

  @Option(
      names = "--render",
      description =
          "Render charts and kustomizations with your helm or kustomize, without downloads.")
  private boolean renders;

  @Option(
      names = "--values",
      paramLabel = "FILE",
      description = "Additional Helm values file. Repeatable.")
  private List<Path> values = new ArrayList<>();

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "Namespace of the charts (default: the name of the first chart).")
  private String namespace = "";

  @Mixin private HistoryConnection connection = new HistoryConnection();

  /** Whether there is anything to read. Refuses options that need {@code --from} without it. */
  public boolean areGiven() {
    if (connection.isGiven() && sources.stream().noneMatch(URL.asMatchPredicate())) {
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

  boolean hasSources() {
    return !sources.isEmpty();
  }

  /** Whether any option says how to read the sources. */
  boolean hasOptions() {
    return renders || !environment.isEmpty() || !matches.isEmpty();
  }

  /**
   * Takes the sources of an earlier draft, and those of its options that are not given anew. It
   * never turns on rendering, and never takes a URL.
   *
   * @param keepsEnvironment false if a correction chooses one, which the option would outrank
   * @return the arguments with which the user must repeat the command; none if these suffice
   */
  List<String> recall(StoredInputs stored, boolean keepsEnvironment) {
    List<String> given = options();
    sources = stored.paths().stream().map(Path::toString).toList();
    matches = matches.isEmpty() ? stored.matches() : matches;
    values = values.isEmpty() ? stored.values() : values;
    namespace = namespace.isEmpty() ? stored.namespace().orElse("") : namespace;
    if (environment.isEmpty() && keepsEnvironment) {
      environment = stored.environment().orElse("");
    }
    Stream<String> render = Stream.of("--render").filter(any -> renders || stored.renders());
    if (!stored.placeholders().isEmpty()) {
      return Stream.of(
              Stream.of("--from"),
              sources.stream(),
              stored.placeholders().stream(),
              options().stream(),
              render)
          .flatMap(each -> each)
          .toList();
    }
    return stored.renders() && !renders
        ? Stream.concat(given.stream(), render).toList()
        : List.of();
  }

  private List<String> options() {
    return Stream.of(
            Stream.of("--env=" + environment, "--namespace=" + namespace),
            matches.stream().map(each -> "--match=" + each),
            values.stream().map(each -> "--values=" + each))
        .flatMap(each -> each)
        .filter(each -> !each.matches("--\\w+="))
        .toList();
  }

  /** A pipe gives its text only once. */
  boolean canBeReadAgain() {
    return Stream.concat(
            sources.stream().filter(URL.asMatchPredicate().negate()).map(Path::of), values.stream())
        .allMatch(each -> Files.isRegularFile(each) || Files.isDirectory(each));
  }

  public DraftRequest request(Path project, List<String> corrections, Console console) {
    return new DraftRequest(
        sources.stream().map(each -> source(each, console)).toList(),
        Optional.of(environment),
        MatchOption.parse(matches),
        corrections,
        renders ? Optional.of(rendering()) : Optional.empty(),
        Optional.of(project));
  }

  /** The first directory among the inputs. */
  public Optional<Path> firstDirectory() {
    return sources.stream()
        .filter(URL.asMatchPredicate().negate())
        .map(Path::of)
        .filter(Files::isDirectory)
        .findFirst();
  }

  private Source source(String argument, Console console) {
    return URL.matcher(argument).matches()
        ? new Source.Remote(connection.client(argument, System.getenv(), console))
        : new Source.Local(Path.of(argument));
  }

  private Rendering rendering() {
    return new Rendering(
        System.getenv().getOrDefault("PATH", ""),
        values,
        Optional.of(namespace).filter(name -> !name.isEmpty()));
  }
}
