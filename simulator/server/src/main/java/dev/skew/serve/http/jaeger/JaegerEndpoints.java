package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/** Jaeger's query API: the routes of its own UI, and version 3. */
public record JaegerEndpoints(Sandboxes sandboxes) {

  private static final String NOT_FOUND = "trace not found";

  public List<Endpoint> all() {
    return List.of(Access.ON_CALL.get(Endpoint.SANDBOX + "/jaeger/api/{path...}", this::get));
  }

  /**
   * Only the snapshot is taken on the sandbox's thread; searching and writing happen outside it.
   */
  private CompletionStage<HttpResponse> get(Call call) {
    return sandboxes
        .query(call.id(), JaegerEndpoints::snapshot)
        .thenApplyAsync(
            traces -> {
              try {
                return Bodies.json(page(call, traces.orElseThrow(JaegerEndpoints::turnedOff)));
              } catch (HttpProblem problem) {
                return error(call, problem);
              }
            },
            call.materializer().executionContext());
  }

  private static Optional<List<WallTrace>> snapshot(SandboxRun run) {
    return Optional.of(run.premises().traces())
        .filter(store -> store.isSearchable())
        .map(store -> store.all().stream().map(each -> WallTrace.of(each, run)).toList());
  }

  private static HttpProblem turnedOff() {
    return new HttpProblem(StatusCodes.CONFLICT, "the monitoring profile turns traces off");
  }

  private static JsonObject.Fields page(Call call, List<WallTrace> traces) {
    String path = call.variable("path");
    String name = path.replaceFirst("^(?:services|(?:v3/)?traces)/([^/]+).*", "$1");
    return switch (path.replaceFirst("^(services|(?:v3/)?traces)/[^/]+", "$1/*")) {
      case "services" -> counted(services(traces));
      case "services/*/operations" ->
          counted(operations(traces, name, "").stream().map(Operation::name).distinct().toList());
      case "operations" ->
          counted(operations(traces, service(call), call.parameter("spanKind").orElse("")));
      case "traces" -> search(call, traces);
      case "traces/*" -> found(call, List.of(require(traces, name)), List.of());
      case "dependencies" -> envelope(dependencies(call, traces), 0, List.of());
      case "v3/services" -> json -> json.put("services", services(traces));
      case "v3/operations" -> {
        List<Operation> all =
            operations(
                traces,
                service(call),
                TraceSearch.version3(call, "spanKind", text -> text).orElse(""));
        yield json -> json.put("operations", all);
      }
      case "v3/traces" -> result(TraceSearch.ofVersion3(call).select(traces));
      case "v3/traces/*" ->
          result(List.of(require(traces, hexadecimal(path.substring("v3/traces/".length())))));
      case "v3/trace-summaries" -> summaries(TraceSearch.ofVersion3(call).select(traces));
      default ->
          throw HttpProblem.notFound(
              "unknown route; Skew serves services, operations, traces and dependencies");
    };
  }

  private static String service(Call call) {
    return TraceSearch.parameter(call, "service", text -> text)
        .orElseThrow(() -> HttpProblem.badRequest("parameter 'service' is required"));
  }

  private static Stream<TraceSpan> spans(List<WallTrace> traces) {
    return traces.stream().flatMap(trace -> trace.spans().stream());
  }

  private static List<String> services(List<WallTrace> traces) {
    return spans(traces).map(each -> each.span().service()).distinct().sorted().toList();
  }

  record Operation(String name, String spanKind) {}

  private static List<Operation> operations(List<WallTrace> traces, String service, String kind) {
    return spans(traces)
        .filter(each -> each.span().service().equals(service))
        .filter(each -> kind.isEmpty() || each.kind().equals(kind))
        .map(each -> new Operation(each.name(), each.kind()))
        .distinct()
        .sorted(Comparator.comparing(Operation::name).thenComparing(Operation::spanKind))
        .toList();
  }

  private static JsonObject.Fields search(Call call, List<WallTrace> traces) {
    TraceSearch search = TraceSearch.of(call);
    List<String> ids = call.parameters().getOrDefault("traceID", List.of());
    if (ids.isEmpty() && !isOtlp(call)) {
      service(call);
    }
    List<WallTrace> found = new ArrayList<>(ids.isEmpty() ? search.select(traces) : List.of());
    List<JsonObject.Fields> errors = new ArrayList<>();
    for (String id : ids) {
      find(traces, id)
          .ifPresentOrElse(
              found::add, () -> errors.add(json -> json.put("msg", NOT_FOUND).put("traceID", id)));
    }
    return found(call, found, errors);
  }

