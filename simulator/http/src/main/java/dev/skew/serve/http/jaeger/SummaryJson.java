package dev.skew.serve.http.jaeger;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.trace.TraceSpan;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the {@code TraceSummary} of Jaeger's API v3. */
final class SummaryJson {

  private SummaryJson() {}

  static void write(JsonObject json, WallTrace trace) {
    List<TraceSpan> spans = trace.spans();
    json.put("traceId", trace.id());
    spans.stream().filter(SummaryJson::isRoot).findFirst().ifPresent(root -> writeRoot(json, root));
    long startNanos = spans.stream().mapToLong(trace::startNanos).min().orElseThrow();
    long endNanos = spans.stream().mapToLong(trace::endNanos).max().orElseThrow();
    json.put("minStartTimeUnixNano", Long.toString(startNanos))
        .put("maxEndTimeUnixNano", Long.toString(endNanos));
    writeCounts(json, spans);
    writeCount(json, "orphanSpanCount", countOrphans(spans));
    writeServices(json, spans);
  }

  private static boolean isRoot(TraceSpan span) {
    return span.parentId().isEmpty();
  }

  private static void writeRoot(JsonObject json, TraceSpan root) {
    json.put("rootServiceName", root.span().service()).put("rootOperationName", root.name());
  }

  private static long countOrphans(List<TraceSpan> spans) {
    Set<String> ids = spans.stream().map(TraceSpan::id).collect(Collectors.toSet());
    return spans.stream().filter(span -> !isRoot(span) && !ids.contains(span.parentId())).count();
  }

  private static void writeServices(JsonObject json, List<TraceSpan> spans) {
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
}
