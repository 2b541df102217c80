package dev.skew.serve.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.observe.alert.RuleEngine;
import dev.skew.observe.alert.RuleOutputOverlay;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.Services;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.input.InputFiles;
import dev.skew.serve.cli.input.InputRun;
import dev.skew.serve.cli.input.MonitoringOptions;
import dev.skew.serve.cli.input.OpenMetricsFile;
import dev.skew.serve.cli.input.QueryTime;
import dev.skew.serve.cli.input.RuleFiles;
import dev.skew.serve.cli.input.RunSelection;
import dev.skew.serve.cli.input.Telemetry;
import dev.skew.serve.cli.server.RemoteOptions;
import dev.skew.serve.cli.server.RemoteSandbox;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Evaluates PromQL against the telemetry of a run, a sandbox or a file. */
@Command(
    name = "query",
    description = {
      "Evaluate PromQL against a run, a sandbox or an OpenMetrics file.",
      "",
      "Runs an instant query at --time or, with --step, a range query from --start to --end."
          + " Times are RFC 3339 or Unix timestamps. JSON output has one line per expression, in"
          + " the format of the data field of the Prometheus HTTP API."
    })
public final class QueryCommand implements Callable<Integer> {

  private static final long MAX_EVALUATIONS = 100_000;
  private static final Pattern RECORDED_NAME = Pattern.compile("[a-z]:[a-z]");

  private final Services services;
  private final Console console;

  @Parameters(paramLabel = "EXPR", arity = "0..1", description = "PromQL expression.")
  private @Nullable String expression;

  @Option(
      names = "--expressions",
      paramLabel = "FILE",
      description = "Read expressions from a file, one per line.")
  private @Nullable Path expressions;

  @Option(
      names = "--openmetrics",
      paramLabel = "FILE",
      description = "Read samples from an OpenMetrics file with timestamps.")
  private @Nullable Path openMetrics;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Evaluation time of an instant query (default: end of the data).")
  private @Nullable QueryTime time;

  @Option(
      names = "--start",
      paramLabel = "TIME",
      description = "Start of a range query (default: start of the data).")
  private @Nullable QueryTime start;

  @Option(
      names = "--end",
      paramLabel = "TIME",
      description = "End of a range query (default: end of the data).")
  private @Nullable QueryTime end;

  @Option(
      names = "--step",
      paramLabel = "DURATION",
      converter = QueryStep.Converter.class,
      description = "Resolution of a range query, such as 15s, 1m or a number of seconds.")
  private @Nullable QueryStep step;

  @Option(
      names = "--mode",
      paramLabel = "2|3",
      description = "PromQL semantics: Prometheus 2.42 or 3 (default: the profile's, or 3).")
  private @Nullable Mode mode;

  @Mixin private MonitoringOptions options = new MonitoringOptions();

  @Mixin private TextOrJson format = new TextOrJson();

  @Mixin private RunSelection run = new RunSelection();

  @Mixin private RemoteOptions remote = new RemoteOptions();

  private boolean diverged;
  private MonitoringProfile profile = MonitoringProfile.DEFAULT;