  private static WallTrace require(List<WallTrace> traces, String id) {
    return find(traces, id).orElseThrow(() -> HttpProblem.notFound(NOT_FOUND));
  }

  /** Version 3 also takes the 16 bytes of an ID in either alphabet of Base64. */
  private static String hexadecimal(String id) {
    boolean isBase64 = id.matches("[\\w+/-]{22}(==)?") && !id.matches("\\p{XDigit}+");
    return isBase64
        ? HexFormat.of()
            .formatHex(Base64.getDecoder().decode(id.replace('-', '+').replace('_', '/')))
        : id;
  }

  /** Leading zeros are optional. The first 16 digits, which the shell lists, are also enough. */
  private static Optional<WallTrace> find(List<WallTrace> traces, String id) {
    if (!id.matches("\\p{XDigit}{1,32}")) {
      throw HttpProblem.badRequest("a trace ID has 1 to 32 hexadecimal digits, got " + id);
    }
    String digits =
        "0".repeat(id.length() == 16 ? 0 : 32 - id.length()) + id.toLowerCase(Locale.ROOT);
    return traces.stream().filter(each -> each.id().startsWith(digits)).findFirst();
  }

  record Dependency(String parent, String child, int callCount) {}

  /** The calls between services, in the traces with a span that started in the period. */
  private static List<Dependency> dependencies(Call call, List<WallTrace> traces) {
    long end =
        TraceSearch.parameter(call, "endTs", Long::valueOf).orElseGet(System::currentTimeMillis);
    long lookback =
        TraceSearch.parameter(call, "lookback", Long::valueOf)
            .orElse(Duration.ofDays(1).toMillis());
    String service = call.parameter("service").orElse("");
    Map<Dependency, Integer> counts =
        new TreeMap<>(Comparator.comparing(Dependency::parent).thenComparing(Dependency::child));
    for (WallTrace trace : traces) {
      if (trace.spans().stream()
          .mapToLong(span -> end - trace.startMicros(span) / 1_000)
          .anyMatch(age -> age >= 0 && age <= lookback)) {
        Map<String, String> owners = new HashMap<>();
        for (TraceSpan span : trace.spans()) {
          String child = span.span().service();
          String parent = owners.getOrDefault(span.parentId(), child);
          owners.put(span.id(), child);
          if (!parent.equals(child) && List.of("", parent, child).contains(service)) {
            counts.merge(new Dependency(parent, child, 0), 1, Integer::sum);
          }
        }
      }
    }
    return counts.entrySet().stream()
        .map(each -> new Dependency(each.getKey().parent(), each.getKey().child(), each.getValue()))
        .toList();
  }

  private static boolean isOtlp(Call call) {
    Optional<String> format = call.parameter("format");
    if (!format.orElse("otlp").equals("otlp")) {
      throw HttpProblem.badRequest("format must be otlp or absent, got " + format.get());
    }
    return format.isPresent();
  }

  private static JsonObject.Fields found(
      Call call, List<WallTrace> traces, List<JsonObject.Fields> errors) {
    return isOtlp(call)
        ? WallTrace.otlp(traces)
        : envelope(
            traces.stream()
                .map(each -> JsonObject.of(each, (out, it) -> it.writeJaeger(out)))
                .toList(),
            0,
            errors);
  }

  private static JsonObject.Fields result(List<WallTrace> traces) {
    if (traces.isEmpty()) {
      throw HttpProblem.notFound("No traces found");
    }
    return json -> json.put("result", WallTrace.otlp(traces));
  }

  /** Unlike a search for traces, one without a result succeeds. */
  private static JsonObject.Fields summaries(List<WallTrace> traces) {
    return json -> json.putObjects("summaries", traces, (out, each) -> each.writeSummary(out));
  }

  private static JsonObject.Fields counted(List<?> data) {
    return envelope(data, data.size(), List.of());
  }

  private static JsonObject.Fields envelope(
      @Nullable List<?> data, int total, List<JsonObject.Fields> errors) {
    return json ->
        json.put("data", data)
            .put("total", total)
            .put("limit", 0)
            .put("offset", 0)
            .put("errors", errors.isEmpty() ? null : errors);
  }

  private static HttpResponse error(Call call, HttpProblem problem) {
    int code = problem.status().intValue();
    String message = problem.getMessage();
    return Bodies.json(
        problem.status(),
        call.variable("path").startsWith("v3/")
            ? json -> json.putObject("error").put("httpCode", code).put("message", message)
            : envelope(null, 0, List.of(json -> json.put("code", code).put("msg", message))));
  }
}
