package dev.skew.serve.http.jaeger;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Translates OTLP JSON into a batch of {@code jaeger.thrift}, by OpenTelemetry's mapping. Jaeger
 * receives OTLP only from version 1.35, and conda-forge has 1.31.
 */
final class ThriftBatch {

  private static final int BOOL = 2;
  private static final int I32 = 8;
  private static final int I64 = 10;
  private static final int STRING = 11;
  private static final int STRUCT = 12;
  private static final int LIST = 15;

  private static final List<String> KINDS =
      List.of("", "internal", "server", "client", "producer", "consumer");

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final DataOutputStream out = new DataOutputStream(bytes);

  private ThriftBatch() {}

  static byte[] of(JsonNode resourceSpans) throws IOException {
    ThriftBatch batch = new ThriftBatch();
    batch.write(resourceSpans);
    return batch.bytes.toByteArray();
  }

  private void write(JsonNode resourceSpans) throws IOException {
    Map<String, Object> resource = attributes(resourceSpans.get("resource"));
    field(STRUCT, 1);
    text(1, String.valueOf(resource.remove("service.name")));
    tags(2, resource);
    out.write(0);
    JsonNode spans = resourceSpans.at("/scopeSpans/0/spans");
    list(2, spans.size());
    for (JsonNode span : spans) {
      span(span);
    }
    out.write(0);
  }

  private void span(JsonNode span) throws IOException {
    String trace = span.get("traceId").asText();
    long start = Long.parseLong(span.get("startTimeUnixNano").textValue());
    number(1, Long.parseUnsignedLong(trace.substring(16), 16));
    number(2, Long.parseUnsignedLong(trace.substring(0, 16), 16));
    number(3, Long.parseUnsignedLong(span.get("spanId").asText(), 16));
    number(4, Long.parseUnsignedLong(span.path("parentSpanId").asText("0"), 16));
    text(5, span.get("name").asText());
    field(I32, 7).writeInt(0);
    number(8, start / 1_000);
    number(9, (Long.parseLong(span.get("endTimeUnixNano").textValue()) - start) / 1_000);
    Map<String, Object> tags = attributes(span);
    tags.put("span.kind", KINDS.get(span.get("kind").intValue()));
    if (span.at("/status/code").intValue() == 2) {
      tags.put("error", true);
      tags.put("otel.status_code", "ERROR");
    }
    tags(10, tags);
    out.write(0);
  }

  private static Map<String, Object> attributes(JsonNode owner) {
    Map<String, Object> all = new LinkedHashMap<>();
    for (JsonNode each : owner.get("attributes")) {
      JsonNode value = each.get("value");
      all.put(
          each.get("key").asText(),
          value.has("intValue")
              ? Long.valueOf(value.get("intValue").textValue())
              : value.get("stringValue").textValue());
    }
    return all;
  }

  private void tags(int id, Map<String, Object> tags) throws IOException {
    list(id, tags.size());
    for (Map.Entry<String, Object> tag : tags.entrySet()) {
      text(1, tag.getKey());
      if (tag.getValue() instanceof Long value) {
        field(I32, 2).writeInt(3);
        number(6, value);
      } else if (tag.getValue() instanceof Boolean value) {
        field(I32, 2).writeInt(2);
        field(BOOL, 5).writeBoolean(value);
      } else {
        field(I32, 2).writeInt(0);
        text(3, tag.getValue().toString());
      }
      out.write(0);
    }
  }

  private DataOutputStream field(int type, int id) throws IOException {
    out.write(type);
    out.writeShort(id);
    return out;
  }

  private void list(int id, int size) throws IOException {
    field(LIST, id).write(STRUCT);
    out.writeInt(size);
  }

  private void number(int id, long value) throws IOException {
    field(I64, id).writeLong(value);
  }

  private void text(int id, String value) throws IOException {
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    field(STRING, id).writeInt(encoded.length);
    out.write(encoded);
  }
}
