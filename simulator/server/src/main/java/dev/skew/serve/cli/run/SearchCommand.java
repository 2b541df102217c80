package dev.skew.serve.cli.run;

import dev.skew.alerts.search.Finding;
import dev.skew.alerts.search.NothingToSearchException;
import dev.skew.alerts.search.PropertyKind;
import dev.skew.alerts.search.Search;
import dev.skew.alerts.search.SearchJson;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.alerts.search.SearchResult;
import dev.skew.kernel.text.BadFileException;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.RuleFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.console.Threads;
import dev.skew.serve.cli.console.Until;
import dev.skew.serve.cli.input.ModelOption;
import dev.skew.serve.cli.input.MonitoringOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Searches for fault schedules that violate a property. */
@Command(
    name = "search",
    description = {
      "Find minimal fault schedules that violate a property.",
      "",
      "Injects different faults in each run, and shrinks each violation to a "
          + "scenario and seed that reproduce it. With --rules, looks for alerting blind "
          + "spots: SLO violations that last longer than --grace without a page."
    })
public final class SearchCommand extends CliCommand {

  private static final int MAX_RUNS = 1_000_000;

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "0..1",
      defaultValue = "plain-cluster",
      description =
          "Scenario file or built-in name; its timeline is ignored (default: "
              + "${DEFAULT-VALUE}).")
  private Path scenario = Path.of("");

  @Mixin private MonitoringOptions monitoring = new MonitoringOptions();

  @Option(
      names = "--promise",
      paramLabel = "PROPERTY",
      converter = PropertyConverter.class,
      description =
          "Property to check: invariant, service-level, medal or alert. Repeatable "
              + "(default: alert with --rules or --routing, otherwise invariant and service-level).")
  private List<PropertyKind> properties = List.of();

  @Option(
      names = "--grace",
      paramLabel = "DURATION",
      description = "Longest acceptable SLO violation without a page (default: ${DEFAULT-VALUE}).")
  private Until grace = new Until(Duration.ofMinutes(2));

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "Number of fault schedules to run (default: ${DEFAULT-VALUE}).")
  private int runs = 2000;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Parallel runs; does not affect the findings (default: number of CPUs).")
  private @Nullable Integer jobs;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for generating fault schedules (default: ${DEFAULT-VALUE}).")
  private long seed = 1;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Write each finding's scenario to DIR instead of printing it.")
  private @Nullable Path out;

  @Mixin private ModelOption model = new ModelOption();

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() throws BadFileException, IOException {
    if (runs < 1 || runs > MAX_RUNS) {
      throw new BadInputException(
          "--runs must be between 1 and %,d, got %d".formatted(MAX_RUNS, runs));
    }
    int threads = Threads.count(jobs);
    ScenarioFile file = monitoring.apply(ScenarioFile.read(scenario, model.value()), console);
    SearchRequest request = request(file);
    if (out != null) {
      createDirectory(out);
    }
    SearchResult result = search(request, file, threads);
    return result.passed() ? ExitCode.MET : ExitCode.FAILED;
  }

  private void write(SearchRequest request, SearchResult result) {
    if (out != null) {
      for (Finding each : result.findings()) {
        OutputFile.replace(out.resolve(each.name() + ".yaml"), each.scenario());
      }
    }
    if (format.isJson()) {
      console.printJson(json -> SearchJson.write(json, result));
    } else {
      String options = (request.rules().isEmpty() ? "" : " --alerts") + monitoring.arguments();
      new SearchText(console, request, out, services.program(), options).write(result);
    }
  }

  private SearchRequest request(ScenarioFile file) {
    List<Path> rules = monitoring.rulePaths();
    Path routing = monitoring.routingPath();
    Set<PropertyKind> selected = EnumSet.noneOf(PropertyKind.class);
    selected.addAll(properties);
    if (selected.isEmpty()) {
      selected.addAll(PropertyKind.defaults(!rules.isEmpty() || routing != null));
    }
    boolean needsAlerts = selected.stream().anyMatch(PropertyKind::needsPager);
    if (!needsAlerts && (!rules.isEmpty() || routing != null)) {
      throw new BadInputException(
          (rules.isEmpty() ? "--routing" : "--rules")
              + " requires --promise alert or --promise medal");
    }
    if (needsAlerts) {
      grace.requireWithin(file.scenario().duration(), "--grace");
    }
    RuleFiles files = needsAlerts ? monitoring.rules(file.scenario(), console) : RuleFiles.NONE;

    return new SearchRequest(
        file.file().toString(),
        file.text(),
        selected,
        files.groups(),
        rules.isEmpty()
            ? "the built-in rules"
            : rules.stream()
                .map(each -> String.valueOf(each.getFileName()))
                .collect(Collectors.joining(" and ")),
        grace.sinceStart(),
        runs,
        seed,
        monitoring.routing(console));
  }

  private SearchResult search(SearchRequest request, ScenarioFile file, int threads)
      throws BadFileException {

    try (Threads workers = new Threads(threads);
        SearchProgress progress =
            new SearchProgress(
                console, runs, services.wallNanos(), result -> write(request, result))) {
      SearchResult result =
          Search.run(request, file.scenario(), services.runner(), workers, progress::show);
      progress.end(result);
      return result;
    } catch (NothingToSearchException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  private static void createDirectory(Path directory) {
    boolean isWritable;
    try {
      isWritable = Files.isWritable(Files.createDirectories(directory));
    } catch (IOException e) {
      isWritable = false;
    }
    if (!isWritable) {
      throw new BadInputException("--out: %s is not a writable directory".formatted(directory));
    }
  }

  /** Parses a property name. */
  static final class PropertyConverter implements ITypeConverter<PropertyKind> {

    @Override
    public PropertyKind convert(String text) {
      String problem = "unknown property '" + text + "'; expected one of " + PropertyKind.LABELS;
      return PropertyKind.of(text).orElseThrow(() -> new TypeConversionException(problem));
    }
  }
}
