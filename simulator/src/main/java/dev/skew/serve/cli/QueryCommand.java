package dev.skew.serve.cli;

import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.simulation.Monitoring;
import dev.skew.rehearse.simulation.RunRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Answers PromQL from the telemetry of a run, or from any that was kept. */
@Command(
    name = "query",
    description = {
      "Evaluate PromQL against a run, a sandbox or an OpenMetrics file.",
      "",
      "Runs an instant query at --time or, with --step, a range query from --start to --end."
          + " Times are RFC 3339 or Unix timestamps. JSON output has one line per expression, in"
          + " the format of the data field of the Prometheus HTTP API."
    })
final class QueryCommand implements Callable<Integer> {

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
      converter = QueryTime.Converter.class,
      description = "Evaluation time of an instant query (default: end of the data).")
  private @Nullable QueryTime time;

  @Option(
      names = "--start",
      paramLabel = "TIME",
      converter = QueryTime.Converter.class,
      description = "Start of a range query (default: start of the data).")
  private @Nullable QueryTime start;

  @Option(
      names = "--end",
      paramLabel = "TIME",
      converter = QueryTime.Converter.class,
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
      defaultValue = "3",
      converter = ModeConverter.class,
      description = "PromQL semantics: Prometheus 2.42 or 3 (default: ${DEFAULT-VALUE}).")
  private Mode mode = Mode.V3;

  @Mixin private TextOrJson format = new TextOrJson();

  @Mixin private WhichRun run = new WhichRun();

  @Mixin private RemoteOptions remote = new RemoteOptions();

  private boolean diverged;

  QueryCommand(Services services, Console console) {
    this.services = services;
    this.console = console;
  }

  @Override
  public Integer call() throws BadInputException {
    requireOneForm();
    List<String> asked = asked();
    if (remote.isNamed() || openMetrics != null) {
      run.requireNoModel();
    }
    if (remote.isNamed()) {
      return askServer(asked);
    }
    Telemetry telemetry = input().open();
    QueryAnswers answers = answers();
    int refused = 0;
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(mode));
    for (String each : asked) {
      try {
        answers.answer(each, evaluate(engine, each, telemetry));
      } catch (PromqlException e) {
        console.err().println(each + ": " + e.getMessage());
        answers.refusal(each, e);
        refused++;
      }
    }
    console.out().flush();
    if (refused > 0) {
      return ExitCode.BAD_INPUT;
    }
    return diverged ? ExitCode.FAILED : ExitCode.MET;
  }

  /** By the sandbox's own clock, as it is with every other source. */
  private Integer askServer(List<String> asked) throws BadInputException {
    if (run.isNamed() || openMetrics != null) {
      throw new BadInputException(
          "--server cannot be combined with --scenario, --recording or --openmetrics");
    }
    RemoteSandbox sandbox = remote.open(System.getenv(), console);
    QueryAnswers answers = answers();
    for (String each : asked) {
      StringBuilder path = new StringBuilder("/prometheus-virtual/api/v1/");
      path.append(step == null ? "query?query=" : "query_range?query=");
      path.append(URLEncoder.encode(each, StandardCharsets.UTF_8));
      if (step == null) {
        parameter(path, "time", time);
      } else {
        double now = Instant.parse(sandbox.get("").path("date").asText()).toEpochMilli() / 1e3;
        double began = now - sandbox.get("").path("virtualSeconds").asDouble();
        path.append("&step=").append(step.millis() / 1e3);
        path.append("&start=").append(start == null ? began : start.millis() / 1e3);
        path.append("&end=").append(end == null ? now : end.millis() / 1e3);
      }
      answers.answer(each, QueryJson.read(sandbox.get(path.toString()).path("data")));
    }
    console.out().flush();
    return ExitCode.MET;
  }

  private static void parameter(StringBuilder path, String name, @Nullable QueryTime value) {
    if (value != null) {
      path.append('&').append(name).append('=').append(value.millis() / 1e3);
    }
  }

  private QueryAnswers answers() {
    return format.isJson()
        ? new JsonAnswers(console.out())
        : new TextAnswers(console, expressions != null);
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

  private void requireOneForm() throws BadInputException {
    if (step == null && (start != null || end != null)) {
      throw new BadInputException("--start and --end require --step");
    }
    if (step != null && time != null) {
      throw new BadInputException(
          "--time (instant query) cannot be combined with --step (range query)");
    }
  }

  private List<String> asked() throws BadInputException {
    if (expression != null && expressions == null) {
      return List.of(expression);
    }
    if (expression == null && expressions != null) {
      return InputFiles.expressionsText(expressions)
          .lines()
          .filter(each -> !each.isBlank())
          .toList();
    }
    throw new BadInputException("specify either an expression or --expressions FILE");
  }

  private Telemetry.Input input() throws BadInputException {
    if (openMetrics == null && !run.isNamed()) {
      throw new BadInputException(
          "no data source; specify --scenario, --recording, --openmetrics or --server");
    }
    if (openMetrics != null && run.isNamed()) {
      throw new BadInputException(
          "--openmetrics cannot be combined with --scenario or --recording");
    }
    return openMetrics == null ? this::scraped : new OpenMetricsFile(openMetrics);
  }

  /** Lives through a run once more, and scrapes it this time. */
  private Telemetry scraped() throws BadInputException {
    InputRun input = run.open(services, console);
    RunRequest request = input.request();
    Monitoring monitoring = new Monitoring(request, List.of());
    long endNanos =
        WhichRun.observe(request, input.comparing(request, monitoring), services, console);
    diverged = input.reportDivergence(services, console);
    return new Telemetry(
        monitoring.series(), monitoring.millisAt(0), monitoring.millisAt(endNanos));
  }
}
