package dev.skew.serve.http.jaeger;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.trace.RequestTrace;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A trace as Jaeger and OTLP present it. It is moved as a whole to the wall time at which its
 * request ended, so that durations and clock skew stay as they are.
 */
record WallTrace(String id, List<TraceSpan> spans, long shiftNanos) {

  private static final String SERVICE = "service.name";
  private static final Set<String> OF_RESOURCE = Set.of("service.version", "service.instance.id");
  private static final Set<String> NUMBERS =
      Set.of("http.response.status_code", "http.request.resend_count");

  /** By their number in OTLP. */
  private static final List<String> KINDS =
      List.of("unspecified", "internal", "server", "client", "producer", "consumer");

  private static final int STATUS_ERROR = 2;

  static WallTrace of(RequestTrace trace, SandboxRun run) {
    long endMillis = run.monitoring().millisAt(trace.root().span().endNanos());
    return new WallTrace(
        trace.id(), trace.spans(), (run.wallMillisOf(endMillis) - endMillis) * SimTime.MILLISECOND);
  }

  long startMicros(TraceSpan span) {
    return Math.floorDiv(startNanos(span), 1_000);
  }

  private long startNanos(TraceSpan span) {
    return span.span().startWallNanos() + shiftNanos;
  }

  private long endNanos(TraceSpan span) {
    return startNanos(span) + span.span().durationNanos();
  }

  /** The attributes of the span itself, or those of its process. */
  private static Map<String, Object> attributes(TraceSpan span, boolean isOfResource) {
    Map<String, Object> all = new TreeMap<>();
    span.attributes()
        .forEach(
            (key, value) -> {
              if (OF_RESOURCE.contains(key) == isOfResource) {
                all.put(key, NUMBERS.contains(key) ? Long.valueOf(value) : value);
              }
            });
    return all;
  }

  /** With the tags into which OpenTelemetry maps the kind and the status. */
  private static Map<String, Object> tags(TraceSpan span) {
    Map<String, Object> tags = attributes(span, false);
    tags.put("span.kind", span.kind());
    if (span.span().isError()) {
      tags.putAll(Map.of("error", true, "otel.status_code", "ERROR"));
    }
    return tags;
  }

  /** Whether the span or its process has each of these tags. */
  static boolean hasTags(TraceSpan span, Map<String, String> wanted) {
    Map<String, Object> all = tags(span);
    all.putAll(attributes(span, true));
    return wanted.entrySet().stream()
        .allMatch(
            tag ->
                all.containsKey(tag.getKey()) && tag.getValue().equals("" + all.get(tag.getKey())));
  }

  private record Resource(String service, Map<String, Object> attributes) {

    static Resource of(TraceSpan span) {
      return new Resource(span.span().service(), WallTrace.attributes(span, true));
    }
  }

  void writeJaeger(JsonObject json) {
    List<Resource> resources = spans.stream().map(Resource::of).distinct().toList();
    json.put("traceID", id)
        .putObjects(
            "spans",
            spans,
            (out, span) ->
                out.put("traceID", id)
                    .put("spanID", span.id())
                    .put("operationName", span.name())
                    .putObjects(
                        "references",
                        span.parentId().isEmpty() ? List.of() : List.of(span.parentId()),
                        (to, parent) ->
                            to.put("refType", "CHILD_OF").put("traceID", id).put("spanID", parent))
                    .put("startTime", startMicros(span))
                    .put("duration", span.span().durationNanos() / 1_000)
                    .putObjects("tags", tags(span).entrySet(), WallTrace::writeTag)
                    .put("logs", List.of())
                    .put("processID", "p" + (resources.indexOf(Resource.of(span)) + 1))
                    .put("warnings", null));
    JsonObject processes = json.putObject("processes");
    for (int i = 0; i < resources.size(); i++) {
      processes
          .putObject("p" + (i + 1))
          .put("serviceName", resources.get(i).service())
          .putObjects("tags", resources.get(i).attributes().entrySet(), WallTrace::writeTag);
    }
    json.put("warnings", null);
  }

