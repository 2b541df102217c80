package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.http.routing.HttpProblem;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The routes of version 3 of Jaeger's query API, which returns traces as OTLP. */
record Version3Routes(QueryParameters query, TraceSnapshot snapshot) {

  static final String PREFIX = "v3/";

  private static final String TRACE_PREFIX = "v3/traces/";

  /** The 16 bytes of an ID in either alphabet of Base64. */
  private static final Pattern BASE64_ID = Pattern.compile("[\\w+/-]{22}(==)?");

  /** The reply for a path below {@code /api/}; empty if there is no such route. */
  Optional<JsonObject.Fields> get(String path) {
    if (path.startsWith(TRACE_PREFIX)) {
      String id = hexadecimal(path.substring(TRACE_PREFIX.length()));
      return id.contains("/")
          ? Optional.empty()
          : Optional.of(result(List.of(snapshot.require(id))));
    }
    return switch (path) {
      case "v3/services" -> Optional.of(json -> json.put("services", snapshot.services()));
      case "v3/operations" -> Optional.of(operations());
      case "v3/traces" -> Optional.of(result(search()));
      case "v3/trace-summaries" -> Optional.of(summaries(search()));
      default -> Optional.empty();
    };
  }

  static JsonObject.Fields error(HttpProblem problem) {
    return json ->
        json.putObject("error")
            .put("httpCode", problem.status().intValue())
            .put("message", problem.getMessage());
  }

  private static String hexadecimal(String id) {
    if (!BASE64_ID.matcher(id).matches() || id.matches("\\p{XDigit}+")) {
      return id;
    }
    String inStandardAlphabet = id.replace('-', '+').replace('_', '/');
    return HexFormat.of().formatHex(Base64.getDecoder().decode(inStandardAlphabet));
  }

  private JsonObject.Fields operations() {
    List<TraceSnapshot.Operation> operations =
        snapshot.operations(query.required("service"), query.version3("spanKind"));
    return json -> json.put("operations", operations);
  }

  private List<WallTrace> search() {
    return TraceSearch.ofVersion3(query).select(snapshot.traces());
  }

  private static JsonObject.Fields result(List<WallTrace> traces) {
    if (traces.isEmpty()) {
      throw HttpProblem.notFound("No traces found");
    }
    return json -> json.put("result", OtlpJson.of(traces));
  }

  /** Unlike a search for traces, a search for summaries succeeds if it finds nothing. */
  private static JsonObject.Fields summaries(List<WallTrace> traces) {
    return json -> json.putObjects("summaries", traces, SummaryJson::write);
  }
}
