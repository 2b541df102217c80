package dev.skew.serve.http.jaeger;

import dev.skew.observe.trace.TraceSpan;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Divides the attributes of a span between the span and its process, and gives them their types.
 */
final class SpanTags {

  private static final Set<String> RESOURCE_KEYS = Set.of("service.version", "service.instance.id");
  private static final Set<String> NUMERIC_KEYS =
      Set.of("http.response.status_code", "http.request.resend_count");

  /** The process that has emitted a span. */
  record Resource(String service, Map<String, Object> attributes) {}

  private SpanTags() {}

  static Resource resourceOf(TraceSpan span) {
    Map<String, Object> attributes = typedAttributes(span);
    attributes.keySet().retainAll(RESOURCE_KEYS);
    return new Resource(span.span().service(), attributes);
  }

  /** The span's own attributes, as OTLP has them. */
  static Map<String, Object> attributesOf(TraceSpan span) {
    Map<String, Object> attributes = typedAttributes(span);
    attributes.keySet().removeAll(RESOURCE_KEYS);
    return attributes;
  }

  /** The span's own attributes, and the tags by which Jaeger shows its kind and status. */
  static Map<String, Object> tagsOf(TraceSpan span) {
    Map<String, Object> tags = attributesOf(span);
    tags.put("span.kind", span.kind());
    if (span.span().isError()) {
      tags.put("error", true);
      tags.put("otel.status_code", "ERROR");
    }
    return tags;
  }

  /** Whether the span or its process has each of these tags. */
  static boolean hasAll(TraceSpan span, Map<String, String> wanted) {
    Map<String, String> texts = new HashMap<>();
    tagsOf(span).forEach((key, value) -> texts.put(key, value.toString()));
    resourceOf(span).attributes().forEach((key, value) -> texts.put(key, value.toString()));
    return texts.entrySet().containsAll(wanted.entrySet());
  }

  private static Map<String, Object> typedAttributes(TraceSpan span) {
    Map<String, Object> typed = new TreeMap<>();
    span.attributes()
        .forEach(
            (key, text) -> typed.put(key, NUMERIC_KEYS.contains(key) ? Long.valueOf(text) : text));
    return typed;
  }
}