  private static void writeTag(JsonObject json, Map.Entry<String, Object> tag) {
    Object value = tag.getValue();
    json.put("key", tag.getKey())
        .put("type", value instanceof Long ? "int64" : value instanceof Boolean ? "bool" : "string")
        .put("value", value);
  }

  /** The {@code TraceSummary} of API v3. */
  void writeSummary(JsonObject json) {
    json.put("traceId", id);
    spans.stream()
        .filter(each -> each.parentId().isEmpty())
        .findFirst()
        .ifPresent(
            root ->
                json.put("rootServiceName", root.span().service())
                    .put("rootOperationName", root.name()));
    long start = spans.stream().mapToLong(this::startNanos).min().orElseThrow();
    long end = spans.stream().mapToLong(this::endNanos).max().orElseThrow();
    json.put("minStartTimeUnixNano", Long.toString(start))
        .put("maxEndTimeUnixNano", Long.toString(end));
    writeCounts(json, spans);
    Set<String> ids = spans.stream().map(TraceSpan::id).collect(Collectors.toSet());
    writeCount(
        json,
        "orphanSpanCount",
        spans.stream()
            .filter(each -> !each.parentId().isEmpty() && !ids.contains(each.parentId()))
            .count());
    Map<String, List<TraceSpan>> byService =
        spans.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.span().service(), TreeMap::new, Collectors.toList()));
    json.putObjects(
        "services",
        byService.entrySet(),
        (out, each) -> writeCounts(out.put("name", each.getKey()), each.getValue()));
  }

  private static void writeCounts(JsonObject json, List<TraceSpan> spans) {
    writeCount(json, "spanCount", spans.size());
    writeCount(
        json, "errorSpanCount", spans.stream().filter(each -> each.span().isError()).count());
  }

  /** The JSON form of Protocol Buffers omits a zero. */
  private static void writeCount(JsonObject json, String name, long count) {
    if (count > 0) {
      json.put(name, count);
    }
  }

  /** The body of an OTLP/HTTP export request. */
  static JsonObject.Fields otlp(List<WallTrace> traces) {
    return json -> json.put("resourceSpans", traces.stream().flatMap(WallTrace::resourceSpans));
  }

  private Stream<JsonObject.Fields> resourceSpans() {
    Map<Resource, List<TraceSpan>> grouped = new LinkedHashMap<>();
    spans.forEach(
        span -> grouped.computeIfAbsent(Resource.of(span), unseen -> new ArrayList<>()).add(span));
    return grouped.entrySet().stream()
        .map(
            group ->
                json -> {
                  Map<String, Object> resource = new TreeMap<>(group.getKey().attributes());
                  resource.put(SERVICE, group.getKey().service());
                  writeAttributes(json.putObject("resource"), resource);
                  json.putObjects(
                      "scopeSpans",
                      List.of(group.getValue()),
                      (scope, own) ->
                          scope.put("scope", Map.of()).putObjects("spans", own, this::writeOtlp));
                });
  }

  private void writeOtlp(JsonObject json, TraceSpan span) {
    json.put("traceId", id)
        .put("spanId", span.id())
        .putUnlessEmpty("parentSpanId", span.parentId())
        .put("name", span.name())
        .put("kind", KINDS.indexOf(span.kind()))
        .put("startTimeUnixNano", Long.toString(startNanos(span)))
        .put("endTimeUnixNano", Long.toString(endNanos(span)))
        .put("status", span.span().isError() ? Map.of("code", STATUS_ERROR) : Map.of());
    writeAttributes(json, attributes(span, false));
  }

  private static void writeAttributes(JsonObject json, Map<String, Object> attributes) {
    json.putObjects(
        "attributes",
        attributes.entrySet(),
        (out, each) ->
            out.put("key", each.getKey())
                .putObject("value")
                .put(
                    each.getValue() instanceof Long ? "intValue" : "stringValue",
                    "" + each.getValue()));
  }
}
