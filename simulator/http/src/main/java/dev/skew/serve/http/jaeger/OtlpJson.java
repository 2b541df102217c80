package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.http.jaeger.SpanTags.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes traces as the body of an OTLP/HTTP export request. */
final class OtlpJson {

  /** The span kinds, by their number in OTLP. */
  private static final List<String> KINDS =
      List.of("unspecified", "internal", "server", "client", "producer", "consumer");

  private static final int STATUS_ERROR = 2;

  private final WallTrace trace;

  private OtlpJson(WallTrace trace) {
    this.trace = trace;
  }

  static JsonObject.Fields of(List<WallTrace> traces) {
    return json ->
        json.put(
            "resourceSpans", traces.stream().map(OtlpJson::new).flatMap(OtlpJson::resourceSpans));
  }

  private Stream<JsonObject.Fields> resourceSpans() {
    Map<Resource, List<TraceSpan>> byResource =
        trace.spans().stream()
            .collect(
                Collectors.groupingBy(
                    SpanTags::resourceOf, LinkedHashMap::new, Collectors.toList()));
    return byResource.entrySet().stream()
        .map(group -> json -> writeResource(json, group.getKey(), group.getValue()));
  }

  private void writeResource(JsonObject json, Resource resource, List<TraceSpan> spans) {
    Map<String, Object> attributes = new TreeMap<>(resource.attributes());
    attributes.put("service.name", resource.service());
    json.putObject("resource")
        .putObjects("attributes", attributes.entrySet(), OtlpJson::writeAttribute);
    JsonObject.Fields onlyScope =
        scope -> scope.put("scope", Map.of()).putObjects("spans", spans, this::writeSpan);
    json.put("scopeSpans", List.of(onlyScope));
  }

  private void writeSpan(JsonObject json, TraceSpan span) {
    json.put("traceId", trace.id())
        .put("spanId", span.id())
        .putUnlessEmpty("parentSpanId", span.parentId())
        .put("name", span.name())
        .put("kind", KINDS.indexOf(span.kind()))
        .put("startTimeUnixNano", Long.toString(trace.startNanos(span)))
        .put("endTimeUnixNano", Long.toString(trace.endNanos(span)))
        .put("status", span.span().isError() ? Map.of("code", STATUS_ERROR) : Map.of())
        .putObjects("attributes", SpanTags.attributesOf(span).entrySet(), OtlpJson::writeAttribute);
  }

  /** The JSON form of Protocol Buffers has 64-bit integers as strings. */
  private static void writeAttribute(JsonObject json, Map.Entry<String, Object> attribute) {
    String type = attribute.getValue() instanceof Long ? "intValue" : "stringValue";
    json.put("key", attribute.getKey())
        .putObject("value")
        .put(type, attribute.getValue().toString());
  }
}
