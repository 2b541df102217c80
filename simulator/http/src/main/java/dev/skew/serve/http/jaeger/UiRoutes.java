package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.http.routing.HttpProblem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The routes of Jaeger's own UI. */
record UiRoutes(QueryParameters query, TraceSnapshot snapshot) {

  private static final Pattern TRACE = Pattern.compile("traces/(?<id>[^/]+)");
  private static final Pattern OPERATION_NAMES =
      Pattern.compile("services/(?<service>[^/]+)/operations");
  private static final Duration DEFAULT_LOOKBACK = Duration.ofDays(1);

  /** The reply for a path below {@code /api/}; empty if there is no such route. */
  Optional<JsonObject.Fields> get(String path) {
    Matcher trace = TRACE.matcher(path);
    if (trace.matches()) {
      return Optional.of(traces(List.of(snapshot.require(trace.group("id"))), List.of()));
    }
    Matcher names = OPERATION_NAMES.matcher(path);
    if (names.matches()) {
      return Optional.of(operationNames(names.group("service")));
    }
    return switch (path) {
      case "services" -> Optional.of(counted(snapshot.services()));
      case "operations" -> Optional.of(operations());
      case "traces" -> Optional.of(search());
      case "dependencies" -> Optional.of(dependencies());
      default -> Optional.empty();
    };
  }

  static JsonObject.Fields error(HttpProblem problem) {
    JsonObject.Fields error =
        json -> json.put("code", problem.status().intValue()).put("msg", problem.getMessage());
    return envelope(null, 0, List.of(error));
  }

  private JsonObject.Fields operations() {
    return counted(snapshot.operations(query.required("service"), query.text("spanKind")));
  }

  private JsonObject.Fields operationNames(String service) {
    return counted(
        snapshot.operations(service, Optional.empty()).stream()
            .map(TraceSnapshot.Operation::name)
            .distinct()
            .toList());
  }

  /** Trace IDs replace all other conditions. An export as OTLP may cover all services. */
  private JsonObject.Fields search() {
    TraceSearch search = TraceSearch.of(query);
    List<String> ids = query.all("traceID");
    if (!ids.isEmpty()) {
      return tracesById(ids);
    }
    if (!isOtlp()) {
      query.required("service");
    }
    return traces(search.select(snapshot.traces()), List.of());
  }

  private JsonObject.Fields tracesById(List<String> ids) {
    List<WallTrace> found = new ArrayList<>();
    List<JsonObject.Fields> errors = new ArrayList<>();
    for (String id : ids) {
      Optional<WallTrace> trace = snapshot.find(id);
      if (trace.isPresent()) {
        found.add(trace.get());
      } else {
        errors.add(json -> json.put("msg", TraceSnapshot.NOT_FOUND).put("traceID", id));
      }
    }
    return traces(found, errors);
  }

  private JsonObject.Fields traces(List<WallTrace> traces, List<JsonObject.Fields> errors) {
    return isOtlp()
        ? OtlpJson.of(traces)
        : envelope(traces.stream().map(JaegerJson::of).toList(), 0, errors);
  }

  private boolean isOtlp() {
    Optional<String> format = query.call().parameter("format");
    if (format.isPresent() && !format.get().equals("otlp")) {
      throw HttpProblem.badRequest("format must be otlp or absent, got " + format.get());
    }
    return format.isPresent();
  }

  private JsonObject.Fields dependencies() {
    long endMillis = query.parsed("endTs", Long::valueOf).orElseGet(System::currentTimeMillis);
    long lookbackMillis =
        query.parsed("lookback", Long::valueOf).orElse(DEFAULT_LOOKBACK.toMillis());
    Optional<String> service = query.text("service");
    List<TraceSnapshot.Dependency> found =
        snapshot.dependencies(endMillis, lookbackMillis).stream()
            .filter(each -> service.isEmpty() || each.involves(service.get()))
            .toList();
    return envelope(found, 0, List.of());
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
}
