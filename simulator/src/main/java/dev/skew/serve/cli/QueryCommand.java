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
      "Answer PromQL from the telemetry of a run, or from an OpenMetrics dump.",
      "",
      "Without --step an expression is evaluated once, at --time; with it, from --start to --end."
          + " Times are RFC 3339 or seconds since 1970. Those that are not given are the first and"
          + " the last of the telemetry. JSON is the data of Prometheus's HTTP interface, one answer"
          + " a line."
    })
final class QueryCommand implements Callable<Integer> {

  private final Services services;
  private final Console console;

  @Parameters(paramLabel = "EXPR", arity = "0..1", description = "An expression.")
  private @Nullable String expression;

  @Option(
      names = "--expressions",
      paramLabel = "FILE",
      description = "Expressions to answer one after another, one a line.")
  private @Nullable Path expressions;

  @Option(
      names = "--openmetrics",
      paramLabel = "FILE",
      description = "Read an OpenMetrics dump with times.")
  private @Nullable Path openMetrics;

  @Option(
      names = "--time",
      paramLabel = "T",
      converter = QueryTime.Converter.class,
      description = "When to evaluate.")
  private @Nullable QueryTime time;

  @Option(
      names = "--start",
      paramLabel = "T",
      converter = QueryTime.Converter.class,
      description = "The first evaluation of many.")
  private @Nullable QueryTime start;

  @Option(
      names = "--end",
      paramLabel = "T",
      converter = QueryTime.Converter.class,
      description = "No evaluation is later.")
  private @Nullable QueryTime end;

  @Option(
      names = "--step",
      paramLabel = "SPAN",
      converter = QueryStep.Converter.class,
      description = "Between two evaluations: 15s, 1m, or seconds.")
  private @Nullable QueryStep step;

  @Option(
      names = "--mode",
      paramLabel = "2|3",
      defaultValue = "3",
      converter = ModeConverter.class,
      description =
          "Whose rules hold: those of Prometheus 2.42, or of 3; ${DEFAULT-VALUE} unless told.")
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
      throw new BadInputException("--server and a run are two sources; give one");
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
      throw new BadInputException("--start and --end need a --step between evaluations");
    }
    if (step != null && time != null) {
      throw new BadInputException("--time is for one evaluation, --step for many; give one");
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
    throw new BadInputException("name an expression, or a file of them with --expressions");
  }

  private Telemetry.Input input() throws BadInputException {
    if (openMetrics == null && !run.isNamed()) {
      throw new BadInputException(
          "say what to read: --scenario FILE, --recording FILE, --openmetrics FILE or --server URL");
    }
    if (openMetrics != null && run.isNamed()) {
      throw new BadInputException("--openmetrics and a run are two sources; give one");
    }
    return openMetrics == null ? this::scraped : new OpenMetricsFile(openMetrics);
  }

  /** Lives through a run once more, and scrapes it this time. */
  private Telemetry scraped() throws BadInputException {
    InputRun input = run.open(services, console);
    RunRequest request = input.request();
    Monitoring monitoring = new Monitoring(request, List.of());
    long endNanos =
        WhichRun.live(request, input.comparing(request, monitoring), services, console)
            .virtualNanos();
    diverged = input.reportDivergence(services, console);
    return new Telemetry(
        monitoring.series(), monitoring.millisAt(0), monitoring.millisAt(endNanos));
  }
}
