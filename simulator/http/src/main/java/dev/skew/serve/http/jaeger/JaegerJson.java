package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.http.jaeger.SpanTags.Resource;
import java.util.List;
import java.util.Map;

/** Writes a trace in the format of Jaeger's UI. */
final class JaegerJson {

  private final WallTrace trace;
  private final List<Resource> processes;

  private JaegerJson(WallTrace trace) {
    this.trace = trace;
    this.processes = trace.spans().stream().map(SpanTags::resourceOf).distinct().toList();
  }

  static JsonObject.Fields of(WallTrace trace) {
    return new JaegerJson(trace)::write;
  }

  private void write(JsonObject json) {
    json.put("traceID", trace.id()).putObjects("spans", trace.spans(), this::writeSpan);
    JsonObject byId = json.putObject("processes");
    for (Resource process : processes) {
      byId.putObject(idOf(process))
          .put("serviceName", process.service())
          .putObjects("tags", process.attributes().entrySet(), JaegerJson::writeTag);
    }
    json.put("warnings", null);
  }

  private void writeSpan(JsonObject json, TraceSpan span) {
    List<String> parents = span.parentId().isEmpty() ? List.of() : List.of(span.parentId());
    json.put("traceID", trace.id())
        .put("spanID", span.id())
        .put("operationName", span.name())
        .putObjects("references", parents, this::writeReference)
        .put("startTime", trace.startMicros(span))
        .put("duration", span.span().durationNanos() / 1_000)
        .putObjects("tags", SpanTags.tagsOf(span).entrySet(), JaegerJson::writeTag)
        .put("logs", List.of())
        .put("processID", idOf(SpanTags.resourceOf(span)))
        .put("warnings", null);
  }

  private void writeReference(JsonObject json, String parentId) {
    json.put("refType", "CHILD_OF").put("traceID", trace.id()).put("spanID", parentId);
  }

  private String idOf(Resource process) {
    return "p" + (processes.indexOf(process) + 1);
  }

  private static void writeTag(JsonObject json, Map.Entry<String, Object> tag) {
    json.put("key", tag.getKey()).put("type", typeOf(tag.getValue())).put("value", tag.getValue());
  }

  private static String typeOf(Object value) {
    if (value instanceof Long) {
      return "int64";
    }
    return value instanceof Boolean ? "bool" : "string";
  }
}