  public QueryCommand(Services services, Console console) {
    this.services = services;
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException {
    validateTimeOptions();
    List<String> queries = readQueries();
    if (remote.isSpecified() || openMetrics != null) {
      run.requireNoModel();
    }
    if (remote.isSpecified()) {
      options.requireAbsentForSandbox();
      return queryServer(queries);
    }
    if (options.routingPath() != null) {
      console.note("routing affects notifications, not query results");
    }
    Telemetry telemetry = telemetry(queries);
    QueryPrinter printer = createPrinter();
    int failures = 0;
    PromqlEngine engine =
        new PromqlEngine((mode == null ? profile : profile.withMode(mode)).promqlOptions());
    for (String each : queries) {
      try {
        printer.printResult(each, evaluate(engine, each, telemetry));
      } catch (PromqlException e) {
        console.err().println(each + ": " + e.getMessage());
        printer.printError(each, e);
        failures++;
      }
    }
    if (failures > 0) {
      return ExitCode.BAD_INPUT;
    }
    return diverged ? ExitCode.FAILED : ExitCode.MET;
  }

  /** Queries in the sandbox's virtual time, for consistency with the other sources. */
  private Integer queryServer(List<String> queries) throws BadInputException {
    if (run.isSpecified() || openMetrics != null) {
      throw new BadInputException(
          "--server cannot be combined with --scenario, --recording or --openmetrics");
    }
    RemoteSandbox sandbox = remote.open(console);
    QueryPrinter printer = createPrinter();
    for (String each : queries) {
      StringBuilder path = new StringBuilder("/prometheus-virtual/api/v1/");
      path.append(step == null ? "query?query=" : "query_range?query=");
      path.append(URLEncoder.encode(each, StandardCharsets.UTF_8));
      if (step == null) {
        appendParameter(path, "time", time);
      } else {
        JsonNode status = sandbox.get("");
        double nowSeconds = Instant.parse(status.path("date").asText()).toEpochMilli() / 1e3;
        double startSeconds = nowSeconds - status.path("virtualSeconds").asDouble();
        path.append("&step=").append(step.millis() / 1e3);
        path.append("&start=").append(start == null ? startSeconds : start.millis() / 1e3);
        path.append("&end=").append(end == null ? nowSeconds : end.millis() / 1e3);
      }
      printer.printResult(each, QueryJson.read(sandbox.get(path.toString()).path("data")));
    }
    return ExitCode.MET;
  }

  private static void appendParameter(StringBuilder path, String name, @Nullable QueryTime value) {
    if (value != null) {
      path.append('&').append(name).append('=').append(value.millis() / 1e3);
    }
  }

  private QueryPrinter createPrinter() {
    return format.isJson()
        ? new JsonQueryPrinter(console.out())
        : new TextQueryPrinter(console, expressions != null);
  }

  private PromqlResult evaluate(PromqlEngine engine, String text, Telemetry telemetry) {
    if (step == null) {
      long atMillis = time == null ? telemetry.lastMillis() : time.millis();
      return engine.instant(engine.parse(text), telemetry.series(), atMillis);
    }
    long startMillis = start == null ? telemetry.firstMillis() : start.millis();
    long endMillis = end == null ? telemetry.lastMillis() : end.millis();
    return engine.range(
        engine.parse(text), telemetry.series(), startMillis, endMillis, step.millis());
  }

  private void validateTimeOptions() throws BadInputException {
    if (step == null && (start != null || end != null)) {
      throw new BadInputException("--start and --end require --step");
    }
    if (step != null && time != null) {
      throw new BadInputException(
          "--time (instant query) cannot be combined with --step (range query)");
    }
  }

  private List<String> readQueries() throws BadInputException {
    if (expression != null && expressions == null) {
      return List.of(expression);
    }
    if (expression == null && expressions != null) {
      return InputFiles.text(expressions, "a list of expressions")
          .lines()
          .filter(each -> !each.isBlank())
          .toList();
    }
    throw new BadInputException("specify either an expression or --expressions FILE");
  }

  private Telemetry telemetry(List<String> queries) throws BadInputException {
    if (openMetrics == null && !run.isSpecified()) {
      throw new BadInputException(
          "no data source; specify --scenario, --recording, --openmetrics or --server");
    }
    if (openMetrics != null && run.isSpecified()) {
      throw new BadInputException(
          "--openmetrics cannot be combined with --scenario or --recording");
    }
    if (openMetrics != null && run.hasTime()) {
      console.warn("--at is ignored with --openmetrics; use --time");
    }
    return openMetrics == null ? scrapeRun(queries) : loadFile(openMetrics);
  }

  /** The samples of a file, and the series that {@code --rules} derive from them. */
  private Telemetry loadFile(Path file) throws BadInputException {
    profile = options.profile().value();
    if (options.profile().isGiven()) {
      console.note(
          "stored samples keep their labels; only the profile's promql_mode and evaluation_interval apply");
    }
    if (options.routingPath() != null) {
      RuleFiles.routing(options.routingPath());
    }
    Telemetry samples = new OpenMetricsFile(file).open();
    if (options.rulePaths().isEmpty()) {
      return samples;
    }
    MonitoringProfile evaluation = mode == null ? profile : profile.withMode(mode);
    RuleFiles rules = RuleFiles.read(options.rulePaths(), Model.DEFAULT, evaluation.dialect());
    rules.printNotes(console);
    long spanMillis = samples.lastMillis() - samples.firstMillis();
    if (rules.groups().stream()
        .anyMatch(group -> spanMillis / group.intervalMillis() > MAX_EVALUATIONS)) {
      throw new BadInputException(
          "%s: --rules would need more than %d evaluations per group; use a shorter file or a longer interval"
              .formatted(file, MAX_EVALUATIONS));
    }
    RuleOutputOverlay series = new RuleOutputOverlay(samples.series());
    RuleEngine engine =
        new RuleEngine(
            rules.groups(),
            RuleSetup.of(new PromqlEngine(evaluation.promqlOptions()), series, series),
            samples.firstMillis());
    while (engine.nextEvaluationMillis() <= samples.lastMillis()) {
      engine.evaluate(engine.nextEvaluationMillis());
    }
    return new Telemetry(series, samples.firstMillis(), samples.lastMillis());
  }

  /** Built-in rules are evaluated only for queries that can name their output. */
  private static boolean readsRuleOutput(String query) {
    return query.contains("ALERTS") || RECORDED_NAME.matcher(query).find();
  }

  /** Simulates the run and scrapes it. */
  private Telemetry scrapeRun(List<String> queries) throws BadInputException {
    InputRun input = options.apply(run.open(services, console), console);
    RunRequest request = input.request();
    profile = request.scenario().monitoring();
    boolean needsRules =
        options.customizesAlerting(input)
            || queries.stream().anyMatch(QueryCommand::readsRuleOutput);
    Monitoring monitoring =
        new Monitoring(request, needsRules ? options.alerting(input, console).rules() : List.of());
    long endNanos = RunSelection.observe(input, monitoring, services, console);
    diverged = input.reportDivergence(services, console);
    return new Telemetry(
        monitoring.series(), monitoring.millisAt(0), monitoring.millisAt(endNanos));
  }
}
